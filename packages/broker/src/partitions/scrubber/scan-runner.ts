import type { Wal } from "@chronik/wal";
import { type Pacer, Scope, sleep, type Task, wait } from "@chronik/wal/internal";
import type { Clock, Timers } from "../../ports.ts";

/** Minimum rate, in steps per second, of the scans that a repair waits for: 32 MiB/s with the default step. */
export const REPAIR_STEPS_PER_SECOND = 256;
/** Delay before a scan that has ended without a verdict is repeated. */
export const SCAN_RETRY_MS = 1000;
/** A pause lasts at least this many times as long as the read before it, so a slow or busy disk slows the scan. */
const PAUSE_PER_READ_MIN = 4;
/** A small read costs a seek and most of the CPU time of a full step, so it counts as at least this fraction of one. */
const STEP_SHARE_MIN = 1 / 2;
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
  #scope: Scope | null = null;

  constructor(options: ScanRunnerOptions) {
    this.#options = options;
  }

  get isRunning(): boolean {
    return this.#scope !== null;
  }

  /** Starts a scan after `delayMs`, and cancels any other. `done` gets its result or the error that it threw. */
  run<Result>(scan: Task<Result>, delayMs: number, done: (outcome: Result | Error) => void): void {
    this.stop();
    const scope = new Scope(this.#options.timers, { pacer: scanPacer(this.#options) });
    this.#scope = scope;
    scope.runCatching(delayed(delayMs, scan), (outcome) => {
      this.#scope = null;
      done(outcome);
    });
  }

  /** Cancels the scan. Its `done` is never called. */
  stop(): void {
    this.#scope?.close();
    this.#scope = null;
  }
}

function* delayed<Result>(delayMs: number, scan: Task<Result>): Task<Result> {
  yield* sleep(delayMs);
  return yield* scan;
}

/** Paces the reads of one scan. The pause for a read is taken before the next one, so it never delays the verdict. */
function scanPacer({ wal, clock, stepBytes, bytesPerSecond, onRead }: ScanRunnerOptions): Pacer {
  let pauseMs: number | null = null;
  return function* <Value>(sizeBytes: number, read: Task<Value>): Task<Value> {
    if (pauseMs !== null) yield* sleep(pauseMs);
    while (wal.overloaded) yield* sleep(OVERLOAD_PAUSE_MS);
    const dueMs = clock.monotonicMs();
    yield* wait((done) =>
      wal.flushed((error) => {
        // The node stops if its journal has failed.
        if (error === null) done();
      }),
    );
    const beganMs = clock.monotonicMs();
    const result = yield* read;
    onRead(sizeBytes);
    const nowMs = clock.monotonicMs();
    const budgetMs = (1000 * Math.max(sizeBytes, stepBytes * STEP_SHARE_MIN)) / bytesPerSecond();
    pauseMs = Math.max(dueMs + budgetMs - nowMs, PAUSE_PER_READ_MIN * (nowMs - beganMs));
    return result;
  };
}
