import { protocolsBytes } from "./consumer/embedded-protocol.ts";
import { EMPTY_METADATA, type MemberAssignment, type MemberMetadata } from "./consumer/member.ts";
import { countOf, type OwnedPartitions, type Partitions } from "./consumer/owned-partitions.ts";
import type { StoredRecord } from "./stored-record.ts";

/** Approximate size limit of a batch, far below any practical `max.message.bytes`. */
const BATCH_BYTES_MAX = 256 * 1024;
/** Size of a record and its key, excluding the names. */
const RECORD_OVERHEAD_BYTES = 64;
/** Maximum UTF-8 size of a UTF-16 code unit. */
const BYTES_PER_CODE_UNIT = 3;
/** Overhead per topic in an assignment. */
const TOPIC_BYTES = 32;
/** A partition index and its assignment epoch. */
const PARTITION_BYTES = 8;

/** Splits records into batches that stay below `max.message.bytes`. */
export function inBatches<Some extends StoredRecord>(records: readonly Some[]): Some[][] {
  const batches: Some[][] = [];
  let leftBytes = 0;
  for (const record of records) {
    const sizeBytes = sizeBytesMax(record);
    if (sizeBytes > leftBytes) {
      batches.push([]);
      leftBytes = BATCH_BYTES_MAX;
    }
    batches.at(-1)!.push(record);
    leftBytes -= sizeBytes;
  }
  return batches;
}

function sizeBytesMax(record: StoredRecord): number {
  const ownLength = "topic" in record ? record.topic.length : "memberId" in record ? record.memberId.length : 0;
  return RECORD_OVERHEAD_BYTES + BYTES_PER_CODE_UNIT * (record.groupId.length + ownLength) + valueBytesMax(record);
}

/** Covers only records that are written in bulk: tombstones, offsets, and those of consumer protocol and share groups. */
function valueBytesMax({ kind, value }: StoredRecord): number {
  if (value === null) return 0;
  if (kind === "offset") return BYTES_PER_CODE_UNIT * value.metadata.length;
  if (kind === "member") return textBytesMax(value) + protocolsBytes(value.classic?.protocols ?? []);
  if (kind === "target" || kind === "shareTarget") return partitionBytes(value);
  if (kind === "shareAssignment") return partitionBytes(value.assigned);
  if (kind === "shareMember") return textBytesMax({ ...EMPTY_METADATA, ...value });
  // There is one per write at most, and it can be large, so it gets a batch of its own.
  if (kind === "sharePartitions") return BATCH_BYTES_MAX;
  return kind === "assignment" ? ownedBytes(value) : 0;
}

function textBytesMax({ topicNames, topicRegex, clientId, clientHost, instanceId, rackId }: MemberMetadata): number {
  const texts = [...topicNames, topicRegex, clientId, clientHost, instanceId, rackId];
  return BYTES_PER_CODE_UNIT * texts.reduce((sum, text) => sum + 1 + (text?.length ?? 0), 0);
}

function ownedBytes({ assigned, revoking }: MemberAssignment): number {
  return partitionBytes(assigned) + partitionBytes(revoking);
}

function partitionBytes(partitions: Partitions | OwnedPartitions): number {
  return TOPIC_BYTES * partitions.size + PARTITION_BYTES * countOf(partitions);
}
