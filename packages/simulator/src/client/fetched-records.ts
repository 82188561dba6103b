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
import type { PolledRecord } from "../history/operation.ts";
import { recordText } from "./record-text.ts";

/** One partition's part of a fetch. */
export interface FetchAnswer {
  readonly partitionIndex: number;
  readonly highWatermark: number;
  /** −1 where the version does not tell. */
  readonly lastStableOffset: number;
  /** Null for who reads what is not committed. */
  readonly abortedTransactions: readonly { readonly producerId: number; readonly firstOffset: number }[] | null;
  readonly records: Uint8Array | null;
}

export interface Fetched {
  readonly records: readonly PolledRecord[];
  /** The offset to go on at, and the leader epoch of the last batch. */
  readonly nextOffset: number;
  readonly lastEpoch: number;
}

/** Opens what a fetch brought as Kafka's consumer does, and reports what no broker may send. */
export class FetchedRecords {
  readonly #readCommitted: boolean;
  readonly #report: (name: string, detail: string) => void;

  /** `report` gets the name of an anomaly, and a text that goes on after the topic's name. */
  constructor(readCommitted: boolean, report: (name: string, detail: string) => void) {
    this.#readCommitted = readCommitted;
    this.#report = report;
  }

  /** The records from an offset on: a batch may begin before it. */
  decode(answer: FetchAnswer, fromOffset: number): Fetched {
    const { partitionIndex, records: bytes } = answer;
    const records: PolledRecord[] = [];
    const aborted = new AbortedProducers(this.#readCommitted ? answer.abortedTransactions : null);
    if (answer.lastStableOffset > answer.highWatermark) {
      const detail = `-${partitionIndex}: ${answer.lastStableOffset}, high watermark ${answer.highWatermark}`;
      this.#report("last-stable-offset-above-high-watermark", detail);
    }
    let nextOffset = fromOffset;
    let lastEpoch = -1;
    try {
      for (const { header, position } of readBatches(bytes ?? new Uint8Array(0))) {
        const end = header.baseOffset + header.lastOffsetDelta + 1;
        this.#check(answer, { end, header, fromOffset });
        if (!verifyBatchCrc(bytes!, position)) {
          this.#report("corrupt-batch", whereOf(answer, { end, header, fromOffset }));
        }
        if (!aborted.hides(header, bytes!, position)) {
          for (const { offset, key, value, timestamp } of decodeRecords(bytes!, position)) {
            if (offset < fromOffset) continue;
            records.push({ offset, key: recordText(key), value: recordText(value) ?? "", timestamp });
          }
        }
        nextOffset = Math.max(nextOffset, end);
        lastEpoch = header.partitionLeaderEpoch;
      }
    } catch (error) {
      if (!(error instanceof ProtocolError)) throw error;
      this.#report("corrupt-batch", `-${partitionIndex} from ${fromOffset}: ${error.message}`);
    }
    return { records, nextOffset, lastEpoch };
  }

  #check(answer: FetchAnswer, batch: Place): void {
    const { highWatermark, lastStableOffset } = answer;
    const where = () => whereOf(answer, batch);
    if (batch.end <= batch.fromOffset) this.#report("batch-before-position", where());
    if (batch.end > highWatermark) {
      this.#report("read-above-high-watermark", `${where()}, high watermark ${highWatermark}`);
    }
    if (this.#readCommitted && lastStableOffset >= 0 && batch.end > lastStableOffset) {
      this.#report("read-above-last-stable-offset", `${where()}, last stable offset ${lastStableOffset}`);
    }
  }
}

interface Place {
  readonly end: number;
  readonly header: BatchHeader;
  readonly fromOffset: number;
}

function whereOf({ partitionIndex }: FetchAnswer, { end, header, fromOffset }: Place): string {
  return `-${partitionIndex}: batch ${header.baseOffset}–${end - 1}, asked for ${fromOffset}`;
}

/** Whose transactions are aborted, at the place that is being read: from the offset that the answer names up to the marker. */
class AbortedProducers {
  /** By their first offsets, those that are to come yet. */
  readonly #coming: { readonly producerId: number; readonly firstOffset: number }[];
  readonly #open = new Set<number>();

  constructor(transactions: FetchAnswer["abortedTransactions"]) {
    this.#coming = [...(transactions ?? [])].sort((one, other) => one.firstOffset - other.firstOffset);
  }

  /** Whether no consumer sees the batch: it is a marker, or part of an aborted transaction. */
  hides(header: BatchHeader, bytes: Uint8Array, position: number): boolean {
    const { attributes, producerId, baseOffset, lastOffsetDelta } = header;
    while (this.#coming.length > 0 && this.#coming[0]!.firstOffset <= baseOffset + lastOffsetDelta) {
      this.#open.add(this.#coming.shift()!.producerId);
    }
    if (!isControlBatch(attributes)) return isTransactionalBatch(attributes) && this.#open.has(producerId);
    const [record] = decodeRecords(bytes, position);
    // Compaction may have left nothing but the header.
    if (record !== undefined && decodeEndTxnMarker(record)?.result === "abort") this.#open.delete(producerId);
    return true;
  }
}
