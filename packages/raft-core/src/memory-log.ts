import { isCount, requireArgument } from "./arguments.ts";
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
    const { schedule } = options;
    requireArgument(schedule == null || typeof schedule === "function", "schedule must be a function", schedule);
    this.#schedule = schedule;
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
    requireArgument(typeof done === "function", "append takes a callback", done);
    this.#visible.write(write);
    // The caller may reuse its objects before the write completes.
    const hardState = this.#visible.hardState();
    const compaction = write.compaction && { compaction: { ...write.compaction } };
    this.#waiting.push({ write: { hardState, entries: [...write.entries], ...compaction }, done });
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
    requireArgument(isCount(count) || count === Number.POSITIVE_INFINITY, "complete takes a number of writes", count);
    // One at a time, so that a callback that throws or completes further writes neither loses nor reorders any.
    for (let left = Math.min(count, this.#waiting.length); left > 0 && this.#waiting.length > 0; left--) {
      const { write, done } = this.#waiting.shift()!;
      if (this.#failure === undefined) this.#durable.write(write);
      done(this.#failure ?? null);
    }
  }

  /** From now on every write fails. */
  fail(error: Error): void {
    this.#failure = error ?? new Error("the log has failed");
  }

  /**
   * Simulates a power failure in which the oldest `survivors` pending writes reached the disk unacknowledged. Returns
   * the recovered log. This instance never completes those writes.
   */
  crash(survivors = 0): MemoryLog {
    requireArgument(isCount(survivors), "crash takes a number of writes", survivors);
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
