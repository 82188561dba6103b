/**
 * Moves the records that are due from a schedule topic to its target, each exactly once (ADR 52).
 *
 * 1. One batch in the schedule topic removes the due records and stores the outbox: the complete batches for the
 *    target, with a producer id and sequence numbers. A cancellation is therefore either before it, or too late.
 * 2. Once that batch is committed, the outbox is appended to the target. A deposed leader cannot commit it.
 * 3. The next batch replaces or deletes the outbox.
 *
 * A new leader that finds an outbox repeats step 2, and the target recognizes the sequence numbers.
 */
import { decodeRecords, errorCodes, errorInfo, readBatches } from "@chronik/kafka-protocol";
import type { TopicImage } from "../metadata/index.ts";
import { partitionConfig } from "../partitions/index.ts";
import type { Done, DueRecord, ScheduleLog } from "./schedule-log.ts";
import type { ScheduleState } from "./schedule-state.ts";
import { nowMsOf, type ScheduleServices } from "./services.ts";
import { encodeKey, encodeValue, KEYS, type OutboxBatch, type StoredRecord, TYPES } from "./stored-records.ts";
import { takeDue } from "./take-due.ts";
import { TargetBatches, type TargetProducer } from "./target-batches.ts";

const ROUND_RECORDS_MAX = 500;

export interface DispatcherOptions {
  readonly services: ScheduleServices;
  readonly topic: string;
  readonly state: ScheduleState;
  readonly log: ScheduleLog;
  /** Returns the target topic, or why it cannot receive records. */
  readonly target: () => TopicImage | string;
}

export class Dispatcher {
  deliveredCount = 0;
  readonly #options: DispatcherOptions;
  #producer: TargetProducer | null = null;
  /** The batches of the current outbox that the target has committed. */
  readonly #appended = new WeakSet<OutboxBatch>();

  constructor(options: DispatcherOptions) {
    this.#options = options;
  }

  /** The earliest due time of a record that is not delivered; Infinity if there is none. */
  get earliestMs(): number {
    const { index, outbox } = this.#options.state;
    return Math.min(index.earliestMs, this.#pending().length > 0 ? outbox!.dueMs : Number.POSITIVE_INFINITY);
  }

  /** The number of records that have left the index, but are not known to be committed in the target. */
  get pendingCount(): number {
    const batches = this.#pending().flatMap(({ bytes }) => [...readBatches(bytes)]);
    return batches.reduce((sum, { header }) => sum + header.recordsCount, 0);
  }

  /** Starts the next step and returns true, or returns false if there is nothing to do. The log must be loaded. */
  step(done: Done): boolean {
    const { services, state, log } = this.#options;
    if (this.#pending().length > 0) {
      log.whenCommitted((problem) => (problem === null ? this.#deliver(done) : done(problem)));
      return true;
    }
    const entries = state.index.due(nowMsOf(services), ROUND_RECORDS_MAX);
    if (entries.length === 0 && state.outbox === null) return false;
    if (entries.length === 0) this.#write([], null, done);
    // A clock that is far ahead would deliver every job at once.
    else if (!services.time.isAgreed) done("no majority of the nodes agrees on the time; synchronize their clocks");
    else {
      this.#withProducer(done, (target, producer) =>
        log.readDue(entries, (read) =>
          typeof read === "string" ? done(read) : this.#take(read, target, producer, done),
        ),
      );
    }
    return true;
  }

  #pending(): OutboxBatch[] {
    return this.#options.state.outbox?.batches.filter((batch) => !this.#appended.has(batch)) ?? [];
  }

  #withProducer(fail: Done, next: (target: TopicImage, producer: TargetProducer) => void): void {
    const { services, log } = this.#options;
    const target = this.#options.target();
    if (typeof target === "string") return fail(target);
    if (this.#producer?.topicId === target.topicId) return next(target, this.#producer);
    services.producerIds.allocate((error, producerId) => {
      if (!log.isLed) return;
      if (error !== errorCodes.NONE) return fail("cannot get a producer id, because the cluster has no controller");
      this.#producer = { producerId, topicId: target.topicId, sequences: new Map(), nextPartition: producerId };
      next(target, this.#producer);
    });
  }

  /** Step 1. Nothing may intervene between the check of the entries and the append. */
  #take(read: readonly DueRecord[], target: TopicImage, producer: TargetProducer, done: Done): void {
    const { services, state, topic, log } = this.#options;
    const { logger, clientTime } = services.ports;
    if (!log.isLoaded) return done(null);
    const current = read.filter(({ entry }) => state.isCurrent(entry));
    if (current.length < read.length) {
      SIMULATION: globalThis.chronikSometimes?.("a scheduled job changes while it is read");
    }
    for (const { entry } of current.filter(({ record }) => record === null)) {
      logger.warn("skipping a scheduled job whose record is no longer in the log", { topic, offset: entry.offset });
      state.forget(entry);
    }
    const batches = new TargetBatches(target, producer);
    const { records, dueMs, deliveredCount } = takeDue(
      current.filter(({ record }) => record !== null),
      {
        batches,
        nowMs: nowMsOf(services),
        skippedMs: clientTime?.skippedMs ?? 0,
        needsKeys: partitionConfig(services.config, target).compaction !== null,
        onInvalid: ({ id }, error) =>
          logger.error("postponing a repeating job by a minute", { topic, id, reason: error.message }),
      },
    );
    if (records.length === 0) return done(null);
    this.#write(records, deliveredCount === 0 ? null : { dueMs, batches: batches.encode() }, done, () => {
      batches.commit();
      this.deliveredCount += deliveredCount;
    });
  }

  /** Appends the records together with the next outbox, and waits for the commit. */
  #write(
    records: readonly StoredRecord[],
    outbox: { readonly dueMs: number; readonly batches: readonly OutboxBatch[] } | null,
    done: Done,
    onAppend?: () => void,
  ): void {
    const { log } = this.#options;
    const value = outbox && encodeValue({ type: TYPES.outbox, ...outbox });
    const problem = log.append([...records, { key: encodeKey(KEYS.outbox), value }]);
    if (problem !== null) return done(problem);
    onAppend?.();
    if (outbox === null) log.whenCommitted(done);
    else done(null);
  }

  /** Step 2. */
  #deliver(done: Done): void {
    const { services, log } = this.#options;
    const target = this.#options.target();
    if (typeof target === "string") return done(target);
    const pending = this.#pending();
    const unacceptable: OutboxBatch[] = [];
    let problem: string | null = null;
    let left = pending.length;
    for (const batch of pending) {
      const { partition } = batch;
      const onResult = ({ error, message }: { readonly error: number; readonly message: string | null }) => {
        if (!log.isLed) return;
        if (error === errorCodes.NONE || error === errorCodes.DUPLICATE_SEQUENCE_NUMBER) this.#appended.add(batch);
        else if (error === errorCodes.OUT_OF_ORDER_SEQUENCE_NUMBER || error === errorCodes.INVALID_RECORD)
          unacceptable.push(batch);
        else problem = `cannot write to ${target.name}-${partition}: ${message ?? errorInfo(error)?.name ?? error}`;
        if (--left > 0) return;
        if (unacceptable.length > 0) this.#rewrite(unacceptable, done);
        else done(problem);
      };
      // The target may have been created again with fewer partitions.
      if (partition >= target.partitions.length) onResult({ error: errorCodes.INVALID_RECORD, message: null });
      // A copy, because the log of a local target keeps the bytes and changes them.
      else services.appender.append({ topicId: target.topicId, partition, batch: batch.bytes.slice() }, onResult);
    }
  }

  /**
   * Replaces batches that the target has not appended and never will: it has lost this producer's earlier records, or
   * it has become compacted or smaller.
   */
  #rewrite(unacceptable: readonly OutboxBatch[], done: Done): void {
    const { services, state, log } = this.#options;
    this.#producer = null;
    this.#withProducer(done, (target, producer) => {
      if (!log.isLoaded) return done(null);
      const batches = new TargetBatches(target, producer);
      const needsKeys = partitionConfig(services.config, target).compaction !== null;
      const records = unacceptable.flatMap(({ bytes }) => decodeRecords(bytes, 0, { lossless: true }));
      for (const [index, { key, value, headers }] of records.entries()) {
        batches.add({ key: key ?? (needsKeys ? encodeKey(`${producer.producerId}:${index}`) : null), value, headers });
      }
      const others = this.#pending().filter((batch) => !unacceptable.includes(batch));
      const outbox = { dueMs: state.outbox!.dueMs, batches: [...others, ...batches.encode()] };
      const problem = `${target.name} rejected scheduled records; they are sent again under a new producer id`;
      this.#write(
        [],
        outbox,
        (failure) => done(failure ?? problem),
        () => batches.commit(),
      );
    });
  }
}
