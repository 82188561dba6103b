import { isControlBatch, isTransactionalBatch, readBatches, readBatchHeader } from "@chronik/kafka-protocol";
import type { ReadRange } from "@chronik/wal";
import type { ReplicaState } from "../log/replica-state.ts";
import type { AbortedTransaction } from "../transactions/log-transactions.ts";

/** Maximum bytes of empty batches skipped for one response. */
const SKIPPED_BYTES_MAX = 8 * 1024 * 1024;

/**
 * Reads for a consumer, skipping leading batches that compaction has emptied. Some clients treat a response without
 * records as the end of the partition and would miss what follows. Throws what the log throws.
 */
export function readForConsumer(
  replica: Pick<ReplicaState, "read">,
  range: ReadRange & { readonly endOffset: number },
): Uint8Array {
  const bytes = replica.read(range);
  const first = readBatchHeader(bytes);
  return first.ok && first.header.recordsCount === 0 ? skipEmptyBatches(replica, range, bytes) : bytes;
}

function skipEmptyBatches(
  replica: Pick<ReplicaState, "read">,
  range: ReadRange & { readonly endOffset: number },
  bytes: Uint8Array,
): Uint8Array {
  SIMULATION: globalThis.chronikSometimes?.("a consumer skips a compacted range");
  for (let skippedBytes = 0; skippedBytes < SKIPPED_BYTES_MAX; skippedBytes += bytes.length) {
    let { offset } = range;
    for (const { header, position } of readBatches(bytes)) {
      if (header.recordsCount > 0) return bytes.subarray(position);
      offset = header.baseOffset + header.lastOffsetDelta + 1;
    }
    const next = offset < range.endOffset ? replica.read({ ...range, offset }) : null;
    // The last empty batch lets the consumer advance its position.
    if (next === null || next.length === 0) return bytes;
    bytes = next;
  }
  return bytes;
}

/**
 * Returns the aborted transactions that have records in these batches, by first offset. Others must not be listed: the
 * consumer would drop the producer's records until it sees the marker, which compaction may have removed for a
 * transaction without records.
 *
 * If there are several, each starts at its first batch here. KafkaJS takes only one transaction from the list per
 * record, so it would deliver aborted records of those that started before this response, or in a removed batch.
 */
export function abortedAmong(
  partition: { abortedTransactions(fromOffset: number, endOffset: number): readonly AbortedTransaction[] },
  batches: Uint8Array,
): readonly AbortedTransaction[] {
  const written = Array.from(readBatches(batches), ({ header }) => header).filter(
    ({ attributes, recordsCount }) =>
      isTransactionalBatch(attributes) && !isControlBatch(attributes) && recordsCount > 0,
  );
  if (written.length === 0) return [];
  const aborted = partition.abortedTransactions(written[0]!.baseOffset, written.at(-1)!.baseOffset + 1);
  // A producer's transactions are sequential. Each list is reversed, so the next one is last.
  const byProducer = new Map<number, AbortedTransaction[]>();
  for (const one of aborted.toReversed()) {
    const others = byProducer.get(one.producerId);
    if (others === undefined) byProducer.set(one.producerId, [one]);
    else others.push(one);
  }
  const found = new Map<AbortedTransaction, number>();
  for (const { producerId, baseOffset } of written) {
    const next = byProducer.get(producerId);
    while (next !== undefined && next.length > 0 && next.at(-1)!.lastOffset < baseOffset) next.pop();
    const candidate = next?.at(-1);
    if (candidate !== undefined && candidate.firstOffset <= baseOffset && !found.has(candidate))
      found.set(candidate, baseOffset);
  }
  if (found.size <= 1) return [...found.keys()];
  return Array.from(found, ([one, firstOffset]) => ({ ...one, firstOffset }));
}
