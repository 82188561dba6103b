import { NO_LEADER, type PartitionImage } from "../../metadata/image.ts";
import { testPartition } from "../../partitions/replica/testing/test-partition.ts";
import { MemoryPartitionLog } from "../../testing/memory-partition-log.ts";
import type { ManualTurns } from "../../testing/turns.ts";
import { PartitionCoordinatorLog } from "../coordinator-log.ts";

const FIRST_EPOCH = 5;

export function image(fields: Partial<PartitionImage> = {}): PartitionImage {
  return { partition: 0, replicas: [1], isr: [1], leader: 1, leaderEpoch: FIRST_EPOCH, partitionEpoch: 0, ...fields };
}

/** Creates a coordinator log on a single-replica partition that leads in epoch 5. */
export function onlyReplica(turns: ManualTurns) {
  const log = new MemoryPartitionLog();
  const partition = testPartition({
    topic: "__consumer_offsets",
    topicId: log.topicId,
    log,
    image: image({ leader: NO_LEADER, leaderEpoch: FIRST_EPOCH - 1 }),
    host: { monotonicMs: () => turns.nowMs, nowMs: () => turns.nowMs, defer: (callback) => turns.defer(callback) },
  });
  partition.update(image());
  const coordinatorLog = new PartitionCoordinatorLog({
    partition: () => partition,
    nowMs: () => turns.nowMs,
    timers: turns,
  });
  /** Syncs the log and runs the waiting callbacks. */
  const settle = () => {
    turns.endTurn();
    log.sync();
    turns.endTurn();
  };
  return { log, partition, coordinatorLog, settle };
}
