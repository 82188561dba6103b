import { nodeClock } from "@chronik/common";
import type { RecordLock } from "./record-lock.ts";

/** After this time in one turn of the event loop, the remaining deliveries wait for the next turn. */
const SLICE_MS = 10;

/**
 * Decides when acquired records are passed to the application.
 *
 * Each delivery starts in a callback of its own, and I/O runs between slices, so that handlers that block the event
 * loop do not add up to a delay that outlasts their locks. Suspects, which may crash the process, run one at a time.
 */
export class DeliveryDispatcher {
  readonly #start: (lock: RecordLock, nowMs: number) => void;
  readonly #ready: RecordLock[] = [];
  /** The first one is ready or has started. */
  readonly #suspects: RecordLock[] = [];
  #scheduledCount = 0;
  #sliceEndMs: number | null = null;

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
    this.#scheduledCount++;
    setImmediate(this.#startNext);
  }

  readonly #startNext = (): void => {
    const nowMs = nodeClock.monotonicMs();
    this.#sliceEndMs ??= nowMs + SLICE_MS;
    if (nowMs < this.#sliceEndMs) this.#start(this.#ready.shift()!, nowMs);
    if (--this.#scheduledCount > 0) return;
    this.#sliceEndMs = null;
    for (; this.#scheduledCount < this.#ready.length; this.#scheduledCount++) setImmediate(this.#startNext);
  };
}
