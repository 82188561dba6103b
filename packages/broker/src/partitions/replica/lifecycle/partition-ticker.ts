import type { TimerHandle } from "@chronik/wal";
import type { BrokerPorts } from "../../../ports.ts";
import type { Partition } from "../partition.ts";

const TICK_MS = 200;
const IDLE_TICK_MS_MAX = 1000;
/** A follower's lag counts from the last tick at which it was caught up, so idle ticks shorten the allowed lag. */
const IDLE_SHARE_OF_LAG = 1 / 30;
/** Number of partitions ticked per event loop turn. */
const TICKS_PER_TURN = 1000;

interface PartitionTickerOptions {
  readonly ports: Pick<BrokerPorts, "clock" | "timers">;
  readonly lagMaxMs: number;
  readonly partitions: () => IterableIterator<Partition>;
}

/** Lets partitions check for expired waiters and lagging followers, less often while none waits for anything. */
export class PartitionTicker {
  readonly #options: PartitionTickerOptions;
  #timer: TimerHandle | null = null;
  #isBusy = true;
  #sleeps = false;

  constructor(options: PartitionTickerOptions) {
    this.#options = options;
  }

  start(): void {
    const { ports, lagMaxMs, partitions } = this.#options;
    const idleMs = Math.max(TICK_MS, Math.min(IDLE_TICK_MS_MAX, lagMaxMs * IDLE_SHARE_OF_LAG));
    this.#timer?.cancel();
    this.#sleeps = !this.#isBusy;
    this.#isBusy = false;
    this.#timer = ports.timers.set(this.#sleeps ? idleMs : TICK_MS, () => this.#tickSome(partitions()));
  }

  /** Called when a partition may have started to wait. */
  wake(): void {
    this.#isBusy = true;
    if (this.#sleeps) this.start();
  }

  stop(): void {
    this.#timer?.cancel();
    this.#sleeps = false;
  }

  #tickSome(partitions: IterableIterator<Partition>): void {
    const { clock, timers } = this.#options.ports;
    const nowMs = clock.monotonicMs();
    this.#sleeps = false;
    for (let count = 0; count < TICKS_PER_TURN; count++) {
      const next = partitions.next();
      if (next.done === true) return this.start();
      next.value.tick(nowMs);
      this.#isBusy ||= isWaiting(next.value);
    }
    this.#timer = timers.set(0, () => this.#tickSome(partitions));
  }
}

function isWaiting({ leadingEpoch, highWatermark, replica, image, logStart }: Partition): boolean {
  if (leadingEpoch === undefined) return false;
  return highWatermark < replica.logEndOffset || image.isr.length < image.replicas.length || logStart.hasWaiters;
}
