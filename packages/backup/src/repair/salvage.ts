/** Recovers the intact batches of a damaged block or segment. Each batch has a checksum of its own. */

import { type Batch, batchOf, endOffsetOf } from "@chronik/broker/internal";
import {
  isControlBatch,
  isTransactionalBatch,
  readBatchHeader,
  stampPartitionLeaderEpoch,
  verifyBatchCrc,
} from "@chronik/kafka-protocol";
import { nextTurn, type Task } from "@chronik/wal/internal";
import type { Abort } from "../bucket/chain.ts";
import type { OffsetSpan } from "../bucket/segment.ts";
import { TransactionScan } from "../bucket/transactions.ts";

/** Consumers do not validate their position against this leader epoch. */
export const UNKNOWN_EPOCH = -1;

const MAGIC_POSITION = 16;
const MAGIC = 2;
const BYTES_PER_TURN = 1024 * 1024;

/** Consecutive batches, and the aborted transactions among them. */
export interface Piece {
  readonly batches: readonly Batch[];
  readonly aborts: readonly Abort[];
}

/**
 * Returns the batches that are intact and whose transaction has a known outcome. Erases their leader epochs in
 * `bytes`.
 *
 * @param later The aborted transactions whose markers follow the range; null if they are not known.
 */
export function* salvage(bytes: Uint8Array, range: OffsetSpan, later: readonly Abort[] | null): Task<Piece[]> {
  const runs = consecutive(yield* intactBatches(bytes));
  // No checksum covers a batch's offset, so a batch counts only if a neighbor or an end of the range confirms it.
  const confirmed = runs.filter(
    (run) => run.length > 1 || run[0]!.header.baseOffset === range.baseOffset || endOf(run) === range.endOffset,
  );
  const pieces: Piece[] = [];
  let offset = Number.NEGATIVE_INFINITY;
  for (const run of confirmed) {
    if (run[0]!.header.baseOffset < offset) continue;
    offset = endOf(run);
    const scan = new TransactionScan();
    for (const { header, bytes: batch } of run) scan.add(header, batch);
    // The marker of a transaction that is open at the end of any other run may be in the damaged bytes.
    const last = run.at(-1)!.bytes;
    const isDecided = later !== null && last.byteOffset + last.length === bytes.byteOffset + bytes.length;
    const kept = run.filter(({ header }) => {
      const { attributes, producerId, baseOffset } = header;
      const isOpen =
        isTransactionalBatch(attributes) &&
        !isControlBatch(attributes) &&
        baseOffset >= (scan.open.get(producerId) ?? Infinity);
      return endOffsetOf(header) > range.baseOffset && endOffsetOf(header) <= range.endOffset && (isDecided || !isOpen);
    });
    for (const batches of consecutive(kept)) pieces.push({ batches, aborts: [...scan.aborts, ...(later ?? [])] });
  }
  return pieces;
}

function* intactBatches(bytes: Uint8Array): Task<Batch[]> {
  const batches: Batch[] = [];
  for (let position = 0, pausePosition = BYTES_PER_TURN; position < bytes.length;) {
    const read = bytes[position + MAGIC_POSITION] === MAGIC ? readBatchHeader(bytes, position) : null;
    const end = read?.ok ? position + read.header.sizeBytes : Number.POSITIVE_INFINITY;
    if (read?.ok && end <= bytes.length && verifyBatchCrc(bytes, position)) {
      // No checksum covers the leader epoch. A wrong one would make consumers wait for it, or report a truncation.
      stampPartitionLeaderEpoch(bytes, position, UNKNOWN_EPOCH);
      batches.push(batchOf(bytes.subarray(position, end)));
      position = end;
    } else position++;
    if (position < pausePosition) continue;
    pausePosition = position + BYTES_PER_TURN;
    yield* nextTurn();
  }
  return batches;
}

function consecutive(batches: readonly Batch[]): Batch[][] {
  const runs: Batch[][] = [];
  for (const batch of batches) {
    if (runs.length > 0 && endOf(runs.at(-1)!) === batch.header.baseOffset) runs.at(-1)!.push(batch);
    else runs.push([batch]);
  }
  return runs;
}

function endOf(run: readonly Batch[]): number {
  return endOffsetOf(run.at(-1)!.header);
}
