import {
  BATCH_HEADER_BYTES,
  type CompressionCodec,
  encodeBatch,
  errorCodes,
  type RecordHeader,
  type RecordInput,
} from "@chronik/kafka-protocol";
import type { AppendResult } from "../../partitions/index.ts";
import type { BatchRecompressor } from "../../ports.ts";
import type { DeadLetters } from "../ports.ts";
import type { SourcePage, SourceRecord, SourceRecords } from "./source-records.ts";

/** Kafka's texts. */
const MESSAGES = {
  rejected: "Offset rejected by client.",
  deliveryLimit: "Offset delivery count exceeded the threshold.",
} as const;

/** A batch exceeds this size only if it has a single record. */
const BATCH_BYTES = 512 * 1024;
/** Upper bounds on what the encoding adds. */
const RECORD_OVERHEAD_BYTES = 32;
const HEADER_OVERHEAD_BYTES = 6;

/** Kafka's default levels. The other codecs have none. */
const GZIP_LEVEL = -1;
const ZSTD_LEVEL = 3;

const TOO_LARGE: readonly number[] = [errorCodes.MESSAGE_TOO_LARGE, errorCodes.RECORD_LIST_TOO_LARGE];

const HEADER_PREFIX = "__dlq.errors.";

const encoder = new TextEncoder();

export interface PendingLetters {
  readonly letters: DeadLetters;
  readonly done: (error: number) => void;
}

export interface RoundOptions {
  /** Null if records are not copied. */
  readonly source: Pick<SourceRecords, "read"> | null;
  readonly sourceTopic: string;
  /** The dead-letter topic's limit on the size of a batch. Only a batch with a single record exceeds it. */
  readonly bytesMax: number;
  /** Without it, dead letters are never compressed. */
  readonly recompressor: BatchRecompressor | undefined;
  /** Also sets the timestamp of the batch. */
  readonly append: (batch: Uint8Array, done: (result: AppendResult) => void) => void;
  /** Called for a record that is too large for the dead-letter topic's leader. */
  readonly onCopyOmitted: () => void;
  /** Called with the ranges whose dead letters have all been committed. */
  readonly onWritten: (ranges: readonly PendingLetters[]) => void;
  /** Called once. After an error, `unwritten` holds the remaining ranges. */
  readonly onEnd: (failure: AppendResult | null, unwritten: readonly PendingLetters[]) => void;
}

type Letter = Omit<RecordInput, "timestamp"> & {
  readonly codec: CompressionCodec;
  /** The headers that describe the failure, which follow the record's own. */
  readonly errorHeaders: readonly RecordHeader[];
};

/** Writes the dead letters of several ranges of one share partition in offset order, one batch at a time. */
export class DeadLetterRound {
  readonly #options: RoundOptions;
  readonly #ranges: readonly PendingLetters[];
  /** Number of ranges that have been written, and that have been added to batches. */
  #writtenCount = 0;
  #readCount = 0;
  /** The next offset to read in the current range, and the records before it that are not in the batch yet. */
  #nextOffset: number;
  #unbatched: SourceRecord[] = [];
  #batch: Letter[] = [];
  #batchBytes = BATCH_HEADER_BYTES;

  constructor(ranges: readonly PendingLetters[], options: RoundOptions) {
    this.#options = options;
    this.#ranges = ranges.toSorted((a, b) => a.letters.firstOffset - b.letters.firstOffset);
    this.#nextOffset = this.#ranges[0]!.letters.firstOffset;
  }

  run(): void {
    for (let range = this.#ranges[this.#readCount]; range !== undefined; range = this.#ranges[this.#readCount]) {
      const { letters } = range;
      while (this.#unbatched.length > 0) {
        if (!this.#add(this.#unbatched.at(-1)!, letters)) return this.#flush(() => this.run());
        this.#unbatched.pop();
      }
      if (this.#nextOffset <= letters.lastOffset) return this.#read(letters);
      this.#nextOffset = this.#ranges[++this.#readCount]?.letters.firstOffset ?? 0;
    }
    this.#flush(() => this.#options.onEnd(null, []));
  }

  #read({ lastOffset }: DeadLetters): void {
    const { source } = this.#options;
    if (source === null) return this.#take({ records: [], nextOffset: lastOffset + 1 }, lastOffset);
    source.read(this.#nextOffset, lastOffset, (page) => {
      if (typeof page === "number") return this.#fail({ error: page, message: "the records cannot be read" });
      this.#take(page, lastOffset);
    });
  }

  /**
   * Every offset gets a dead letter, because retention or compaction may have removed its record after it failed. Only
   * offsets that were delivered can fail, so the in-flight limit bounds their number.
   */
  #take({ records, nextOffset }: SourcePage, lastOffset: number): void {
    const found = new Map(records.map((record) => [record.offset, record]));
    for (let offset = Math.min(nextOffset - 1, lastOffset); offset >= this.#nextOffset; offset--) {
      this.#unbatched.push(found.get(offset) ?? { offset, key: null, value: null, headers: [], codec: "none" });
    }
    this.#nextOffset = nextOffset;
    this.run();
  }

  /** Returns false if the batch is full. */
  #add({ offset, key, value, headers, codec }: SourceRecord, letters: DeadLetters): boolean {
    const { bytesMax, sourceTopic } = this.#options;
    // The record may itself have been a dead letter. The headers that a queue's worker added remain, so the new letter
    // keeps the first queue's job id, attempt count and retry settings.
    const own = headers.filter((header) => !header.key.startsWith(HEADER_PREFIX));
    const errorHeaders = headersOf(sourceTopic, offset, letters);
    const copiedBytes = (key?.length ?? 0) + (value?.length ?? 0);
    const bytes = [...own, ...errorHeaders].reduce(
      (sum, header) =>
        sum + (header.keyBytes ?? header.key).length + (header.value?.length ?? 0) + HEADER_OVERHEAD_BYTES,
      RECORD_OVERHEAD_BYTES + copiedBytes,
    );
    if (this.#batch.length > 0 && this.#batchBytes + bytes > Math.min(bytesMax, BATCH_BYTES)) return false;
    // A view would keep the whole source batch in memory. A large record is sent alone, so it is not worth copying.
    const copy = (field: Uint8Array | null) => (field !== null && bytes < BATCH_BYTES ? new Uint8Array(field) : field);
    const copied = own.map((header) => ({ ...header, keyBytes: copy(header.keyBytes!)!, value: copy(header.value) }));
    this.#batch.push({
      key: copy(key),
      value: copy(value),
      headers: [...copied, ...errorHeaders],
      errorHeaders,
      codec,
    });
    this.#batchBytes += bytes;
    return true;
  }

  #flush(next: () => void): void {
    const batch = this.#batch;
    this.#batch = [];
    this.#batchBytes = BATCH_HEADER_BYTES;
    this.#send(batch, () => {
      const written = this.#ranges.slice(this.#writtenCount, this.#readCount);
      this.#writtenCount = this.#readCount;
      this.#options.onWritten(written);
      next();
    });
  }

  /** A batch that the leader cannot store is split or loses its copy. */
  #send(batch: readonly Letter[], next: () => void): void {
    if (batch.length === 0) return next();
    this.#append(batch, (result) => {
      if (result.error === errorCodes.NONE) return next();
      if (!TOO_LARGE.includes(result.error)) return this.#fail(result);
      const half = batch.length >> 1;
      if (half > 0) return this.#send(batch.slice(0, half), () => this.#send(batch.slice(half), next));
      const letter = batch[0]!;
      const { key, value, headers, errorHeaders } = letter;
      if (key === null && value === null && headers?.length === errorHeaders.length) return this.#fail(result);
      this.#options.onCopyOmitted();
      this.#send([{ ...letter, key: null, value: null, headers: errorHeaders }], next);
    });
  }

  /** Compresses a record that exceeds the topic's limit as it was in its source topic. */
  #append(batch: readonly Letter[], done: (result: AppendResult) => void): void {
    const { bytesMax, recompressor, append } = this.#options;
    const plain = encodeBatch({ records: batch.map((letter) => ({ ...letter, timestamp: 0 })) });
    const { codec } = batch[0]!;
    if (plain.length <= bytesMax) return append(plain, done);
    SIMULATION: globalThis.chronikSometimes?.("a dead letter is larger than its topic's limit");
    if (codec === "none" || recompressor === undefined) return append(plain, done);
    const level = codec === "gzip" ? GZIP_LEVEL : ZSTD_LEVEL;
    recompressor.recompress(plain, { codec, level }, (compressed) => append(compressed ?? plain, done));
  }

  #fail(failure: AppendResult): void {
    this.#options.onEnd(failure, this.#ranges.slice(this.#writtenCount));
  }
}

function headersOf(topic: string, offset: number, letters: DeadLetters): RecordHeader[] {
  const { partition, groupId: group, deliveryCount, cause } = letters;
  const fields = { topic, partition, offset, group, "delivery.count": deliveryCount, message: MESSAGES[cause] };
  return Object.entries(fields).map(([name, value]) => {
    return { key: HEADER_PREFIX + name, value: encoder.encode(String(value)) };
  });
}
