import { errorCodes } from "@chronik/kafka-protocol";
import { DELIVERY_STATES, type ShareState, type StateBatch } from "../ports.ts";
import type { PartitionContext } from "./context.ts";
import type { InFlightRecords } from "./in-flight-records.ts";
import { countComplete, type RecordRange } from "./record-ranges.ts";
import { isFenced, RetryPause } from "./retry.ts";

type Done = (error: number) => void;

/**
 * Stores the changes of a share partition. One write is in flight at a time, and the next one has all changes that were
 * made in the meantime.
 *
 * Changes are never rolled back, because a write that failed may have taken effect. Its waiters get the error, and its
 * changes are written again.
 */
export class StateWriter {
  readonly #context: PartitionContext;
  readonly #records: InFlightRecords;
  readonly #stateEpoch: number;
  readonly #pause: RetryPause;
  /** The waiters of the write in flight; null if there is none. */
  #writing: Done[] | null = null;
  /** The waiters of the next write. */
  #waiting: Done[] = [];

  constructor(context: PartitionContext, records: InFlightRecords, stateEpoch: number) {
    this.#context = context;
    this.#records = records;
    this.#stateEpoch = stateEpoch;
    this.#pause = new RetryPause(context);
  }

  get isWriting(): boolean {
    return this.#writing !== null;
  }

  /** Calls back, possibly synchronously, when all changes so far are committed or a write of them has failed. */
  whenCommitted(done: Done): void {
    if (this.#records.isDirty) this.#waiting.push(done);
    else if (this.#writing !== null) this.#writing.push(done);
    else done(errorCodes.NONE);
  }

  /** Starts a write if there are changes. */
  flush(): void {
    if (this.#writing !== null || !this.#records.isDirty) return;
    if (this.#pause.isActive && this.#waiting.length === 0) return;
    this.#writing = this.#waiting;
    this.#waiting = [];
    const { ports, key } = this.#context;
    ports.store.write(key, this.#takeChanges(), (error) => this.#onWritten(error));
  }

  /** Makes the next write contain the whole state. */
  invalidate(): void {
    this.#records.isDirty = true;
    this.#records.ranges.updateAll((range) => {
      const { deliveryState, deliveryCount } = storedForm(range);
      if (deliveryState !== DELIVERY_STATES.available || deliveryCount > 0) range.storage = "dirty";
    });
  }

  /** Fails the waiters whose changes will not be written. A write in flight still reports its own result. */
  abandon(error: number): void {
    for (const done of this.#waiting.splice(0)) done(error);
  }

  #takeChanges(): ShareState {
    const { ranges } = this.#records;
    const batches: StateBatch[] = [];
    this.#records.isDirty = false;
    ranges.updateAll((range) => {
      if (range.storage !== "dirty") return;
      range.storage = "writing";
      batches.push(storedForm(range));
    });
    const { leaderEpoch, partition } = this.#context;
    const gaps = partition.image.restoreGaps;
    return {
      stateEpoch: this.#stateEpoch,
      leaderEpoch,
      startOffset: ranges.startOffset,
      deliveryCompleteCount: gaps === undefined ? ranges.completeCount : countComplete(ranges.all, gaps),
      batches,
    };
  }

  #onWritten(error: number): void {
    const waiters = this.#writing!;
    this.#writing = null;
    const isCommitted = error === errorCodes.NONE;
    this.#records.ranges.updateAll((range) => {
      if (range.storage === "writing") range.storage = isCommitted ? "stored" : "dirty";
    });
    if (!isCommitted) this.#onFailed(error);
    this.#context.changed();
    // If the topic was deleted meanwhile, its final restore point may lack this write, and a restore would deliver
    // records again whose completion was confirmed.
    const isDeleted = this.#context.partition.config.isDeleted === true;
    for (const done of waiters) done(isCommitted && isDeleted ? errorCodes.UNKNOWN_TOPIC_ID : error);
  }

  #onFailed(error: number): void {
    this.#records.isDirty = true;
    if (isFenced(error)) this.#context.close(error);
    else this.#pause.start();
  }
}

/** Locks are not stored, so records that have been acquired again are stored as they were when released. */
function storedForm({ firstOffset, lastOffset, deliveryState, deliveryCount }: RecordRange): StateBatch {
  return deliveryState === DELIVERY_STATES.acquired
    ? { firstOffset, lastOffset, deliveryState: DELIVERY_STATES.available, deliveryCount: deliveryCount - 1 }
    : { firstOffset, lastOffset, deliveryState, deliveryCount };
}
