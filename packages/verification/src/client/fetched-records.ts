import {
  type BatchHeader,
  decodeEndTxnMarker,
  decodeRecords,
  isControlBatch,
  isTransactionalBatch,
  ProtocolError,
  readBatches,
  verifyBatchCrc,
} from "@chronik/kafka-protocol";
import { RUN_LENGTH_CODEC } from "@chronik/simulator/internal";
import type { PolledRecord } from "../history/operation.ts";
import { recordText } from "./record-text.ts";

const DECODING = { compression: RUN_LENGTH_CODEC };

/** One partition of a fetch response. */
export interface FetchPartitionData {
  readonly partitionIndex: number;
  readonly highWatermark: number;
  /** −1 if the API version does not include it. */
  readonly lastStableOffset: number;
  /** Null for read_uncommitted. */
  readonly abortedTransactions: readonly { readonly producerId: number; readonly firstOffset: number }[] | null;
  readonly records: Uint8Array | null;
}

export interface Fetched {
  readonly records: readonly PolledRecord[];
  /** The next offset to fetch, and the leader epoch of the last batch. */
  readonly nextOffset: number;
  readonly lastEpoch: number;
  readonly batchCount: number;
  readonly emptyBatchCount: number;
}

/** Decodes fetched records like Kafka's consumer, and reports data that a broker must never send. */
export class FetchedRecords {
  readonly #readCommitted: boolean;
  readonly #report: (name: string, detail: string) => void;

  /** `report` receives the name of an anomaly and a detail to append to the topic name. */
  constructor(readCommitted: boolean, report: (name: string, detail: string) => void) {
    this.#readCommitted = readCommitted;
    this.#report = report;
  }

  /** Returns the records from `fromOffset` on. The first batch may start earlier. */
  decode(response: FetchPartitionData, fromOffset: number): Fetched {
    const { partitionIndex, records: bytes } = response;
    const records: PolledRecord[] = [];
    const aborted = new AbortedProducers(this.#readCommitted ? response.abortedTransactions : null);
    if (response.lastStableOffset > response.highWatermark) {
      const detail = `-${partitionIndex}: ${response.lastStableOffset}, high watermark ${response.highWatermark}`;
      this.#report("last-stable-offset-above-high-watermark", detail);
    }
    let nextOffset = fromOffset;
    let lastEpoch = -1;
    let batchCount = 0;
    let emptyBatchCount = 0;
    try {
      for (const { header, position } of readBatches(bytes ?? new Uint8Array(0))) {
        const end = header.baseOffset + header.lastOffsetDelta + 1;
        this.#check(response, { end, header, fromOffset });
        if (!verifyBatchCrc(bytes!, position)) {
          this.#report("corrupt-batch", describeBatch(response, { end, header, fromOffset }));
        }
        if (!aborted.hides(header, bytes!, position)) {
          for (const { offset, key, value, timestamp, headers } of decodeRecords(bytes!, position, DECODING)) {
            if (offset < fromOffset) continue;
            const record = { offset, key: recordText(key), value: recordText(value) ?? "", timestamp };
            const texts = headers.map((each) => [each.key, recordText(each.value) ?? ""]);
            records.push(texts.length === 0 ? record : { ...record, headers: Object.fromEntries(texts) });
          }
        }
        nextOffset = Math.max(nextOffset, end);
        lastEpoch = header.partitionLeaderEpoch;
        batchCount++;
        if (header.recordsCount === 0) emptyBatchCount++;
      }
    } catch (error) {
      if (!(error instanceof ProtocolError)) throw error;
      this.#report("corrupt-batch", `-${partitionIndex} from ${fromOffset}: ${error.message}`);
    }
    return { records, nextOffset, lastEpoch, batchCount, emptyBatchCount };
  }

  /** Reports an empty batch that is not alone in a Fetch response. No client needs it, and kafka-go can panic on it. */
  checkEmptyBatches(response: FetchPartitionData, { nextOffset, batchCount, emptyBatchCount }: Fetched): void {
    if (emptyBatchCount === 0 || batchCount === 1) return;
    const detail = `-${response.partitionIndex}: ${emptyBatchCount} of ${batchCount} batches before ${nextOffset}`;
    this.#report("needless-empty-batch", detail);
  }

  #check(response: FetchPartitionData, batch: BatchLocation): void {
    const { highWatermark, lastStableOffset } = response;
    const where = () => describeBatch(response, batch);
    if (batch.end <= batch.fromOffset) this.#report("batch-before-position", where());
    if (batch.end > highWatermark) {
      this.#report("read-above-high-watermark", `${where()}, high watermark ${highWatermark}`);
    }
    if (this.#readCommitted && lastStableOffset >= 0 && batch.end > lastStableOffset) {
      this.#report("read-above-last-stable-offset", `${where()}, last stable offset ${lastStableOffset}`);
    }
  }
}

interface BatchLocation {
  readonly end: number;
  readonly header: BatchHeader;
  readonly fromOffset: number;
}

function describeBatch({ partitionIndex }: FetchPartitionData, { end, header, fromOffset }: BatchLocation): string {
  return `-${partitionIndex}: batch ${header.baseOffset}–${end - 1}, requested ${fromOffset}`;
}

/** Tracks the producers with an aborted transaction at the read position, from its first offset up to its marker. */
class AbortedProducers {
  /** Aborted transactions not reached yet, sorted by first offset. */
  readonly #upcoming: { readonly producerId: number; readonly firstOffset: number }[];
  readonly #open = new Set<number>();

  constructor(transactions: FetchPartitionData["abortedTransactions"]) {
    this.#upcoming = [...(transactions ?? [])].sort((one, other) => one.firstOffset - other.firstOffset);
  }

  /** Returns whether the batch is hidden from consumers: a marker, or part of an aborted transaction. */
  hides(header: BatchHeader, bytes: Uint8Array, position: number): boolean {
    const { attributes, producerId, baseOffset, lastOffsetDelta } = header;
    while (this.#upcoming.length > 0 && this.#upcoming[0]!.firstOffset <= baseOffset + lastOffsetDelta) {
      this.#open.add(this.#upcoming.shift()!.producerId);
    }
    if (!isControlBatch(attributes)) return isTransactionalBatch(attributes) && this.#open.has(producerId);
    const [record] = decodeRecords(bytes, position);
    // Compaction may have left nothing but the header.
    if (record !== undefined && decodeEndTxnMarker(record)?.result === "abort") this.#open.delete(producerId);
    return true;
  }
}
