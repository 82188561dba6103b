import { sleep, type Task } from "@chronik/wal/internal";
import type { ExpiryTime } from "../../../controller/index.ts";
import type { Clock } from "../../../ports.ts";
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
  /** The current `producer.id.expiration.ms`. */
  readonly idleMsMax: () => number;
  /** `producer.id.expiration.check.interval.ms` */
  readonly intervalMs: number;
}

/**
 * Periodically expires idle producers in all local partitions, a few partitions per event loop turn. Must start once
 * the replicas have been loaded.
 */
export function* expireProducers<Partition extends CheckedPartition>(init: ProducerExpirationInit<Partition>): Task {
  const { time, clock, arrivals } = init;
  const loadedMs = clock.monotonicMs();
  for (;;) {
    yield* sleep(init.intervalMs);
    const partitions = [...init.partitions()];
    for (let from = 0; from < partitions.length; from += PARTITIONS_PER_TURN) {
      if (from > 0) yield* sleep(0);
      const idleMsMax = init.idleMsMax();
      const limits = { nowMs: time.nowMs(idleMsMax), stampMs: clock.nowMs(), idleMsMax };
      const areLoadedOld = clock.monotonicMs() - loadedMs >= idleMsMax;
      for (const partition of partitions.slice(from, from + PARTITIONS_PER_TURN)) {
        const oldEndOffset = areLoadedOld ? Number.POSITIVE_INFINITY : arrivals.endBefore(partition, idleMsMax);
        partition.replica.forgetIdleProducers({ ...limits, oldEndOffset });
      }
    }
  }
}
