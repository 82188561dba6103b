import { deleteRecords, errorCodes, type RequestOf, type ResponseInputOf } from "@chronik/kafka-protocol";
import { isInternalTopic, isProtected, topicNamed } from "../../metadata/index.ts";
import { type ElementOf, type Handler, handler, mapThrottled, operationTimeoutMs } from "../../requests/index.ts";
import { findLed, findTopic } from "../partition-lookup.ts";
import type { PartitionServices } from "../services.ts";

type Topic = RequestOf<typeof deleteRecords>["topics"][number];
type TopicResponse = ElementOf<ResponseInputOf<typeof deleteRecords>["topics"]>;
type PartitionResponse = ElementOf<TopicResponse["partitions"]>;

/** Selects the high watermark. */
const ALL_COMMITTED = -1;

/**
 * DeleteRecords (key 21, KIP-107).
 *
 * Behavior: advances each partition's log start offset. Responds when the new offset is durable on all live replicas,
 * so that a leader change cannot bring the records back. After REQUEST_TIMED_OUT the records are still deleted. Returns
 * OFFSET_OUT_OF_RANGE above the high watermark, and POLICY_VIOLATION if `cleanup.policy` does not include `delete`.
 * A protected topic gets POLICY_VIOLATION too, or INVALID_TOPIC_EXCEPTION if it is internal.
 *
 * Version notes: v2 is flexible.
 */
export function deleteRecordsHandler(services: PartitionServices): Handler<typeof deleteRecords> {
  return handler(deleteRecords, ({ topics, timeoutMs }, _context, respond) => {
    const deadlineMs = services.ports.clock.monotonicMs() + operationTimeoutMs({ timeoutMs });
    const ofTopic = (topic: Topic, done: (response: TopicResponse) => void) => {
      const { name } = topic;
      const ofPartition = (wanted: Topic["partitions"][number], onResult: (response: PartitionResponse) => void) => {
        const { partitionIndex, offset } = wanted;
        deleteBefore(services, { name, partitionIndex, offset, deadlineMs }, (errorCode, lowWatermark) =>
          onResult({ partitionIndex, errorCode, lowWatermark }),
        );
      };
      mapThrottled(topic.partitions, services, ofPartition, (partitions) => done({ name, partitions }));
    };
    mapThrottled(topics, services, ofTopic, (responses) => respond({ topics: responses }));
  });
}

function deleteBefore(
  services: PartitionServices,
  wanted: { name: string; partitionIndex: number; offset: number; deadlineMs: number },
  done: (error: number, lowWatermark: number) => void,
): void {
  const { name, partitionIndex, offset, deadlineMs } = wanted;
  const image = services.image();
  const topic = topicNamed(image, name) ?? { name, configs: new Map<string, string>() };
  const isInternal = isInternalTopic(topic);
  if (isInternal && isProtected(topic)) return done(errorCodes.INVALID_TOPIC_EXCEPTION, -1);
  const led = findLed(services, findTopic(image, { name }), { partition: partitionIndex });
  if ("error" in led) return done(led.error, -1);
  const { config, highWatermark, logStart } = led.partition;
  const isKept = isProtected(topic) || config.isMirror === true || (config.retention === null && !isInternal);
  if (isKept) return done(errorCodes.POLICY_VIOLATION, -1);
  if (offset < ALL_COMMITTED) return done(errorCodes.OFFSET_OUT_OF_RANGE, -1);
  logStart.deleteRecords({ offset: offset === ALL_COMMITTED ? highWatermark : offset, deadlineMs, done });
}
