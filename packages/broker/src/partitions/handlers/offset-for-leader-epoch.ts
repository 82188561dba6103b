import { errorCodes, offsetForLeaderEpoch } from "@chronik/kafka-protocol";
import { type Handler, handler } from "../../requests/index.ts";
import { epochEnd } from "../fetch/epoch-end.ts";
import { findLed, findTopic } from "../partition-lookup.ts";
import type { PartitionServices } from "../services.ts";

/**
 * OffsetForLeaderEpoch (key 23), for consumers that check for log truncation (KIP-320).
 *
 * Behavior: returns the log's largest epoch that is not greater than the requested one, and its end offset. If those
 * records were deleted, returns the requested epoch and the log start offset. Returns -1 for both if the log never had
 * such an early epoch.
 */
export function offsetForLeaderEpochHandler(services: PartitionServices): Handler<typeof offsetForLeaderEpoch> {
  return handler(offsetForLeaderEpoch, (request, _context, respond) => {
    const image = services.image();
    const topics = request.topics.map(({ topic: name, partitions }) => {
      const topic = findTopic(image, { name });
      return {
        topic: name,
        partitions: partitions.map((wanted) => {
          const led = findLed(services, topic, wanted);
          if ("error" in led) return { partition: wanted.partition, errorCode: led.error };
          const found = epochEnd(led.partition, wanted.leaderEpoch);
          return {
            partition: wanted.partition,
            errorCode: errorCodes.NONE,
            leaderEpoch: found?.epoch ?? -1,
            endOffset: found?.endOffset ?? -1,
          };
        }),
      };
    });
    respond({ topics });
  });
}
