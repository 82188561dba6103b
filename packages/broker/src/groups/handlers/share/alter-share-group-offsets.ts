import { alterShareGroupOffsets, errorCodes, ZERO_UUID } from "@chronik/kafka-protocol";
import { topicNamed } from "../../../metadata/index.ts";
import type { Services } from "../../../requests/index.ts";
import { type Handler, handler } from "../../../requests/index.ts";
import type { InitialState } from "../../share/partition-states.ts";
import { GroupFailure } from "../../share/share-messages.ts";
import { type FindShareGroup, outcomeOf } from "./share-group-lookup.ts";

/**
 * AlterShareGroupOffsets (key 91, KIP-932).
 *
 * Behavior: sets the start offsets of an empty share group and discards the state of its records. Creates the group if
 * it does not exist. A start offset of -1 leaves the choice to `share.auto.offset.reset`. If a partition is named more
 * than once, the last offset applies.
 */
export function alterShareGroupOffsetsHandler(
  find: FindShareGroup,
  { image }: Pick<Services, "image">,
): Handler<typeof alterShareGroupOffsets> {
  return handler(alterShareGroupOffsets, ({ groupId, topics }, _context, respond) => {
    const group = find(groupId, { create: true });
    if (group instanceof GroupFailure) return respond(group);
    const offsets = new Map<string, InitialState>();
    const checked = topics.map(({ topicName, partitions }) => {
      const topic = topicNamed(image(), topicName);
      const topicId = topic?.topicId ?? ZERO_UUID;
      const check = ({ partitionIndex: partition, startOffset }: (typeof partitions)[number]) => {
        if (topic?.partitions[partition] === undefined) return errorCodes.UNKNOWN_TOPIC_OR_PARTITION;
        if (startOffset < -1 || !Number.isSafeInteger(startOffset)) return errorCodes.INVALID_REQUEST;
        const key = `${topicId} ${partition}`;
        offsets.set(key, { groupId, topicId, partition, startOffset });
        return key;
      };
      return { topicName, topicId, partitions: partitions.map((one) => ({ ...one, keyOrError: check(one) })) };
    });
    group.alterOffsets([...offsets.values()], (result) => {
      if (result instanceof GroupFailure) return respond(result);
      const errors = new Map([...offsets.keys()].map((key, i) => [key, result[i]!]));
      const responses = checked.map((topic) => ({
        ...topic,
        partitions: topic.partitions.map(({ partitionIndex, keyOrError }) => ({
          partitionIndex,
          ...outcomeOf(typeof keyOrError === "number" ? keyOrError : errors.get(keyOrError)!),
        })),
      }));
      respond({ responses });
    });
  });
}
