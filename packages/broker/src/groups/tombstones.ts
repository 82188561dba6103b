import { consumerGroupTombstones } from "./consumer/stored-consumer-group.ts";
import type { StoredGroup } from "./shard-image.ts";
import type { OffsetRecord, StoredRecord } from "./stored-record.ts";

export function offsetTombstone(groupId: string, topic: string, partition: number): OffsetRecord {
  return { kind: "offset", groupId, topic, partition, value: null };
}

/** Returns tombstones for a group's offsets of one topic, including those in open transactions. */
export function topicTombstones(groupId: string, stored: StoredGroup, topic: string): StoredRecord[] {
  const committed = stored.offsets.get(topic)?.keys() ?? [];
  const pending = stored.pending.get(topic)?.keys() ?? [];
  return [...new Set([...committed, ...pending])].map((partition) => offsetTombstone(groupId, topic, partition));
}

/**
 * Returns tombstones for all records of a group. The group's own record comes last, so that after a partial write the
 * group still exists and can be deleted again.
 */
export function groupTombstones(groupId: string, stored: StoredGroup): StoredRecord[] {
  const topics = new Set([...stored.offsets.keys(), ...stored.pending.keys()]);
  const records = [...topics].flatMap((topic) => topicTombstones(groupId, stored, topic));
  if (stored.consumer !== null) records.push(...consumerGroupTombstones(groupId, stored.consumer));
  if (stored.metadata !== null) records.push({ kind: "group", groupId, value: null });
  return records;
}
