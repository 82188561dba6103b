import type { TimerHandle, Wal } from "@chronik/wal";
import type { Scan, ScanStep } from "@chronik/wal/internal";
import type { Clock, Timers } from "../../ports.ts";

/** Minimum rate, in steps per second, of the scans that a repair waits for: 32 MiB/s with the default step. */
export const REPAIR_STEPS_PER_SECOND = 256;
/** Delay before a scan that has ended without a verdict is repeated. */
export const SCAN_RETRY_MS = 1000;
/** A pause lasts at least this many times as long as the read before it, so a slow or busy disk slows the scan. */
const PAUSE_PER_READ_MIN = 4;
/** A small read costs a seek, so it counts as at least this fraction of a full step. */
const STEP_SHARE_MIN = 1 / 8;
/** Delay before checking again whether the journal is still overloaded. */
const OVERLOAD_PAUSE_MS = 1000;

export interface ScanRunnerOptions {
  readonly wal: Pick<Wal, "overloaded" | "flushed">;
  readonly clock: Clock;
  readonly timers: Timers;
  readonly stepBytes: number;
  /** Returns the current limit on the read rate, which must be positive while a scan runs. */
  readonly bytesPerSecond: () => number;
  readonly onRead: (sizeBytes: number) => void;
}

/** Runs one scan at a time, at a limited rate. Each read waits for the journal's pending writes (ADR 45). */
export class ScanRunner {
  readonly #options: ScanRunnerOptions;
  #running: Scan<unknown> | null = null;
  #timer: TimerHandle | null = null;

  constructor(options: ScanRunnerOptions) {
    this.#options = options;
  }

  get isRunning(): boolean {
    return this.#running !== null;
  }

  /** Starts a scan after `delayMs`, and abandons any other. `done` gets its result or the error that it threw. */
  run<Result>(scan: Scan<Result>, delayMs: number, done: (outcome: Result | Error) => void): void {
    this.stop();
    this.#running = scan;
    const advance = (pause: (step: ScanStep) => void): void => {
      let next: IteratorResult<ScanStep, Result | Error>;
      try {
        next = scan.next();
      } catch (error) {
        next = { done: true, value: error as Error };
      }
      if (!next.done) return pause(next.value);
      this.#running = null;
      done(next.value);
    };
    const perform = (step: ScanStep): void => {
      this.#perform(scan, step, (pauseMs) => advance((next) => this.#after(pauseMs, () => perform(next))));
    };
    this.#after(delayMs, () => advance(perform));
  }

  /** Abandons the scan. Its `done` is never called. */
  stop(): void {
    this.#running = null;
    this.#timer?.cancel();
  }

  /** Calls `done` with the pause that must follow the step, unless the scan was abandoned. */
  #perform(scan: Scan<unknown>, step: ScanStep, done: (pauseMs: number) => void): void {
    const { wal, clock, stepBytes, bytesPerSecond, onRead } = this.#options;
    if (wal.overloaded) return this.#after(OVERLOAD_PAUSE_MS, () => this.#perform(scan, step, done));
    const dueMs = clock.monotonicMs();
    wal.flushed((error) => {
      // The node stops if its journal has failed.
      if (error !== null || this.#running !== scan) return;
      const beganMs = clock.monotonicMs();
      step.run(() => {
        if (this.#running !== scan) return;
        onRead(step.sizeBytes);
        const nowMs = clock.monotonicMs();
        const budgetMs = (1000 * Math.max(step.sizeBytes, stepBytes * STEP_SHARE_MIN)) / bytesPerSecond();
        done(Math.max(dueMs + budgetMs - nowMs, PAUSE_PER_READ_MIN * (nowMs - beganMs)));
      });
    });
  }

  #after(delayMs: number, work: () => void): void {
    this.#timer = this.#options.timers.set(delayMs, work);
  }
}
