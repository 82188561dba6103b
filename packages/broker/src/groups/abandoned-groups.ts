/**
 * Bounds what abandoned groups cost if `offsets.retention.minutes` is not set.
 *
 * Offsets then do not expire by age. Even a group that has read everything would skip the records that arrive before it
 * returns, so no lookup of a partition's end could tell that its offsets are obsolete.
 */
import type { ExpiryTime } from "../controller/index.ts";
import type { StoredGroup } from "./shard-image.ts";

/** Kafka's default retention of offsets, so that no group is deleted earlier than there. */
export const ABANDONED_AFTER_MS: number = 7 * 86_400_000;
/** The estimated memory that the abandoned groups of one `__consumer_offsets` partition may take. */
export const ABANDONED_BYTES_MAX = 4_000_000;
const GROUP_BYTES = 2000;
const OFFSET_BYTES = 200;
/** The generation or epoch of a group after one member has joined and left. */
const SINGLE_USE_GENERATION = 2;

export interface AbandonedGroup {
  readonly groupId: string;
  readonly stored: StoredGroup;
  /** When it last had a member or a commit. */
  readonly usedMs: number;
}

/**
 * Returns when a group without members was last used. Returns Infinity if it must be kept: while a transaction has
 * offsets for it, or if a client has chosen the retention of an offset.
 */
export function lastUseMs({ offsets, pending }: StoredGroup, emptySinceMs: number | null): number {
  if (pending.size > 0) return Number.POSITIVE_INFINITY;
  let usedMs = emptySinceMs ?? Number.NEGATIVE_INFINITY;
  for (const partitions of offsets.values()) {
    for (const { commitTimestampMs, expireTimestampMs } of partitions.values()) {
      if (expireTimestampMs !== -1) return Number.POSITIVE_INFINITY;
      usedMs = Math.max(usedMs, commitTimestampMs);
    }
  }
  return usedMs;
}

/**
 * Returns the groups that exceed the limit. Two signs make a group less likely to need its offsets: its topics no
 * longer retain records as old as its last use, and it was used only once, like one with a random id. Among groups with
 * the same number of signs, the least recently used goes first.
 *
 * @param topicRetentionMs Returns how long a topic retains its records.
 */
export function surplusGroups(
  groups: readonly AbandonedGroup[],
  time: ExpiryTime,
  topicRetentionMs: (topic: string) => number,
): AbandonedGroup[] {
  if (groups.reduce((sum, group) => sum + sizeOf(group), 0) <= ABANDONED_BYTES_MAX) return [];
  const ranked = groups.map((group) => {
    const { stored, usedMs } = group;
    const ageMs = stored.offsets.keys().reduce((longest, topic) => Math.max(longest, topicRetentionMs(topic)), 0);
    const generation = stored.metadata?.generationId ?? stored.consumer?.epoch ?? Number.POSITIVE_INFINITY;
    return { group, signs: Number(time.nowMs(ageMs) - usedMs > ageMs) + Number(generation <= SINGLE_USE_GENERATION) };
  });
  ranked.sort((one, other) => one.signs - other.signs || other.group.usedMs - one.group.usedMs);
  let freeBytes = ABANDONED_BYTES_MAX;
  return ranked.flatMap(({ group }) => {
    const sizeBytes = sizeOf(group);
    if (sizeBytes > freeBytes) return group;
    freeBytes -= sizeBytes;
    return [];
  });
}

function sizeOf({ groupId, stored }: AbandonedGroup): number {
  // The key of every offset's record repeats the group id.
  let sizeBytes = GROUP_BYTES;
  for (const partitions of stored.offsets.values()) {
    for (const { metadata } of partitions.values())
      sizeBytes += Math.max(OFFSET_BYTES, groupId.length) + metadata.length;
  }
  return sizeBytes;
}
