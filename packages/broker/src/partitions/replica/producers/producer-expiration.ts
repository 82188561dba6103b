import type { TimerHandle } from "@chronik/wal";
import type { ExpiryTime } from "../../../controller/index.ts";
import type { Clock, Timers } from "../../../ports.ts";
import type { ReplicaState } from "../log/replica-state.ts";

/** Number of partitions checked per event loop turn. */
const PARTITIONS_PER_TURN = 100;

interface CheckedPartition {
  readonly replica: Pick<ReplicaState, "forgetIdleProducers">;
}

export interface ProducerExpirationInit<Partition> {
  readonly partitions: () => Iterable<Partition>;
  readonly time: ExpiryTime;
  readonly clock: Clock;
  readonly arrivals: { endBefore(partition: Partition, ageMs: number): number };
  readonly timers: Pick<Timers, "set">;
  /** The current `producer.id.expiration.ms`. */
  readonly idleMsMax: () => number;
  /** `producer.id.expiration.check.interval.ms` */
  readonly intervalMs: number;
}

/** Periodically expires idle producers in all local partitions, a few partitions per event loop turn. */
export class ProducerExpiration<Partition extends CheckedPartition> {
  readonly #init: ProducerExpirationInit<Partition>;
  /** When the replicas had been loaded, by the monotonic clock. */
  #loadedMs: number | null = null;
  #timer: TimerHandle | null = null;

  constructor(init: ProducerExpirationInit<Partition>) {
    this.#init = init;
  }

  start(): void {
    const { timers, clock, partitions, intervalMs } = this.#init;
    this.#loadedMs ??= clock.monotonicMs();
    this.#timer = timers.set(intervalMs, () => this.#check([...partitions()], 0));
  }

  stop(): void {
    this.#timer?.cancel();
    this.#timer = null;
  }

  #check(partitions: readonly Partition[], from: number): void {
    const { time, clock, arrivals, timers } = this.#init;
    const to = from + PARTITIONS_PER_TURN;
    const idleMsMax = this.#init.idleMsMax();
    const limits = { nowMs: time.nowMs(idleMsMax), stampMs: clock.nowMs(), idleMsMax };
    const areLoadedOld = clock.monotonicMs() - this.#loadedMs! >= idleMsMax;
    for (const partition of partitions.slice(from, to)) {
      const oldEndOffset = areLoadedOld ? Number.POSITIVE_INFINITY : arrivals.endBefore(partition, idleMsMax);
      partition.replica.forgetIdleProducers({ ...limits, oldEndOffset });
    }
    if (to < partitions.length) this.#timer = timers.set(0, () => this.#check(partitions, to));
    else this.start();
  }
}
