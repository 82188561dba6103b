import {
  type BatchHeader,
  batchCompression,
  checkBatchRecords,
  DECOMPRESSED_BYTES_MAX,
  type RecordRules,
  type RecordsReport,
} from "@chronik/kafka-protocol";
import { RecordsCheck, reportFromSummary } from "@chronik/kafka-protocol/internal";
import type { BrokerPorts } from "../../../ports.ts";
import type { Partition } from "../partition.ts";
import { OrderedWork } from "./ordered-work.ts";
import { type FramedBatch, type IntakeReport, type SizeLimitsOf, topicSizeLimits } from "./produced-batch.ts";
import { Recompression } from "./recompression.ts";
import { SchemaValidation } from "./schema-validation.ts";

/** Maximum size of a compressed batch that is validated on the event loop. */
const BATCH_BYTES_MAX = 64 * 1024;
/** Budget of compressed bytes per event loop turn: about 2 ms with gzip. A batch takes at least 1/256 of it. */
const COMPRESSED_BYTES_PER_TURN = 256 * 1024;
const CHARGED_BYTES_MIN = 1024;
/** A batch that expands to more than this many times its charge goes to the thread, so the budget bounds the output. */
const EXPANSION_MAX = 64;
/** Budget of uncompressed records per event loop turn, across all batches: about 2 ms. */
const RECORDS_PER_TURN = 100_000;

/** A batch whose callback runs after those of earlier batches. */
interface Waiting {
  report: IntakeReport | null;
  readonly done: (report: IntakeReport) => void;
}

/** A batch that is read incrementally over several event loop turns. */
interface SlowReading {
  readonly check: RecordsCheck;
  readonly done: (report: RecordsReport) => void;
}

type IntakePorts = Pick<BrokerPorts, "decompression" | "recordsReader" | "timers">;

/**
 * Validates the records of produced batches before they are appended, unless a network thread has already done so.
 *
 * Invariant: the batches of a partition complete in arrival order, although large compressed ones are read on worker
 * threads, those with very many records over several event loop turns, and some wait for the schema registry.
 */
export class BatchIntake {
  /** Recompresses batches first if their topic requires another codec. */
  readonly recompression: Recompression;
  readonly limitsOf: SizeLimitsOf;
  readonly #ports: IntakePorts;
  readonly #schemas: SchemaValidation;
  /** Large batches whose checksum is being verified, and the batches queued after them. */
  readonly #verifying = new OrderedWork<Partition>();
  /** Large batches that are being read and written ahead, and the batches queued after them. */
  readonly #preparing = new OrderedWork<Partition>();
  /** Has entries only for partitions with a read in progress. */
  readonly #waiting = new Map<Partition, Waiting[]>();
  readonly #slow: SlowReading[] = [];
  /** Records read since the budget was last reset. */
  #recordsRead = 0;
  /** Bytes charged for compressed batches since then. */
  #compressedBytes = 0;
  #planned = false;

  constructor(
    ports: IntakePorts & Pick<BrokerPorts, "recompressor" | "clock" | "subjects">,
    limitsOf: SizeLimitsOf = topicSizeLimits,
    recompressedBytesMax?: number,
  ) {
    this.limitsOf = limitsOf;
    this.#ports = ports;
    this.#schemas = new SchemaValidation(ports);
    this.recompression = new Recompression(ports, limitsOf, recompressedBytesMax);
  }

  /** Whether the records must go through {@link verify}, because they are large or follow a large batch. */
  awaitsVerification(partition: Partition, records: Uint8Array | null): boolean {
    return this.#isLarge(partition, records?.byteLength ?? 0) || this.#verifying.isBusy(partition);
  }

  /** Verifies the checksum of a large batch incrementally. Calls `done` once, with undefined if it was not verified. */
  verify(partition: Partition, records: Uint8Array | null, done: (isIntact: boolean | undefined) => void): void {
    this.#verifying.add(partition, (next) => {
      const end = (isIntact?: boolean) => {
        done(isIntact);
        next();
      };
      if (records === null || !this.#isLarge(partition, records.byteLength)) return end();
      SIMULATION: globalThis.chronikSometimes?.("a large batch is produced over several turns");
      partition.replica.log.ahead!.verify(records, end);
    });
  }

  /** Validates a batch and calls `done` once, synchronously if there is nothing to wait for. */
  read(partition: Partition, batch: FramedBatch, rules: RecordRules, done: (report: IntakeReport) => void): void {
    const isToBePrepared = this.#isLarge(partition, batch.bytes.byteLength);
    if (!isToBePrepared && !this.#preparing.isBusy(partition)) return this.#read(partition, batch, rules, done);
    this.#preparing.add(partition, (next) =>
      this.#read(partition, batch, rules, (report) => {
        const end = () => {
          done(report);
          next();
        };
        if (isToBePrepared && report.ok) partition.replica.log.ahead!.write(batch.bytes, end);
        else end();
      }),
    );
  }

  #read(partition: Partition, batch: FramedBatch, rules: RecordRules, done: (report: IntakeReport) => void): void {
    const inline = this.#readInline(batch, rules);
    const unconfirmed = inline === null ? null : this.#schemas.unconfirmed(partition.topic, inline);
    const report = unconfirmed === null ? inline : null;
    let waiting = this.#waiting.get(partition);
    if (report !== null && waiting === undefined) return done(report);
    const entry: Waiting = { report, done };
    if (waiting === undefined) {
      waiting = [];
      this.#waiting.set(partition, waiting);
    }
    waiting.push(entry);
    if (report !== null) return;
    const complete = (result: IntakeReport) => {
      entry.report = result;
      this.#drain(partition, waiting);
    };
    const onRead = (read: RecordsReport, uses = this.#schemas.unconfirmed(partition.topic, read)) => {
      if (uses === null) return complete(read);
      this.#schemas.verify(uses, (rejection) => complete(rejection === null ? read : { ...rejection, ok: false }));
    };
    if (inline !== null) return onRead(inline, unconfirmed);
    const { bytes, header } = batch;
    if (batchCompression(header.attributes) !== "none") this.#ports.recordsReader!.read(bytes, header, rules, onRead);
    else this.#slow.push({ check: new RecordsCheck(bytes, header, rules), done: onRead });
  }

  /** Returns null if reading inline would take too long. */
  #readInline({ bytes, header, summary }: FramedBatch, rules: RecordRules): RecordsReport | null {
    const known = summary === undefined ? null : reportFromSummary(summary, rules);
    if (known !== null) return known;
    const { decompression, recordsReader } = this.#ports;
    const codec = batchCompression(header.attributes);
    if (codec === "none" && !this.#hasTimeFor(header)) return null;
    if (codec === "none" || codec === null || recordsReader === undefined) {
      return checkBatchRecords(bytes, header, rules, { with: decompression, bytesMax: DECOMPRESSED_BYTES_MAX });
    }
    const chargedBytes = Math.max(header.sizeBytes, CHARGED_BYTES_MIN);
    if (!this.#hasTimeToDecompress(header, chargedBytes)) return null;
    const bytesMax = chargedBytes * EXPANSION_MAX;
    const report = checkBatchRecords(bytes, header, rules, { with: decompression, bytesMax });
    return !report.ok && report.kind === "tooLarge" ? null : report;
  }

  /** Whether the batch is large enough to be verified and written incrementally. */
  #isLarge(partition: Partition, sizeBytes: number): boolean {
    const { ahead } = partition.replica.log;
    return ahead?.isWorthwhile(sizeBytes) === true && sizeBytes <= this.limitsOf(partition).maxMessageBytes;
  }

  #hasTimeFor({ recordsCount }: BatchHeader): boolean {
    const fits = this.#recordsRead + recordsCount <= RECORDS_PER_TURN;
    if (fits) this.#recordsRead += recordsCount;
    // Under light load, schedule a budget reset only after enough records have accumulated.
    if (!fits || this.#recordsRead * 4 > RECORDS_PER_TURN) this.#plan();
    return fits;
  }

  #hasTimeToDecompress(header: BatchHeader, chargedBytes: number): boolean {
    if (chargedBytes > BATCH_BYTES_MAX || this.#compressedBytes >= COMPRESSED_BYTES_PER_TURN) return false;
    if (!this.#hasTimeFor(header)) return false;
    this.#compressedBytes += chargedBytes;
    if (this.#compressedBytes * 4 >= COMPRESSED_BYTES_PER_TURN) this.#plan();
    return true;
  }

  #plan(): void {
    if (this.#planned) return;
    this.#planned = true;
    this.#ports.timers.defer(() => this.#beginTurn());
  }

  /** Resets the budgets and continues the oldest incremental read, using half of that for records. */
  #beginTurn(): void {
    this.#planned = false;
    this.#recordsRead = 0;
    this.#compressedBytes = 0;
    const [slow] = this.#slow;
    if (slow === undefined) return;
    const report = slow.check.next(RECORDS_PER_TURN / 2);
    this.#recordsRead = RECORDS_PER_TURN / 2;
    if (report !== null) this.#slow.shift();
    this.#plan();
    if (report !== null) slow.done(report);
  }

  #drain(partition: Partition, waiting: Waiting[]): void {
    for (let first = waiting[0]; first !== undefined && first.report !== null; first = waiting[0]) {
      waiting.shift();
      first.done(first.report);
    }
    if (waiting.length === 0) this.#waiting.delete(partition);
  }
}
