import { errorCodes } from "@chronik/kafka-protocol";
import { describeOffsetGaps } from "@chronik/kafka-protocol/internal";
import { topicNamed } from "../../metadata/index.ts";
import { type Handler, handler, once } from "../../requests/index.ts";
import type { PartitionServices } from "../services.ts";

/**
 * DescribeOffsetGaps (a Chronik operation).
 *
 * Behavior: responds from this node's metadata image, once for each topic.
 */
export function describeOffsetGapsHandler(services: PartitionServices): Handler<typeof describeOffsetGaps> {
  return handler(describeOffsetGaps, (request, _context, respond) => {
    const topics = once(request.topics, ({ name }) => name).map(({ name }) => {
      const topic = topicNamed(services.image(), name);
      if (topic === undefined) return { name, errorCode: errorCodes.UNKNOWN_TOPIC_OR_PARTITION };
      const gaps = topic.partitions.flatMap(({ partition, restoreGaps = [] }) =>
        restoreGaps.map(({ firstOffset, endOffset }) => ({ partition, firstOffset, endOffset })),
      );
      return { name, gaps: gaps.filter(({ firstOffset, endOffset }) => firstOffset < endOffset) };
    });
    respond({ topics });
  });
}
