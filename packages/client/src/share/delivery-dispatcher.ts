import { nodeClock } from "@chronik/common";
import type { RecordLock } from "./record-lock.ts";

/** After this time in one turn of the event loop, the remaining deliveries wait for the next turn. */
const SLICE_MS = 10;
/**
 * After a slice that has blocked for this long, the next one waits for a share of that time. A write can take many
 * turns of the event loop, for example to connect first, and would time out if each turn ran a blocking handler.
 */
const BLOCKING_MS = 100;
const REST_SHARE = 1 / 20;
const REST_MS_MAX = 250;

/**
 * Decides when acquired records are passed to the application.
 *
 * Each delivery starts in a callback of its own, and I/O runs between slices, so that handlers that block the event
 * loop do not add up to a delay that outlasts their locks. Suspects, which may crash the process, run one at a time.
 *
 * If a suspect crashes the process, the suspects that wait behind it lose a delivery too. That can be their last one
 * only if they have different leaders, or on Apache Kafka with two attempts.
 */
export class DeliveryDispatcher {
  readonly #start: (lock: RecordLock, nowMs: number) => void;
  readonly #ready: RecordLock[] = [];
  /** The first one is ready or has started. */
  readonly #suspects: RecordLock[] = [];
  #scheduledCount = 0;
  #sliceEndMs: number | null = null;
  #isResting = false;

  constructor(start: (lock: RecordLock, nowMs: number) => void) {
    this.#start = start;
  }

  get hasSuspects(): boolean {
    return this.#suspects.length > 0;
  }

  /** Number of suspects that cannot start until another one has finished. */
  get blockedCount(): number {
    return Math.max(0, this.#suspects.length - 1);
  }

  add(lock: RecordLock, isSuspect: boolean): void {
    if (!isSuspect || this.#suspects.push(lock) === 1) this.#enqueue(lock);
  }

  /** Called when the acknowledgement of a delivery has an outcome, so that a crash no longer affects it. */
  finish(lock: RecordLock): void {
    if (this.#suspects[0] !== lock) return;
    this.#suspects.shift();
    if (this.hasSuspects) this.#enqueue(this.#suspects[0]!);
  }

  #enqueue(lock: RecordLock): void {
    this.#ready.push(lock);
    if (this.#isResting) return;
    this.#scheduledCount++;
    setImmediate(this.#startNext);
  }

  readonly #startNext = (): void => {
    const nowMs = nodeClock.monotonicMs();
    this.#sliceEndMs ??= nowMs + SLICE_MS;
    if (nowMs < this.#sliceEndMs) this.#start(this.#ready.shift()!, nowMs);
    if (--this.#scheduledCount > 0) return;
    const sliceMs = nowMs - this.#sliceEndMs + SLICE_MS;
    this.#sliceEndMs = null;
    this.#isResting = sliceMs >= BLOCKING_MS && this.#ready.length > 0;
    if (this.#isResting) setTimeout(this.#scheduleSlice, Math.min(sliceMs * REST_SHARE, REST_MS_MAX));
    else this.#scheduleSlice();
  };

  readonly #scheduleSlice = (): void => {
    this.#isResting = false;
    for (; this.#scheduledCount < this.#ready.length; this.#scheduledCount++) setImmediate(this.#startNext);
  };
}
