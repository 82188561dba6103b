import { uuidFromBase64, uuidToBase64 } from "@chronik/kafka-protocol";
import type { SharePartitionKey } from "../ports.ts";

/**
 * The group id is a part of every key and record of its share partitions. V8 hashes a string of more than 16,383
 * characters by its length alone, so maps of such keys take quadratic time.
 */
export const SHARE_GROUP_ID_LENGTH_MAX = 4096;
export const SHARE_GROUP_ID_TOO_LONG: string = `A share group id can have at most ${SHARE_GROUP_ID_LENGTH_MAX} characters.`;

const COORDINATOR_KEY = /^(.*):([^:]+):(\d{1,10})$/s;
const PARTITION_MAX = 2 ** 31 - 1;

/** Returns the text whose hash selects the partition of `__share_group_state`, as in Kafka. */
export function coordinatorKey({ groupId, topicId, partition }: SharePartitionKey): string {
  return `${groupId}:${uuidToBase64(topicId)}:${partition}`;
}

/** Returns null if the text does not have the form `group:topicId:partition`. */
export function parseCoordinatorKey(text: string): SharePartitionKey | null {
  const [, groupId = "", encodedId = "", digits] = COORDINATOR_KEY.exec(text) ?? [];
  const topicId = uuidFromBase64(encodedId);
  const partition = Number(digits);
  return groupId.trim() === "" || topicId === null || partition > PARTITION_MAX
    ? null
    : { groupId, topicId, partition };
}
