import { errorCodes, offsetDelete, type RequestOf } from "@chronik/kafka-protocol";
import { type Handler, handler } from "../../requests/index.ts";
import type { GroupCoordinator } from "../group-coordinator.ts";
import { redriveProtection } from "../redrives.ts";

/**
 * OffsetDelete (key 47).
 *
 * Behavior: deletes a group's offsets for topics that it does not subscribe to (KIP-496), and responds after the
 * commit. Subscribed topics get GROUP_SUBSCRIBED_TO_TOPIC, unknown ones UNKNOWN_TOPIC_OR_PARTITION. A non-empty group
 * of another protocol type gets NON_EMPTY_GROUP, and the redrive group of an existing queue POLICY_VIOLATION.
 *
 * Version notes: there is only v0.
 */
export function offsetDeleteHandler(groups: GroupCoordinator): Handler<typeof offsetDelete> {
  return handler(offsetDelete, (request, _context, respond) => {
    if (redriveProtection(groups.topics, request.groupId) !== null)
      return respond({ errorCode: errorCodes.POLICY_VIOLATION, topics: [] });
    const wanted = request.topics.map((topic) => wantedOf(topic, groups.topics.partitionCount(topic.name) ?? 0));
    groups.deleteOffsets({ groupId: request.groupId, topics: wanted }, ({ errorCode, topics: deleted }) => {
      const topics = deleted.map(({ topic: name, errors }, index) => {
        const unknown = wanted[index]!.missing.map((partition) => {
          return { partition, errorCode: errorCodes.UNKNOWN_TOPIC_OR_PARTITION };
        });
        const partitions = [...errors, ...unknown].map((one) => {
          return { partitionIndex: one.partition, errorCode: one.errorCode };
        });
        return { name, partitions };
      });
      respond({ errorCode, topics });
    });
  });
}

/** @param partitionCount 0 for an unknown topic. */
function wantedOf({ name, partitions }: RequestOf<typeof offsetDelete>["topics"][number], partitionCount: number) {
  const indexes = partitions.map(({ partitionIndex }) => partitionIndex);
  const exists = (partition: number) => partition >= 0 && partition < partitionCount;
  return {
    topic: name,
    partitions: indexes.filter(exists),
    missing: indexes.filter((partition) => !exists(partition)),
  };
}
