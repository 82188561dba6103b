/**
 * Determines the state of the transactions in a `read_uncommitted` fetch response. A transaction's result is in the
 * next marker of its producer, which may come after the end of the response.
 */
import type { Cluster } from "@chronik/client";
import {
  decodeEndTxnMarker,
  decodeRecords,
  describeProducers,
  errorCodes,
  isControlBatch,
  isTransactionalBatch,
  readBatches,
} from "@chronik/kafka-protocol";
import type { TransactionMark } from "../../../api.ts";
import { type FetchedPartition, fetchFrom } from "./fetching.ts";

interface Source {
  readonly cluster: Cluster;
  readonly leader: number;
  readonly topic: string;
}

/** Maximum number of additional fetches in search of markers. */
const LOOKAHEAD_FETCHES_MAX = 8;

/** Returns the marks by base offset. Batches that `read_committed` consumers receive have none. */
export async function findTransactionMarks(
  source: Source,
  found: FetchedPartition,
): Promise<ReadonlyMap<number, TransactionMark>> {
  const { cluster, leader, topic } = source;
  const { partitionIndex: partition, highWatermark } = found;
  const marks = new BatchMarks();
  let offset = marks.addBatches(found) ?? highWatermark;
  if (marks.isIncomplete && offset < highWatermark) {
    // An open transaction has no marker, and searching for one would read the rest of the log.
    for (const producer of await findProducers(source, partition)) {
      marks.markOpen(producer.producerId, producer.currentTxnStartOffset);
    }
  }
  for (let count = 0; marks.isIncomplete && offset < highWatermark && count < LOOKAHEAD_FETCHES_MAX; count++) {
    const options = { topic, waitMs: 0, isolation: "read_uncommitted" } as const;
    const [ahead] = (await fetchFrom(cluster, leader, [{ partition, offset }], options)).partitions;
    offset = (ahead && marks.addMarkers(ahead)) ?? offset;
  }
  return marks.finish(offset < highWatermark ? "unknown" : "open");
}

/** Returns none if the leader has changed. The search for markers then decides. */
async function findProducers(
  { cluster, leader, topic }: Source,
  partition: number,
): Promise<readonly { readonly producerId: number; readonly currentTxnStartOffset: number }[]> {
  const body = { topics: [{ name: topic, partitionIndexes: [partition] }] };
  const result = (await cluster.request(leader, describeProducers, body)).topics[0]?.partitions[0];
  return result?.errorCode === errorCodes.NONE ? result.activeProducers : [];
}

class BatchMarks {
  readonly #marks = new Map<number, TransactionMark>();
  /** By producer id: the base offsets of the batches whose transaction result is not known yet. */
  readonly #undecided = new Map<number, number[]>();

  get isIncomplete(): boolean {
    return this.#undecided.size > 0;
  }

  /** Adds the batches to mark. Returns the offset after them, or null if there are none. */
  addBatches(found: FetchedPartition): number | null {
    return this.#read(found, true);
  }

  /** The same for later batches, of which only the markers matter. */
  addMarkers(found: FetchedPartition): number | null {
    return this.#read(found, false);
  }

  /** @param startOffset The start of the producer's open transaction; negative if it has none. */
  markOpen(producerId: number, startOffset: number): void {
    const first = this.#undecided.get(producerId)?.[0];
    if (first !== undefined && startOffset >= 0 && startOffset <= first) this.#decide(producerId, "open");
  }

  finish(undecided: TransactionMark): ReadonlyMap<number, TransactionMark> {
    for (const producerId of this.#undecided.keys()) this.#decide(producerId, undecided);
    return this.#marks;
  }

  #read({ records, lastStableOffset }: FetchedPartition, isMarked: boolean): number | null {
    const bytes = records ?? new Uint8Array(0);
    let nextOffset: number | null = null;
    for (const { header, position } of readBatches(bytes)) {
      const { attributes, baseOffset, producerId } = header;
      nextOffset = baseOffset + header.lastOffsetDelta + 1;
      if (isControlBatch(attributes)) {
        const [record] = decodeRecords(bytes, position);
        const result = record && decodeEndTxnMarker(record)?.result;
        if (result === "abort") this.#decide(producerId, "aborted");
        if (result === "commit") this.#undecided.delete(producerId);
      } else if (isMarked) {
        if (baseOffset >= lastStableOffset) this.#marks.set(baseOffset, "blocked");
        if (!isTransactionalBatch(attributes)) continue;
        this.#undecided.getOrInsert(producerId, []).push(baseOffset);
      }
    }
    return nextOffset;
  }

  #decide(producerId: number, mark: TransactionMark): void {
    for (const baseOffset of this.#undecided.get(producerId) ?? []) this.#marks.set(baseOffset, mark);
    this.#undecided.delete(producerId);
  }
}
