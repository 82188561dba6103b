import { errorCodes } from "@chronik/kafka-protocol";
import { inBatches } from "../record-batches.ts";
import type { StoredRecord } from "../stored-record.ts";
import type { ConsumerGroupRecord } from "./stored-consumer-group.ts";

/** Identifies a record within a group. */
export interface RecordKey<Stored extends StoredRecord = ConsumerGroupRecord> {
  readonly kind: Stored["kind"];
  /** Empty for group-level records. */
  readonly memberId: string;
}

/** A write that makes the records before it take effect. Calls `done` once. */
export type Commit = (done: (isStored: boolean) => void) => void;

/** An in-flight batch. */
interface Batch<Stored> {
  readonly number: number;
  readonly records: readonly Stored[];
  readonly waiting: ((isStored: boolean) => void)[];
}

/**
 * Tracks a group's dirty records and writes their values as of the time of the write.
 *
 * Invariant: a record whose write failed is rewritten with the next batch. No write is reported as stored until then.
 */
export class UnstoredRecords<Stored extends StoredRecord = ConsumerGroupRecord> {
  readonly #recordOf: (key: RecordKey<Stored>) => Stored;
  readonly #persist: (records: readonly Stored[], done: (error: number) => void) => void;
  readonly #changed = new Map<string, RecordKey<Stored>>();
  readonly #inFlight: Batch<Stored>[] = [];
  #batches = 0;
  /** First batch whose success implies that all earlier records are stored; Infinity while a rewrite is pending. */
  #completeFrom = 0;
  #commit: Commit | null = null;

  /** @param persist Must call `done` asynchronously, in call order. */
  constructor(
    recordOf: (key: RecordKey<Stored>) => Stored,
    persist: (records: readonly Stored[], done: (error: number) => void) => void,
  ) {
    this.#recordOf = recordOf;
    this.#persist = persist;
  }

  touch(kind: Stored["kind"], memberId = ""): void {
    this.#changed.set(`${kind} ${memberId}`, { kind, memberId });
  }

  /** Reports no write as stored until `commit` has succeeded. It runs only after a complete state has been written. */
  commitWith(commit: Commit): void {
    this.#commit = commit;
  }

  /**
   * Writes the dirty records. Calls `done`, possibly before returning, when all changes so far are stored or have
   * failed.
   */
  store(done: (isStored: boolean) => void): void {
    this.#flush((isStored) => {
      if (!isStored || this.#commit === null) return done(isStored);
      this.#commit((isCommitted) => {
        if (isCommitted) this.#commit = null;
        done(isCommitted);
      });
    });
  }

  #flush(done: (isStored: boolean) => void): void {
    const keys = [...this.#changed.values()];
    this.#changed.clear();
    for (const records of inBatches(keys.map(this.#recordOf))) this.#write(records);
    if (keys.length > 0 && this.#completeFrom === Number.POSITIVE_INFINITY) this.#completeFrom = this.#batches;
    const last = this.#inFlight.at(-1);
    if (last === undefined) done(true);
    else last.waiting.push(done);
  }

  #write(records: readonly Stored[]): void {
    const batch: Batch<Stored> = { number: ++this.#batches, records, waiting: [] };
    this.#inFlight.push(batch);
    this.#persist(records, (error) => this.#onWritten(batch, error));
  }

  #onWritten(batch: Batch<Stored>, error: number): void {
    this.#inFlight.shift();
    if (error !== errorCodes.NONE) {
      this.#completeFrom = Number.POSITIVE_INFINITY;
      for (const record of batch.records) this.touch(record.kind, "memberId" in record ? record.memberId : "");
    }
    const isStored = batch.number >= this.#completeFrom;
    for (const done of batch.waiting) done(isStored);
  }
}
