import type { ExpiryTime } from "../controller/index.ts";
import type { CommittedOffset } from "./group-metadata.ts";
import type { StoredGroup } from "./shard-image.ts";
import type { StoredRecord } from "./stored-record.ts";
import { groupTombstones, offsetTombstone } from "./tombstones.ts";

/** The expired part of a group. */
export interface Expiry {
  /** Empty if nothing has expired. */
  readonly tombstones: readonly StoredRecord[];
  /** True if the group itself is deleted. */
  readonly wholeGroup: boolean;
}

/**
 * Finds a group's expired offsets (KIP-211). Offsets are kept while the group has members and for the retention time
 * afterwards. If the group never had members, or no longer subscribes to a topic, retention starts at each offset's
 * commit. A client-supplied expiry time (OffsetCommit up to v4) takes precedence.
 *
 * An offset, and its group, is kept while an open transaction has an offset for the same partition.
 *
 * Call this only for an Empty or Stable group: a rebalancing group may briefly have no members (KAFKA-13636).
 */
export function expiredOffsets(options: {
  groupId: string;
  stored: StoredGroup;
  /** See `Group.keptTopics`. */
  keptTopics: ReadonlySet<string>;
  hasMembers: boolean;
  /** Time at which the group became empty; null if it has members or never had any. */
  emptySinceMs: number | null;
  time: ExpiryTime;
  /** `Infinity` if only the offsets with an expiry time expire. */
  retentionMs: number;
}): Expiry {
  const { groupId, stored, keptTopics, time, retentionMs } = options;
  const nowMs = time.nowMs(retentionMs);
  const emptySinceMs = options.emptySinceMs ?? Number.NEGATIVE_INFINITY;
  const isExpired = (committed: CommittedOffset): boolean => {
    const { commitTimestampMs, expireTimestampMs, mirroredAtMs } = committed;
    // The group may be alive at the mirror's source without committing.
    if (mirroredAtMs !== undefined) return false;
    if (expireTimestampMs !== -1) return time.nowMs(expireTimestampMs - commitTimestampMs) >= expireTimestampMs;
    // A commit to an empty group, such as an offset reset, restarts the retention time.
    return nowMs - Math.max(emptySinceMs, commitTimestampMs) >= retentionMs;
  };
  const tombstones: StoredRecord[] = [];
  let wholeGroup = !options.hasMembers && stored.pending.size === 0;
  for (const [topic, partitions] of stored.offsets) {
    if (keptTopics.has(topic)) continue;
    for (const [partition, committed] of partitions) {
      const isPending = stored.pending.get(topic)?.has(partition) ?? false;
      if (isExpired(committed) && !isPending) tombstones.push(offsetTombstone(groupId, topic, partition));
      else wholeGroup = false;
    }
  }
  return { tombstones: wholeGroup ? groupTombstones(groupId, stored) : tombstones, wholeGroup };
}
