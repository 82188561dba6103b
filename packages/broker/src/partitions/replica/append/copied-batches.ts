/**
 * Appends batches of another log at their original offsets, for a restore or a mirror. No coordinator of this cluster
 * knows their transactions, so the caller removes their producers, and replaces markers and aborted batches.
 */
import { type BatchHeader, errorCodes, readBatchHeader, stampPartitionLeaderEpoch } from "@chronik/kafka-protocol";
import { assert } from "@chronik/wal/internal";
import type { Partition } from "../partition.ts";

/** The limit of one write to the log, unless a single batch is larger. */
const RUN_BYTES_MAX = 1024 * 1024;

/** The largest range that one batch can cover. */
export const OFFSETS_PER_BATCH_MAX: number = 2 ** 31 - 1;

export interface Batch {
  readonly header: BatchHeader;
  readonly bytes: Uint8Array;
}

/** @param bytes One valid batch. */
export function batchOf(bytes: Uint8Array): Batch {
  return { header: (readBatchHeader(bytes) as { header: BatchHeader }).header, bytes };
}

export function endOffsetOf({ baseOffset, lastOffsetDelta }: BatchHeader): number {
  return baseOffset + lastOffsetDelta + 1;
}

/** Divides consecutive batches into runs for {@link appendCopies}. */
export function* inRuns(batches: readonly Batch[]): Generator<readonly Batch[]> {
  for (let start = 0, end = 0; start < batches.length; start = end) {
    let sizeBytes = batches[end++]!.bytes.length;
    while (end < batches.length && sizeBytes + batches[end]!.bytes.length <= RUN_BYTES_MAX) {
      sizeBytes += batches[end++]!.bytes.length;
    }
    yield batches.slice(start, end);
  }
}

/** Appends a run of batches with valid checksums as the leader, without waiting. Returns 0 or a Kafka error code. */
export function appendCopies(partition: Partition, run: readonly Batch[]): number {
  const { leadingEpoch, replica } = partition;
  if (leadingEpoch === undefined) return errorCodes.NOT_LEADER_OR_FOLLOWER;
  let offset = run[0]!.header.baseOffset;
  if (offset !== replica.logEndOffset) return errorCodes.OFFSET_OUT_OF_RANGE;
  const payload = new Uint8Array(run.reduce((sum, { bytes }) => sum + bytes.length, 0));
  let position = 0;
  for (const { header, bytes } of run) {
    assert(header.baseOffset === offset, "copied batches are consecutive");
    payload.set(bytes, position);
    stampPartitionLeaderEpoch(payload, position, leadingEpoch);
    position += bytes.length;
    offset = endOffsetOf(header);
  }
  return partition.appendCopied(payload);
}
