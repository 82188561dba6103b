import { errorCodes } from "@chronik/kafka-protocol";
import type { Verification } from "../../partitions/replica/transactions/verifications.ts";
import type { Timers } from "../../ports.ts";
import type { CoordinatorLog, CoordinatorRecord, LedPartition, LoggedBatch, VerifiedProducer } from "../ports.ts";

interface Batch {
  readonly logged: LoggedBatch;
  /** Null once called, or after a leader change. */
  done: ((error: number) => void) | null;
}

interface PartitionModel {
  leader: number;
  leaderEpoch: number;
  batches: Batch[];
  /** Batches below the high watermark. */
  committedCount: number;
  waiters: { batchCount: number; done: (error: number) => void }[];
}

interface ModelVerification extends Verification {
  /** Number of the producer's markers in the log at verification time. */
  readonly endCount: number;
}

/** Batches per `read`. Small, so that a load takes several reads. */
const READ_BATCHES = 2;

/**
 * Models the replicated internal topic shared by all nodes. Committed batches are permanent; a failover may truncate
 * the others. Appends of a deposed leader never complete.
 */
export class LogModel {
  /** Commits every batch in the turn in which it is appended. */
  autoCommit = true;
  /** Error codes for the next appends. NOT_ENOUGH_REPLICAS_AFTER_APPEND leaves the batch in the log. */
  readonly failures: number[] = [];
  /** Batches with at least this many records fail with MESSAGE_TOO_LARGE. */
  recordsMax = Number.POSITIVE_INFINITY;
  /** Number of batches that have reached the segment files. */
  readableCount = Number.POSITIVE_INFINITY;
  /** Partitions that cannot be read. */
  readonly unreadable = new Set<number>();
  readonly #timers: Timers;
  readonly #partitions = new Map<number, PartitionModel>();

  constructor(timers: Timers) {
    this.#timers = timers;
  }

  /** Elects a leader that has the first `keep` uncommitted batches. Returns the new epoch. */
  elect(partition: number, leader: number, keep = 0): number {
    const model = this.#partition(partition);
    model.leader = leader;
    model.leaderEpoch++;
    model.batches.length = Math.min(model.batches.length, model.committedCount + keep);
    for (const batch of model.batches) batch.done = null;
    model.waiters = [];
    if (this.autoCommit) this.commit(partition);
    return model.leaderEpoch;
  }

  leaderOf(partition: number): number {
    return this.#partition(partition).leader;
  }

  uncommittedCount(partition: number): number {
    const model = this.#partition(partition);
    return model.batches.length - model.committedCount;
  }

  /** Advances the high watermark by `count` batches. */
  commit(partition: number, count: number = Number.POSITIVE_INFINITY): void {
    const model = this.#partition(partition);
    const until = Math.min(model.batches.length, model.committedCount + count);
    for (; model.committedCount < until; model.committedCount++) {
      const batch = model.batches[model.committedCount]!;
      const { done } = batch;
      batch.done = null;
      if (done !== null) this.#timers.defer(() => done(errorCodes.NONE));
    }
    const ready = model.waiters.filter(({ batchCount }) => batchCount <= model.committedCount);
    model.waiters = model.waiters.filter((waiter) => !ready.includes(waiter));
    for (const { done } of ready) this.#timers.defer(() => done(errorCodes.NONE));
  }

  committedCount(partition: number): number {
    return this.#partition(partition).committedCount;
  }

  /** Returns the committed batches from `fromBatch` on. */
  committed(partition: number, fromBatch: number): LoggedBatch[] {
    const model = this.#partition(partition);
    return model.batches.slice(fromBatch, model.committedCount).map(({ logged }) => logged);
  }

  /** Puts a record into the log as if a coordinator had written it. */
  put(partition: number, record: CoordinatorRecord): void {
    const model = this.#partition(partition);
    model.batches.push({ logged: { kind: "records", records: [record], producer: null }, done: null });
    if (this.autoCommit) this.commit(partition);
  }

  /** Empties a batch, as `log repair --drop-corrupt` does. */
  drop(partition: number, index: number): void {
    this.#partition(partition).batches[index] = {
      logged: { kind: "records", records: [], producer: null },
      done: null,
    };
  }

  /** Removes superseded records and tombstones from the committed batches, which must not be transactional. */
  compact(partition: number): void {
    const { batches, committedCount } = this.#partition(partition);
    const seenKeys = new Set<string>();
    const isKept = ({ key, value }: CoordinatorRecord) =>
      !seenKeys.has(key.join()) && seenKeys.add(key.join()) && value !== null;
    for (let i = committedCount - 1; i >= 0; i--) {
      const { logged, done } = batches[i]!;
      if (logged.kind !== "records") continue;
      batches[i] = { logged: { ...logged, records: logged.records.toReversed().filter(isKept).reverse() }, done };
    }
  }

  /** Returns one node's view of the log. */
  seenBy(node: number): CoordinatorLog {
    return {
      append: (at, records, done, producer) => {
        const error = this.#validate(at.partition, records.length, producer);
        if (error !== errorCodes.NONE && this.#leads(node, at)) return this.#timers.defer(() => done(error));
        const ofTransaction = producer && { producerId: producer.producerId, producerEpoch: producer.producerEpoch };
        this.#append(node, at, { kind: "records", records, producer: ofTransaction ?? null }, done);
      },
      verification: (at, { producerId }) => {
        const isOpen = this.#lastOf(at.partition, producerId)?.kind === "records";
        return isOpen ? null : { producerId, endCount: this.#endCount(at.partition, producerId) };
      },
      appendEnd: (at, { transactionVersion: _, ...end }, done) => this.#append(node, at, { kind: "end", end }, done),
      whenCommitted: (at, done) => {
        const { partition } = at;
        const model = this.#partition(partition);
        if (!this.#leads(node, at)) {
          return this.#timers.defer(() => done(errorCodes.NOT_LEADER_OR_FOLLOWER));
        }
        model.waiters.push({ batchCount: model.batches.length, done });
        this.commit(partition, 0);
      },
      read: (partition, offset) => {
        if (this.unreadable.has(partition)) throw new Error("the disk has failed");
        const readable = this.#partition(partition).batches.slice(0, this.readableCount);
        const batches = readable.slice(offset, offset + READ_BATCHES);
        const located = batches.map(({ logged }, at) => ({ ...logged, baseOffset: offset + at }));
        return { batches: located, nextOffset: offset + batches.length };
      },
      logStartOffset: () => 0,
      logEndOffset: (partition) => this.#partition(partition).batches.length,
    };
  }

  /** Opening a transaction requires a verification that is newer than the producer's last marker. */
  #validate(partition: number, recordCount: number, producer: VerifiedProducer | undefined): number {
    if (recordCount >= this.recordsMax) return errorCodes.MESSAGE_TOO_LARGE;
    if (producer === undefined) return errorCodes.NONE;
    const { producerId, producerEpoch } = producer;
    const last = this.#lastOf(partition, producerId);
    if (last !== undefined && producerEpoch < epochOf(last)) return errorCodes.INVALID_PRODUCER_EPOCH;
    if (last?.kind === "records") return errorCodes.NONE;
    const verification = producer.verification as ModelVerification | null;
    const isValid = verification?.endCount === this.#endCount(partition, producerId);
    return isValid ? errorCodes.NONE : errorCodes.INVALID_TXN_STATE;
  }

  #lastOf(partition: number, producerId: number): LoggedBatch | undefined {
    return this.#partition(partition).batches.findLast(({ logged }) => producerOf(logged) === producerId)?.logged;
  }

  #endCount(partition: number, producerId: number): number {
    const { batches } = this.#partition(partition);
    return batches.filter(({ logged }) => logged.kind === "end" && logged.end.producerId === producerId).length;
  }

  #leads(node: number, { partition, leaderEpoch }: LedPartition): boolean {
    const model = this.#partition(partition);
    return model.leader === node && model.leaderEpoch === leaderEpoch;
  }

  #append(node: number, at: LedPartition, logged: LoggedBatch, done: (error: number) => void): void {
    if (!this.#leads(node, at)) return;
    const failure = this.failures.shift() ?? errorCodes.NONE;
    const written = failure === errorCodes.NONE || failure === errorCodes.NOT_ENOUGH_REPLICAS_AFTER_APPEND;
    const { batches } = this.#partition(at.partition);
    if (written) batches.push({ logged, done: failure === errorCodes.NONE ? done : null });
    if (failure !== errorCodes.NONE) this.#timers.defer(() => done(failure));
    else if (this.autoCommit) this.commit(at.partition);
  }

  #partition(partition: number): PartitionModel {
    return this.#partitions.getOrInsertComputed(partition, () => ({
      leader: -1,
      leaderEpoch: 0,
      batches: [],
      committedCount: 0,
      waiters: [],
    }));
  }
}

function producerOf(logged: LoggedBatch): number | undefined {
  return logged.kind === "end" ? logged.end.producerId : logged.producer?.producerId;
}

function epochOf(logged: LoggedBatch): number {
  return (logged.kind === "end" ? logged.end : logged.producer)?.producerEpoch ?? -1;
}
