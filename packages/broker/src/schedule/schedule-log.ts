import { encodeBatch, errorCodes, errorInfo, readBatches } from "@chronik/kafka-protocol";
import type { LoadedPart } from "@chronik/wal";
import { assert, isCorruptBatch } from "@chronik/wal/internal";
import { checkProducedBatch, type Partition } from "../partitions/index.ts";
import type { BrokerPorts } from "../ports.ts";
import type { IndexEntry } from "./due-index.ts";
import type { ScheduleState } from "./schedule-state.ts";
import type { ScheduleServices } from "./services.ts";
import { decodeValue, type Stored, type StoredRecord, visitRecords } from "./stored-records.ts";

/** Bytes that are loaded per event loop turn: about 3 ms. */
const LOAD_BYTES = 256 * 1024;
/** A round reads one batch per event loop turn, until it has read or kept this much. */
const ROUND_READ_BYTES = 32 * 1024 * 1024;
const ROUND_KEPT_BYTES = 512 * 1024;

/** An entry with its record. The record is null if it is no longer in the log. */
export interface DueRecord {
  readonly entry: IndexEntry;
  readonly record: { readonly key: Uint8Array; readonly stored: Stored; readonly timestampMs: number } | null;
}

/** Receives null, or what failed. A failed step can be repeated. */
export type Done = (problem: string | null) => void;

/** Reads and writes a schedule topic for one leadership. Its callbacks are not called after that has ended. */
export class ScheduleLog {
  readonly #partition: Partition;
  readonly #sinceEpoch: number | undefined;
  readonly #state: ScheduleState;
  readonly #ports: BrokerPorts;
  readonly #isCorruptAt: ScheduleServices["isCorruptAt"];
  #isClosed = false;

  constructor(partition: Partition, state: ScheduleState, { ports, isCorruptAt }: ScheduleServices) {
    this.#partition = partition;
    this.#sinceEpoch = partition.leadingSinceEpoch;
    this.#state = state;
    this.#ports = ports;
    this.#isCorruptAt = isCorruptAt;
  }

  /** Whether this node has led without interruption, so that no record was truncated or written by another leader. */
  get isLed(): boolean {
    return !this.#isClosed && this.#partition.leadingSinceEpoch === this.#sinceEpoch;
  }

  /** Whether the state reflects the whole log. */
  get isLoaded(): boolean {
    const { logStartOffset, logEndOffset } = this.#partition.replica;
    this.#state.startAt(logStartOffset);
    return this.#state.endOffset >= logEndOffset;
  }

  close(): void {
    this.#isClosed = true;
  }

  /** Applies the next part of the log to the state. */
  load(done: Done): void {
    this.#read(this.#state.endOffset, LOAD_BYTES, (bytes) => this.#state.apply(bytes), done);
  }

  /**
   * Reads the records of the first entries, and of the others that are in the same batches. Returns them in their
   * order. An entry in a corrupt batch is passed to `onCorrupt` instead.
   */
  readEntries(
    entries: readonly IndexEntry[],
    onCorrupt: (entry: IndexEntry) => void,
    done: (result: DueRecord[] | string) => void,
  ): void {
    const wanted = new Set(entries.map(({ offset }) => offset));
    const records = new Map<number, DueRecord["record"]>();
    let readBytes = 0;
    let keptBytes = 0;
    let count = 0;
    let timestampMs = 0;
    const keep = (offset: number, key: Uint8Array, value: Uint8Array | null) => {
      keptBytes += value!.length;
      records.set(offset, { key: key.slice(), stored: decodeValue(value!), timestampMs });
    };
    const step = () => {
      for (let next = entries[count]; next !== undefined; next = entries[++count]) {
        if (records.has(next.offset)) continue;
        if (!this.#isCorruptAt(this.#partition, next.offset)) break;
        onCorrupt(next);
      }
      if (count === entries.length || readBytes >= ROUND_READ_BYTES || keptBytes >= ROUND_KEPT_BYTES) {
        const found = entries.filter(({ offset }) => records.has(offset));
        const result = found.map((entry) => ({ entry, record: records.get(entry.offset)! }));
        // Without a read, the rounds of a large corrupt range would all run in one turn.
        if (readBytes > 0) return done(result);
        return this.#ports.timers.defer(() => this.isLed && done(result));
      }
      const entry = entries[count++]!;
      const use = (bytes: Uint8Array) => {
        readBytes += bytes.length;
        records.set(entry.offset, null);
        for (const batch of readBatches(bytes)) {
          timestampMs = batch.header.maxTimestamp;
          visitRecords(bytes, batch, keep, wanted);
        }
      };
      this.#read(entry.offset, 1, use, (problem, isCorrupt) => {
        if (problem !== null && !isCorrupt) return done(problem);
        if (isCorrupt) onCorrupt(entry);
        step();
      });
    };
    step();
  }

  /** Appends the records as one batch, and applies them to the state. Returns what failed, or null. */
  append(records: readonly StoredRecord[]): string | null {
    const timestamp = Math.floor(this.#ports.clock.nowMs());
    const bytes = encodeBatch({ records: records.map((record) => ({ ...record, timestamp })) });
    const checked = checkProducedBatch(bytes, { bytesMax: Number.POSITIVE_INFINITY });
    assert(checked.kind === "accepted", "the scheduler writes valid batches");
    assert(this.isLed && this.isLoaded, "the scheduler decides on the whole log");
    const wait = { acks: "all", deadlineMs: Number.POSITIVE_INFINITY } as const;
    // The caller learns the outcome from `whenCommitted`, which can be repeated in a later leader epoch.
    const outcome = this.#partition.append(checked.batch, wait, () => {});
    if (outcome.kind === "refused") return this.#failure("write to", outcome.error);
    this.#state.apply(bytes);
    return null;
  }

  /** Calls back in a later turn, once everything that is in the log now is committed. */
  whenCommitted(done: Done): void {
    this.#partition.whenCommitted(this.#partition.leadingEpoch!, (error) =>
      this.#ports.timers.defer(() => {
        if (this.isLed) done(error === errorCodes.NONE ? null : this.#failure("commit to", error));
      }),
    );
  }

  /** Passes the batches from an offset to `use`, which must not keep them. Both callbacks run in a later turn. */
  #read(
    offset: number,
    bytesMax: number,
    use: (bytes: Uint8Array) => void,
    done: (problem: string | null, isCorrupt?: boolean) => void,
  ): void {
    const { replica, topic } = this.#partition;
    const read = (loaded: LoadedPart | null) => {
      if (!this.isLed) return;
      try {
        const bytes = replica.read({ offset, bytesMax, ...(loaded && { loaded }) });
        if (bytes.length > 0) use(bytes);
        else return this.#ports.timers.defer(() => done(`offset ${offset} of ${topic} is not readable yet`));
      } catch (error) {
        this.#partition.fail(error as Error);
        return done(`cannot read ${topic} at offset ${offset}: ${(error as Error).message}`, isCorruptBatch(error));
      }
      done(null);
    };
    if (replica.isRecent(offset)) this.#ports.timers.defer(() => read(null));
    else replica.readAhead({ offset, bytesMax }, read);
  }

  #failure(action: string, error: number): string {
    return `cannot ${action} ${this.#partition.topic}: ${errorInfo(error)?.name ?? error}`;
  }
}
