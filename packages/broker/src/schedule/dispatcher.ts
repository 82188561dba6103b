/**
 * Moves the records that are due from a schedule topic to its target, each exactly once (ADR 52).
 *
 * 1. One batch in the schedule topic removes the due records and stores the outbox: the complete batches for the
 *    target, with a producer id and sequence numbers. A cancellation is therefore either before it, or too late.
 * 2. Once that batch is committed, the outbox is appended to the target. A deposed leader cannot commit it.
 * 3. The next batch replaces or deletes the outbox, and carries over the batches that the target has not confirmed.
 *    Their partitions are busy: they get no further batch, so the target still remembers the sequence numbers.
 *
 * A new leader that finds an outbox repeats step 2, and the target recognizes the sequence numbers.
 */
import { decodeRecords, errorCodes } from "@chronik/kafka-protocol";
import type { TopicImage } from "../metadata/index.ts";
import { partitionConfig } from "../partitions/index.ts";
import { DueRound } from "./due-round.ts";
import type { Blocker } from "./held-jobs.ts";
import { type Delivery, OutboxSender, type OutboxSenderOptions } from "./outbox-sender.ts";
import type { Done, DueRecord } from "./schedule-log.ts";
import { nowMsOf } from "./services.ts";
import { encodeKey, encodeValue, KEYS, type StoredRecord, TYPES } from "./stored-records.ts";
import { TargetBatches, type TargetProducer } from "./target-batches.ts";

const ROUND_RECORDS_MAX = 500;
/** Interval between checks whether held jobs can be delivered. */
const HELD_CHECK_MS = 250;
/** A job in a corrupt batch is tried again after this time. Status reports the corruption. */
const REPAIR_WAIT_MS = 5000;

export interface DispatcherOptions extends OutboxSenderOptions {
  readonly topic: string;
  /** Returns the target topic, or why it cannot receive records. */
  readonly target: () => TopicImage | string;
}

/** The next outbox: the pending batches that it keeps, and the new ones with their earliest due time. */
interface NextOutbox {
  readonly kept: readonly Delivery[];
  readonly added?: { readonly batches: TargetBatches; readonly dueMs: number; readonly takenCount: number };
}

export class Dispatcher {
  deliveredCount = 0;
  /** The target has committed every job that the schedule topic has removed before this offset. */
  deliveredOffset = 0;
  readonly #options: DispatcherOptions;
  readonly #sender: OutboxSender;
  #producer: TargetProducer | null = null;

  constructor(options: DispatcherOptions) {
    this.#options = options;
    this.#sender = new OutboxSender(options);
  }

  /** The batches whose records have left the index, but are not known to be committed in the target. */
  get pending(): readonly Delivery[] {
    return this.#sender.pending;
  }

  /** The earliest due time of a record that is not delivered; Infinity if there is none. */
  get earliestMs(): number {
    const { index, held } = this.#options.state;
    return earliestOf([...this.pending, ...held.groups], index.earliestMs);
  }

  /** Like {@link earliestMs}, but without the records that are known to be blocked. */
  get earliestUnblockedMs(): number {
    const { index, held } = this.#options.state;
    const sending = this.pending.filter(({ failure }) => failure === null);
    if (this.#isSaturated()) return earliestOf(sending);
    return earliestOf([...sending, ...held.groups.filter(({ blocker }) => !blocker.isActive())], index.earliestMs);
  }

  /** The time until the next step, after {@link step} has returned false. Infinity if only a result can cause one. */
  get idleMs(): number {
    const { services, state } = this.#options;
    if (this.#isSaturated()) return this.#sender.waitMs;
    const heldMs = state.held.groups.length > 0 ? HELD_CHECK_MS : Number.POSITIVE_INFINITY;
    return Math.min(this.#sender.waitMs, heldMs, state.index.earliestMs - nowMsOf(services));
  }

  /** Starts the next step and returns true, or returns false if there is nothing to do. The log must be loaded. */
  step(done: Done): boolean {
    const { state, log } = this.#options;
    const { pending } = this;
    if (pending.length === 0) this.deliveredOffset = state.endOffset;
    if (pending.some((delivery) => delivery.state === "rejected")) this.#rewrite(done);
    else if (this.#sender.waitMs <= 0) {
      log.whenCommitted((problem) => (problem === null ? this.#deliver(done) : done(problem)));
    } else if (!this.#isSaturated() && this.#takeDue(done)) return true;
    else if (pending.length < (state.outbox?.batches.length ?? 0)) this.#write([], { kept: pending }, done);
    else return false;
    return true;
  }

  #takeDue(done: Done): boolean {
    const { services, state, log } = this.#options;
    const entries = state.held.released(nowMsOf(services), ROUND_RECORDS_MAX);
    entries.push(...state.index.due(nowMsOf(services), ROUND_RECORDS_MAX - entries.length));
    if (entries.length === 0) return false;
    // A clock that is far ahead would deliver every job at once.
    if (!services.time.isAgreed) done("no majority of the nodes agrees on the time; synchronize their clocks");
    else {
      this.#withProducer(done, (target, producer) =>
        log.readEntries(
          entries,
          (entry) => state.postpone(entry, Math.ceil(nowMsOf(services)) + REPAIR_WAIT_MS),
          (read) => (typeof read === "string" ? done(read) : this.#take(read, target, producer, done)),
        ),
      );
    }
    return true;
  }

  #busyPartitions(pending: readonly Delivery[] = this.pending): Set<number> {
    return new Set(pending.map(({ batch }) => batch.partition));
  }

  /** Whether every partition is busy, so that a round could only hold its jobs. */
  #isSaturated(): boolean {
    const target = this.#options.target();
    return typeof target !== "string" && this.#busyPartitions().size >= target.partitions.length;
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
    if (!log.isLoaded) return done(null);
    const current = read.filter(({ entry }) => state.isCurrent(entry));
    if (current.length < read.length) {
      SIMULATION: globalThis.chronikSometimes?.("a scheduled job changes while it is read");
    }
    for (const { entry } of current.filter(({ record }) => record === null)) {
      const fields = { topic, offset: entry.offset };
      services.ports.logger.warn("skipping a scheduled job whose record is no longer in the log", fields);
      state.forget(entry);
    }
    const kept = this.pending;
    const busy = this.#busyPartitions(kept);
    const batches = new TargetBatches(target, producer, busy);
    const round = new DueRound({
      services,
      state,
      batches,
      target: target.name,
      needsKeys: partitionConfig(services.config, target).compaction !== null,
      partitionBlocker: (partition) => (busy.has(partition) ? this.#blockerOf(target, partition) : null),
    });
    round.take(current.filter(({ record }) => record !== null));
    if (round.records.length === 0) return done(null);
    if (kept.length > 0) {
      SIMULATION: globalThis.chronikSometimes?.("an outbox carries a batch over");
    }
    this.#write(
      round.records,
      { kept, added: { batches, dueMs: round.dueMs, takenCount: round.deliveredCount } },
      done,
    );
  }

  #blockerOf({ name }: TopicImage, partition: number): Blocker {
    const reason = `${name}-${partition} has not accepted earlier jobs yet`;
    return { id: reason, reason, isActive: () => this.pending.some(({ batch }) => batch.partition === partition) };
  }

  /** Appends the records together with the next outbox. Unless that is to be sent, waits for the commit. */
  #write(records: readonly StoredRecord[], { kept, added }: NextOutbox, done: Done): void {
    const { log } = this.#options;
    const batches = [...kept.map(({ batch }) => batch), ...(added?.batches.encode() ?? [])];
    const dueMs = earliestOf(kept, added?.dueMs);
    const value = batches.length === 0 ? null : encodeValue({ type: TYPES.outbox, dueMs, batches });
    const problem = log.append([...records, { key: encodeKey(KEYS.outbox), value }]);
    if (problem !== null) return done(problem);
    this.#sender.adopt(added?.dueMs);
    added?.batches.commit();
    this.deliveredCount += added?.takenCount ?? 0;
    if (batches.length === kept.length) log.whenCommitted(done);
    else done(null);
  }

  /** Step 2. */
  #deliver(done: Done): void {
    const target = this.#options.target();
    if (typeof target === "string") done(target);
    else this.#sender.send(target, () => done(null));
  }

  /**
   * Replaces batches that the target has not appended and never will: it has lost this producer's earlier records, or
   * it has become compacted or smaller.
   */
  #rewrite(done: Done): void {
    const { services, log } = this.#options;
    this.#producer = null;
    this.#withProducer(done, (target, producer) => {
      if (!log.isLoaded) return done(null);
      const rejected = this.pending.filter(({ state }) => state === "rejected");
      const kept = this.pending.filter(({ state }) => state !== "rejected");
      const batches = new TargetBatches(target, producer, this.#busyPartitions(kept));
      const needsKeys = partitionConfig(services.config, target).compaction !== null;
      const records = rejected.flatMap(({ batch }) => decodeRecords(batch.bytes, 0, { lossless: true }));
      for (const [index, { key, value, headers }] of records.entries()) {
        batches.add({ key: key ?? (needsKeys ? encodeKey(`${producer.producerId}:${index}`) : null), value, headers });
      }
      const problem = `${target.name} rejected scheduled records; they are sent again under a new producer id`;
      const added = { batches, dueMs: earliestOf(rejected), takenCount: 0 };
      this.#write([], { kept, added }, (failure) => done(failure ?? problem));
    });
  }
}

function earliestOf(items: readonly { readonly dueMs: number }[], otherMs = Number.POSITIVE_INFINITY): number {
  return items.reduce((least, { dueMs }) => Math.min(least, dueMs), otherMs);
}
