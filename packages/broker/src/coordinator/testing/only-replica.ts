import { NO_LEADER, type PartitionImage } from "../../metadata/image.ts";
import { ReplicaState } from "../../partitions/replica/log/replica-state.ts";
import { Partition } from "../../partitions/replica/partition.ts";
import { MemoryPartitionLog } from "../../testing/memory-partition-log.ts";
import { RecordingLogger } from "../../testing/recording-connection.ts";
import type { ManualTurns } from "../../testing/turns.ts";
import { PartitionCoordinatorLog } from "../coordinator-log.ts";

const FIRST_EPOCH = 5;

export function image(fields: Partial<PartitionImage> = {}): PartitionImage {
  return { partition: 0, replicas: [1], isr: [1], leader: 1, leaderEpoch: FIRST_EPOCH, partitionEpoch: 0, ...fields };
}

/** Creates a coordinator log on a single-replica partition that leads in epoch 5. */
export function onlyReplica(turns: ManualTurns) {
  const log = new MemoryPartitionLog();
  const partition = new Partition({
    key: { topicId: log.topicId, partition: 0 },
    topic: "__consumer_offsets",
    replica: new ReplicaState(log),
    config: {
      minInsyncReplicas: 1,
      maxMessageBytes: 1_000_000,
      unsyncedRecordsMax: 0,
      segmentBytes: 1_000_000,
      segmentMs: 604_800_000,
      logAppendTime: false,
      compaction: null,
      retention: null,
    },
    image: image({ leader: NO_LEADER, leaderEpoch: FIRST_EPOCH - 1 }),
    host: {
      self: 1,
      logger: new RecordingLogger(),
      lagMaxMs: 1000,
      monotonicMs: () => turns.nowMs,
      nowMs: () => turns.nowMs,
      defer: (callback) => turns.defer(callback),
      liveIncarnation: () => undefined,
      canWrite: () => true,
      connectedIncarnation: () => undefined,
      proposeIsr: () => {},
      appended: () => {},
      highWatermarkAdvanced: () => {},
      deletionWaits: () => {},
      durableAdvanced: () => {},
      failed: () => {},
    },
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
