import type { Entry, HardState, Snapshot } from "./entry.ts";
import { invariant } from "./error.ts";
import { LogMirror } from "./log-mirror.ts";
import type { LogWrite, RaftLog } from "./ports.ts";

interface Waiting {
  readonly write: LogWrite;
  readonly done: (error: Error | null) => void;
}

/**
 * An in-memory {@link RaftLog} for tests and examples. A write is readable immediately, but a {@link crash} loses it
 * unless it was completed, either manually with {@link complete} or through `schedule`.
 */
export class MemoryLog implements RaftLog {
  readonly #visible = new LogMirror();
  readonly #durable = new LogMirror();
  readonly #schedule: ((task: () => void) => void) | undefined;
  #waiting: Waiting[] = [];
  #failure: Error | undefined;

  /**
   * `schedule` (for example `queueMicrotask`) receives a task that completes each write. It must not run the task
   * synchronously.
   */
  constructor(options: { schedule?: (task: () => void) => void } = {}) {
    this.#schedule = options.schedule;
  }

  /** As {@link LogReader.hardState}. */
  hardState(): HardState {
    return this.#visible.hardState();
  }

  snapshot(): Snapshot | undefined {
    return this.#visible.snapshot();
  }

  firstIndex(): number {
    return this.#visible.firstIndex();
  }

  lastIndex(): number {
    return this.#visible.lastIndex();
  }

  term(index: number): number | undefined {
    return this.#visible.term(index);
  }

  entries(range: { from: number; to: number; bytesMax: number }): readonly Entry[] {
    return this.#visible.entries(range);
  }

  append(write: LogWrite, done: (error: Error | null) => void): void {
    this.#visible.write(write);
    this.#waiting.push({ write, done });
    this.#schedule?.(() => this.complete(1));
  }

  /** Writes that are not durable yet. */
  get waitingCount(): number {
    return this.#waiting.length;
  }

  /** The state that would survive a crash. */
  get durable(): LogMirror {
    return this.#durable;
  }

  /**
   * Makes the oldest `count` writes durable (all by default) and calls their callbacks. After {@link fail}, the
   * callbacks receive the error.
   */
  complete(count: number = this.#waiting.length): void {
    for (const { write, done } of this.#waiting.splice(0, count)) {
      if (this.#failure === undefined) this.#durable.write(write);
      done(this.#failure ?? null);
    }
  }

  /** From now on every write fails. */
  fail(error: Error): void {
    this.#failure = error;
  }

  /**
   * Simulates a power failure in which the oldest `survivors` pending writes reached the disk unacknowledged. Returns
   * the recovered log. This instance never completes those writes.
   */
  crash(survivors = 0): MemoryLog {
    invariant(survivors <= this.#waiting.length, "survivors do not exceed the pending writes");
    for (const { write } of this.#waiting.slice(0, survivors)) this.#durable.write(write);
    this.#waiting = [];
    const next = new MemoryLog(this.#schedule === undefined ? {} : { schedule: this.#schedule });
    const found = this.#durable.toWrite();
    next.#visible.write(found);
    next.#durable.write(found);
    return next;
  }
}
