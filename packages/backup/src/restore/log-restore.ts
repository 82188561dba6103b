import { kafkaBatchFraming } from "@chronik/broker";
import { type Batch, batchOf, endOffsetOf } from "@chronik/broker/internal";
import { AdoptedProducers } from "@chronik/broker/recovery";
import {
  encodeBatch,
  encodeEndTxnMarker,
  readBatchHeader,
  stampPartitionLeaderEpoch,
  verifyBatchCrc,
} from "@chronik/kafka-protocol";
import type { Disk, DiskFile, EpochStart, LogIdentity } from "@chronik/wal";
import {
  type AdoptedLog,
  adoptedLogDirectory,
  completeAdoptedLog,
  isLogFileName,
  nextTurn,
  type SegmentState,
  SegmentSurvey,
  segmentFileName,
  type Task,
} from "@chronik/wal/internal";
import type { Bucket } from "../bucket/bucket.ts";
import type { Chain } from "../bucket/chain.ts";
import { type AheadFactor, ChainReader, gapBatches } from "../bucket/chain-reader.ts";
import { withoutProducers } from "./without-producers.ts";

/** Relative offsets within a segment are signed 32-bit integers. */
const INT32_MAX = 2 ** 31 - 1;
const SCAN_BYTES = 1024 * 1024;

export interface LogRestoreInit {
  readonly bucket: Bucket;
  readonly chain: Chain;
  readonly identity: LogIdentity;
  readonly disk: Disk;
  readonly dataDir: string;
  readonly segmentBytes: number;
  readonly nowMs: number;
  /** The producers whose open transactions are committed. The others are aborted. */
  readonly committed: ReadonlySet<number>;
  /** The end of the gap that follows the records. Default: there is none. */
  readonly gapEndOffset?: number | undefined;
  /** Batches of records that follow those of the backup. */
  readonly appended?: readonly (readonly { readonly key: Uint8Array; readonly value: Uint8Array | null }[])[];
  readonly onRestored: (bytes: number) => void;
}

/** Writes the files of one log without syncing them. It keeps the intact batches of an interrupted restore. */
export class LogRestore {
  readonly #init: LogRestoreInit;
  readonly #directory: string;
  readonly #producers = new AdoptedProducers();
  readonly #epochs: EpochStart[] = [];
  readonly #segments: SegmentState[] = [];
  #segment: { readonly file: DiskFile; readonly survey: SegmentSurvey } | null = null;
  /** Batches of the open segment that are not written yet. */
  #unwritten: Uint8Array[] = [];
  #writtenBytes = 0;
  /** A batch with a later timestamp starts a new segment. Undefined until the open one has a timestamp. */
  #offset: number;

  constructor(init: LogRestoreInit) {
    this.#init = init;
    this.#directory = adoptedLogDirectory(init.dataDir, init.identity);
    this.#offset = init.chain.startOffset;
  }

  *run(aheadFactor?: AheadFactor): Task<AdoptedLog> {
    const { bucket, chain, identity, disk, dataDir, onRestored, gapEndOffset = 0, nowMs } = this.#init;
    try {
      yield* this.#resume();
      const reader = new ChainReader(bucket, chain, this.#offset, aheadFactor);
      for (let next = yield* reader.next(); next !== null; next = yield* reader.next()) {
        const { seamOffset = 0 } = chain;
        const settle = next.span.baseOffset < seamOffset ? withoutProducers(next, [], chain.endOffset) : null;
        for (const batch of next.batches) {
          this.#append(settle !== null && batch.header.baseOffset < seamOffset ? settle(batch) : batch);
        }
        this.#write();
        onRestored(next.span.dataBytes);
      }
      this.#endOpenTransactions();
      for (const batch of gapBatches(this.#offset, gapEndOffset, nowMs)) this.#append(batch);
      this.#appendRecords();
      if (this.#segment === null) this.#open(this.#offset, "create");
      this.#seal();
    } finally {
      this.#segment?.file.close();
    }
    const logStartOffset = chain.startOffset;
    const logEndOffset = this.#offset;
    const log = { ...identity, logStartOffset, epochs: this.#epochs, segments: this.#segments };
    completeAdoptedLog({ disk, directory: dataDir }, log, this.#producers.snapshot({ logStartOffset, logEndOffset }));
    return log;
  }

  /** No coordinator of the new cluster knows these transactions. */
  #endOpenTransactions(): void {
    const { committed, nowMs: timestamp } = this.#init;
    for (const { producerId, producerEpoch, coordinatorEpoch } of this.#producers.open()) {
      const marker = { producerId, producerEpoch, coordinatorEpoch: Math.max(0, coordinatorEpoch) };
      const location = { baseOffset: this.#offset, partitionLeaderEpoch: this.#epochs.at(-1)?.epoch ?? 0 };
      const result = committed.has(producerId) ? "commit" : "abort";
      this.#append(batchOf(encodeEndTxnMarker({ ...marker, ...location, result, timestamp })));
    }
  }

  #appendRecords(): void {
    const { appended = [], nowMs: timestamp } = this.#init;
    for (const batch of appended) {
      const records = batch.map(({ key, value }) => ({ key, value, timestamp }));
      const partitionLeaderEpoch = this.#epochs.at(-1)?.epoch ?? 0;
      this.#append(batchOf(encodeBatch({ baseOffset: this.#offset, partitionLeaderEpoch, records })));
    }
  }

  /** Takes over the existing segments up to their first invalid batch, and removes all other files. */
  *#resume(): Task {
    const { disk } = this.#init;
    disk.makeFolder(this.#directory);
    const names = disk.list(this.#directory);
    for (const name of names) if (!isLogFileName(name)) disk.remove(`${this.#directory}/${name}`);
    for (const name of names.filter(isLogFileName)) {
      const baseOffset = Number.parseInt(name, 10);
      const follows = this.#segment === null ? baseOffset <= this.#offset : baseOffset === this.#offset;
      if (!follows || !(yield* this.#scan(baseOffset))) disk.remove(`${this.#directory}/${name}`);
    }
  }

  /** Returns false if the segment begins with no valid batch. */
  *#scan(baseOffset: number): Task<boolean> {
    const path = `${this.#directory}/${segmentFileName(baseOffset, "log")}`;
    const file = this.#init.disk.open(path, "open");
    let position = 0;
    // What follows the records of the backup is written again, because the gap grows with time.
    const read = (offset: number) =>
      readValid(file, position, offset).filter(({ header }) => header.baseOffset < this.#init.chain.endOffset);
    try {
      for (let batches = read(baseOffset); batches.length > 0;) {
        if (position === 0) this.#open(baseOffset, "open");
        const from = position;
        for (const batch of batches) {
          this.#note(batch);
          position += batch.bytes.length;
        }
        this.#init.onRestored(position - from);
        yield* nextTurn();
        batches = read(this.#offset);
      }
      file.truncate(position);
    } finally {
      file.close();
    }
    if (position > 0) this.#writtenBytes = position;
    return position > 0;
  }

  #append(batch: Batch): void {
    const { header, bytes } = batch;
    // The epochs of a log must not decrease, but the gaps and the salvaged batches of a repair have none.
    const lastEpoch = this.#epochs.at(-1)?.epoch ?? 0;
    if (header.partitionLeaderEpoch < lastEpoch) stampPartitionLeaderEpoch(bytes, 0, lastEpoch);
    const survey = this.#segment?.survey;
    const isFull =
      survey === undefined ||
      survey.sizeBytes + bytes.length > this.#init.segmentBytes ||
      endOffsetOf(header) - 1 - survey.baseOffset > INT32_MAX;
    if (isFull) this.#open(header.baseOffset, "create");
    const last = this.#unwritten.at(-1);
    if (last?.buffer === bytes.buffer && last.byteOffset + last.length === bytes.byteOffset) {
      this.#unwritten[this.#unwritten.length - 1] = new Uint8Array(
        last.buffer,
        last.byteOffset,
        last.length + bytes.length,
      );
    } else this.#unwritten.push(bytes);
    this.#note(batch);
  }

  #note({ header, bytes }: Batch): void {
    const { partitionLeaderEpoch: epoch, baseOffset } = header;
    if (epoch > (this.#epochs.at(-1)?.epoch ?? -1)) this.#epochs.push({ epoch, startOffset: baseOffset });
    this.#segment!.survey.add(kafkaBatchFraming.frame(bytes, 0)!);
    this.#producers.add(header, bytes);
    this.#offset = endOffsetOf(header);
  }

  #open(baseOffset: number, mode: "create" | "open"): void {
    const { disk } = this.#init;
    this.#seal();
    const file = disk.open(`${this.#directory}/${segmentFileName(baseOffset, "log")}`, mode);
    this.#segment = { file, survey: new SegmentSurvey({ disk, directory: this.#directory }, baseOffset) };
    this.#writtenBytes = 0;
  }

  #write(): void {
    if (this.#unwritten.length === 0) return;
    const { file, survey } = this.#segment!;
    file.write(this.#unwritten, this.#writtenBytes);
    this.#unwritten = [];
    this.#writtenBytes = survey.sizeBytes;
  }

  #seal(): void {
    if (this.#segment === null) return;
    this.#write();
    const { file, survey } = this.#segment;
    this.#segment = null;
    file.close();
    this.#segments.push(survey.finish(this.#init.nowMs));
  }
}

/** Reads the next intact and consecutive batches of a file. */
function readValid(file: DiskFile, position: number, firstOffset: number, bytesMax = SCAN_BYTES): Batch[] {
  const left = file.size() - position;
  const buffer = new Uint8Array(Math.min(bytesMax, left));
  const bytes = buffer.subarray(0, file.read(buffer, position));
  const batches: Batch[] = [];
  for (let at = 0, offset = firstOffset; ;) {
    const read = readBatchHeader(bytes, at);
    if (!read.ok || read.header.baseOffset !== offset) return batches;
    const { header } = read;
    const end = at + header.sizeBytes;
    if (at === 0 && end > bytesMax && end <= left) return readValid(file, position, firstOffset, end);
    if (end > bytes.length || !verifyBatchCrc(bytes, at)) return batches;
    batches.push({ header, bytes: bytes.subarray(at, end) });
    [at, offset] = [end, endOffsetOf(header)];
  }
}
