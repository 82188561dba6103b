import { type Scope, sleep, type Task, TaskSlot } from "@chronik/wal/internal";
import type { Clock } from "../../../ports.ts";
import type { Partition } from "../partition.ts";

const TICK_MS = 200;
const IDLE_TICK_MS_MAX = 1000;
/** A follower's lag counts from the last tick at which it was caught up, so idle ticks shorten the allowed lag. */
const IDLE_SHARE_OF_LAG = 1 / 30;
/** Number of partitions ticked per event loop turn. */
const TICKS_PER_TURN = 1000;

interface PartitionTickerOptions {
  readonly scope: Scope;
  readonly clock: Clock;
  readonly lagMaxMs: number;
  readonly partitions: () => IterableIterator<Partition>;
}

/** Lets partitions check for expired waiters and lagging followers, less often while none waits for anything. */
export class PartitionTicker {
  readonly #options: PartitionTickerOptions;
  readonly #ticks: TaskSlot;
  #isBusy = true;
  #sleeps = false;

  constructor(options: PartitionTickerOptions) {
    this.#options = options;
    this.#ticks = new TaskSlot(options.scope);
  }

  start(): void {
    this.#ticks.start(this.#run());
  }

  /** Called when a partition may have started to wait. It allocates only to end the long sleep of an idle node. */
  wake(): void {
    this.#isBusy = true;
    if (this.#sleeps) this.start();
  }

  *#run(): Task {
    const idleMs = Math.max(TICK_MS, Math.min(IDLE_TICK_MS_MAX, this.#options.lagMaxMs * IDLE_SHARE_OF_LAG));
    for (;;) {
      this.#sleeps = !this.#isBusy;
      this.#isBusy = false;
      yield* sleep(this.#sleeps ? idleMs : TICK_MS);
      this.#sleeps = false;
      const partitions = this.#options.partitions();
      while (this.#tickSome(partitions)) yield* sleep(0);
    }
  }

  /** Returns whether partitions may be left. */
  #tickSome(partitions: IterableIterator<Partition>): boolean {
    const nowMs = this.#options.clock.monotonicMs();
    for (let count = 0; count < TICKS_PER_TURN; count++) {
      const next = partitions.next();
      if (next.done === true) return false;
      next.value.tick(nowMs);
      this.#isBusy ||= isWaiting(next.value);
    }
    return true;
  }
}

function isWaiting({ leadingEpoch, highWatermark, replica, image, logStart }: Partition): boolean {
  if (leadingEpoch === undefined) return false;
  return highWatermark < replica.logEndOffset || image.isr.length < image.replicas.length || logStart.hasWaiters;
}
