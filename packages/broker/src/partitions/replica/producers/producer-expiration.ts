import type { TimerHandle } from "@chronik/wal";
import type { Timers } from "../../../ports.ts";
import type { ReplicaState } from "../log/replica-state.ts";

/** Number of partitions checked per event loop turn. */
const PARTITIONS_PER_TURN = 100;

interface CheckedPartition {
  readonly replica: Pick<ReplicaState, "forgetIdleProducers">;
}

export interface ProducerExpirationInit {
  readonly partitions: () => Iterable<CheckedPartition>;
  /** The time by which idleness is measured; −Infinity while it is untrusted. */
  readonly time: { nowMs(): number };
  readonly timers: Pick<Timers, "set">;
  /** The current `producer.id.expiration.ms`. */
  readonly idleMsMax: () => number;
  /** `producer.id.expiration.check.interval.ms` */
  readonly intervalMs: number;
}

/** Periodically expires idle producers in all local partitions, a few partitions per event loop turn. */
export class ProducerExpiration {
  readonly #init: ProducerExpirationInit;
  #timer: TimerHandle | null = null;

  constructor(init: ProducerExpirationInit) {
    this.#init = init;
  }

  start(): void {
    const { timers, partitions, intervalMs } = this.#init;
    this.#timer = timers.set(intervalMs, () => this.#check([...partitions()], 0));
  }

  stop(): void {
    this.#timer?.cancel();
    this.#timer = null;
  }

  #check(partitions: readonly CheckedPartition[], from: number): void {
    const { time, timers, idleMsMax } = this.#init;
    const to = from + PARTITIONS_PER_TURN;
    const limits = { nowMs: time.nowMs(), idleMsMax: idleMsMax() };
    if (limits.nowMs === Number.NEGATIVE_INFINITY) return this.start();
    for (const { replica } of partitions.slice(from, to)) replica.forgetIdleProducers(limits);
    if (to < partitions.length) this.#timer = timers.set(0, () => this.#check(partitions, to));
    else this.start();
  }
}
