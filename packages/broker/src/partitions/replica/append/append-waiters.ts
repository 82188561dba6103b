import { errorCodes } from "@chronik/kafka-protocol";
import { assert } from "@chronik/wal/internal";

/** What an append waits for (`leader`: the local disk; `all`: the high watermark), and until when. */
export interface AppendWait {
  readonly acks: "leader" | "all";
  readonly deadlineMs: number;
}

/** A producer (or coordinator) that waits for its batch to be committed. */
export interface AppendWaiter {
  /** The offset after the batch's last record. The waiter completes when the high watermark reaches it. */
  readonly requiredOffset: number;
  /** Monotonic time; `Infinity` to wait as long as this node leads. */
  readonly deadlineMs: number;
  /** Called once, with 0 or a Kafka error code if the append may not be committed. */
  readonly done: (error: number) => void;
}

/**
 * The pending acks=all appends of one partition, in append and thus offset order.
 *
 * Invariant: `requiredOffset` never decreases along the list, except for duplicate batches, so the committed waiters
 * are at the front. Callbacks run after the list is updated, so they may append.
 */
export class AppendWaiters {
  #waiting: AppendWaiter[] = [];

  readonly #safeEndOffset: () => number;

  /** @param safeEndOffset Returns the offset below which records may be acknowledged, as a second opinion. */
  constructor(safeEndOffset: () => number = () => Number.POSITIVE_INFINITY) {
    this.#safeEndOffset = safeEndOffset;
  }

  get count(): number {
    return this.#waiting.length;
  }

  add(waiter: AppendWaiter): void {
    this.#waiting.push(waiter);
  }

  /** Completes all waiters that the high watermark covers. */
  committed(highWatermark: number): void {
    let count = 0;
    while (count < this.#waiting.length && this.#waiting[count]!.requiredOffset <= highWatermark) count++;
    if (count === 0) return;
    const safeEndOffset = this.#safeEndOffset();
    for (let at = 0; at < count; at++) {
      assert(this.#waiting[at]!.requiredOffset <= safeEndOffset, "no record is acknowledged before it is durable");
    }
    for (const waiter of this.#waiting.splice(0, count)) waiter.done(errorCodes.NONE);
  }

  /** Fails the waiters whose deadline has passed. */
  expire(nowMs: number, error: number): void {
    this.#failWhere((waiter) => waiter.deadlineMs <= nowMs, error);
  }

  /** Fails all waiters that have a deadline, because the commit may take indefinitely long. */
  failBounded(error: number): void {
    this.#failWhere((waiter) => waiter.deadlineMs !== Number.POSITIVE_INFINITY, error);
  }

  /** Fails all waiters, because this node no longer leads or its log has failed. */
  failAll(error: number): void {
    assert(error !== errorCodes.NONE, "an uncommitted append ends with an error");
    const all = this.#waiting;
    this.#waiting = [];
    for (const waiter of all) waiter.done(error);
  }

  #failWhere(fails: (waiter: AppendWaiter) => boolean, error: number): void {
    if (this.#waiting.length === 0) return;
    const failing = this.#waiting.filter(fails);
    if (failing.length === 0) return;
    SIMULATION: globalThis.chronikSometimes?.("a produce request times out");
    this.#waiting = this.#waiting.filter((waiter) => !fails(waiter));
    for (const waiter of failing) waiter.done(error);
  }
}
