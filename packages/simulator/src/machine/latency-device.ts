import type { DiskDevice, SeededRandom } from "@chronik/wal/testing";
import type { EventQueue } from "../world/event-queue.ts";

/** The duration of a disk sync. */
export interface DiskLatency {
  readonly syncMs: number;
  /** Maximum random addition to `syncMs`. */
  readonly syncJitterMs: number;
}

/**
 * Decides when a simulated disk completes its syncs. Concurrent syncs may complete in any order. The device can be
 * slowed down or stalled.
 */
export class LatencyDevice implements DiskDevice {
  /** Extra latency for each new sync. Default 0. */
  extraMs = 0;
  readonly #queue: EventQueue;
  readonly #random: SeededRandom;
  readonly #latency: DiskLatency;
  readonly #run: (callback: () => void) => void;
  #stalled: (() => void)[] | null = null;

  /** `run` executes a completion callback in the process that requested the sync. */
  constructor(init: {
    readonly queue: EventQueue;
    readonly random: SeededRandom;
    readonly latency: DiskLatency;
    readonly run: (callback: () => void) => void;
  }) {
    this.#queue = init.queue;
    this.#random = init.random;
    this.#latency = init.latency;
    this.#run = init.run;
  }

  complete(callback: () => void): void {
    const { syncMs, syncJitterMs } = this.#latency;
    const jitterMs = (this.#random.below(1024) / 1024) * syncJitterMs;
    this.#queue.after(syncMs + jitterMs + this.extraMs, () => this.#deliver(callback));
  }

  /** Blocks all syncs until {@link unstall}. */
  stall(): void {
    this.#stalled ??= [];
  }

  /** Completes the blocked syncs. */
  unstall(): void {
    const waiting = this.#stalled ?? [];
    this.#stalled = null;
    for (const callback of waiting) this.#deliver(callback);
  }

  #deliver(callback: () => void): void {
    if (this.#stalled === null) this.#run(callback);
    else this.#stalled.push(callback);
  }
}
