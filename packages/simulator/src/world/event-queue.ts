/**
 * Simulated time and its events.
 *
 * Invariants:
 * - Events run in time order, and simultaneous events in the order in which they were scheduled. This order is total,
 *   so identical runs execute identically.
 * - Time never goes back, and never skips an event.
 */

/** Cancels an event. No-op once the event has run. */
export interface EventHandle {
  cancel(): void;
}

/** Heaps below this size are not worth compacting. */
const COMPACT_LENGTH_MIN = 256;

class SimEvent implements EventHandle {
  readonly timeMs: number;
  readonly order: number;
  /** Null once it has run or was canceled. The heap deletes canceled events lazily. */
  callback: (() => void) | null;
  readonly #queue: EventQueue;

  constructor(queue: EventQueue, timeMs: number, order: number, callback: () => void) {
    this.#queue = queue;
    this.timeMs = timeMs;
    this.order = order;
    this.callback = callback;
  }

  cancel(): void {
    if (this.callback === null) return;
    this.callback = null;
    this.#queue.cancelled();
  }
}

/** A binary heap of events, ordered by time with sub-millisecond precision. */
export class EventQueue {
  #heap: SimEvent[] = [];
  #order = 0;
  #nowMs = 0;
  #cancelledCount = 0;
  #executed = 0;

  /** Milliseconds since the start of the run. */
  get nowMs(): number {
    return this.#nowMs;
  }

  /** Number of events that have run. */
  get executed(): number {
    return this.#executed;
  }

  /** Number of pending events, excluding canceled ones. */
  get size(): number {
    return this.#heap.length - this.#cancelledCount;
  }

  /** Schedules a callback. A time in the past is treated as the current time. */
  at(timeMs: number, callback: () => void): EventHandle {
    if (Number.isNaN(timeMs)) throw new RangeError("the time of an event must be a number");
    const event = new SimEvent(this, Math.max(timeMs, this.#nowMs), this.#order++, callback);
    this.#heap.push(event);
    this.#rise(this.#heap.length - 1);
    return event;
  }

  after(delayMs: number, callback: () => void): EventHandle {
    return this.at(this.#nowMs + delayMs, callback);
  }

  /** Runs the next event, or returns false if there is none. Exceptions from the callback propagate. */
  step(): boolean {
    const event = this.#next();
    if (event === undefined) return false;
    this.#run(event);
    return true;
  }

  /**
   * Runs events until the condition holds. The condition is evaluated before the first event and after each one, and
   * must have no side effects. Gives up after `limitMs` of simulated time, or when no events are left.
   *
   * @returns Whether the condition holds.
   */
  runUntil(condition: () => boolean, limitMs: number): boolean {
    const deadlineMs = this.#nowMs + limitMs;
    while (!condition()) {
      const event = this.#next();
      if (event === undefined || event.timeMs > deadlineMs) {
        this.#nowMs = deadlineMs;
        return false;
      }
      this.#run(event);
    }
    return true;
  }

  /** Advances simulated time by `durationMs`. */
  runFor(durationMs: number): void {
    this.runUntil(() => false, durationMs);
  }

  /** @internal */
  cancelled(): void {
    this.#cancelledCount++;
    // Timeouts that are nearly always canceled, such as request timeouts, would otherwise fill the heap.
    if (this.#heap.length >= COMPACT_LENGTH_MIN && this.#cancelledCount * 2 > this.#heap.length) this.#compact();
  }

  #run(event: SimEvent): void {
    const callback = event.callback!;
    this.#pop();
    event.callback = null;
    this.#nowMs = event.timeMs;
    this.#executed++;
    callback();
  }

  /** Returns the first event that is not canceled, without removing it. */
  #next(): SimEvent | undefined {
    for (let first = this.#heap[0]; first !== undefined; first = this.#heap[0]) {
      if (first.callback !== null) return first;
      this.#pop();
      this.#cancelledCount--;
    }
    return undefined;
  }

  #compact(): void {
    this.#heap = this.#heap.filter((event) => event.callback !== null);
    this.#cancelledCount = 0;
    for (let at = (this.#heap.length >> 1) - 1; at >= 0; at--) this.#sink(at);
  }

  #pop(): void {
    const last = this.#heap.pop();
    if (this.#heap.length === 0 || last === undefined) return;
    this.#heap[0] = last;
    this.#sink(0);
  }

  #rise(at: number): void {
    const heap = this.#heap;
    const event = heap[at]!;
    while (at > 0) {
      const parent = (at - 1) >> 1;
      if (isBefore(heap[parent]!, event)) break;
      heap[at] = heap[parent]!;
      at = parent;
    }
    heap[at] = event;
  }

  #sink(at: number): void {
    const heap = this.#heap;
    const event = heap[at]!;
    for (let child = 2 * at + 1; child < heap.length; child = 2 * at + 1) {
      if (child + 1 < heap.length && isBefore(heap[child + 1]!, heap[child]!)) child++;
      if (isBefore(event, heap[child]!)) break;
      heap[at] = heap[child]!;
      at = child;
    }
    heap[at] = event;
  }
}

function isBefore(one: SimEvent, other: SimEvent): boolean {
  return one.timeMs < other.timeMs || (one.timeMs === other.timeMs && one.order < other.order);
}
