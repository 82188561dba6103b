import { type IntervalHistogram, monitorEventLoopDelay } from "node:perf_hooks";
import type { Defer, Disk, DiskFile, Timers } from "@chronik/wal";
import { nodeDisk } from "@chronik/wal/node";

/** Resolution of the timer that measures event loop delay. */
const RESOLUTION_MS = 1;

/**
 * WAL ports, backed by the real disk and event loop, that measure how long the WAL blocks the loop. All WAL work starts
 * in one of these callbacks or in a call that the owner wraps in {@link turn}.
 *
 * The measurement includes time during which the process is descheduled. On a busy machine, compare the longest turn
 * with the event loop delay of the bare loop.
 */
export class TurnClock {
  readonly disk: Disk;
  readonly defer: Defer = (callback) => void setImmediate(() => this.turn(callback));
  readonly timers: Timers = {
    set: (delayMs, callback) => {
      const timer = setTimeout(() => this.turn(callback), delayMs);
      this.#timers.add(timer);
      return { cancel: () => clearTimeout(timer) };
    },
  };
  readonly #timers = new Set<NodeJS.Timeout>();
  #longestMs = 0;
  #nested = false;
  #killed = false;

  constructor() {
    const timed =
      (done: (error: Error | null) => void): typeof done =>
      (error) =>
        this.turn(() => done(error));
    this.disk = {
      ...nodeDisk,
      open: (path, mode) => withTimedSyncs(nodeDisk.open(path, mode), timed),
      syncFolder: (path, done) => nodeDisk.syncFolder(path, timed(done)),
    };
  }

  turn(work: () => void): void {
    if (this.#killed) return;
    if (this.#nested) return work();
    this.#nested = true;
    const startMs = performance.now();
    try {
      work();
    } finally {
      this.#nested = false;
      this.#longestMs = Math.max(this.#longestMs, performance.now() - startMs);
    }
  }

  /** Stops all WAL callbacks, as if the process had been killed. */
  kill(): void {
    this.#killed = true;
    for (const timer of this.#timers) clearTimeout(timer);
  }

  /** The longest turn since the last call, in milliseconds. */
  takeLongestMs(): number {
    const longestMs = this.#longestMs;
    this.#longestMs = 0;
    return longestMs;
  }
}

function withTimedSyncs(
  file: DiskFile,
  timed: (done: (error: Error | null) => void) => (error: Error | null) => void,
): DiskFile {
  const datasync = file.datasync.bind(file);
  file.datasync = (done) => datasync(timed(done));
  return file;
}

/** Runs `work` and returns its result with the maximum event loop delay, in milliseconds. */
export async function withLoopDelay<Result>(work: () => Promise<Result>): Promise<[Result, loopDelayMs: number]> {
  const histogram: IntervalHistogram = monitorEventLoopDelay({ resolution: RESOLUTION_MS });
  histogram.enable();
  const result = await work();
  histogram.disable();
  return [result, Math.max(0, histogram.max / 1e6 - RESOLUTION_MS)];
}
