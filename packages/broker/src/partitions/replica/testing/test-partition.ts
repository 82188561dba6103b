import type { PartitionImage } from "../../../metadata/image.ts";
import type { MemoryPartitionLog } from "../../../testing/memory-partition-log.ts";
import { RecordingLogger } from "../../../testing/recording-connection.ts";
import { ReplicaState } from "../log/replica-state.ts";
import { Partition } from "../partition.ts";
import type { PartitionHost } from "../partition-host.ts";

export const PARTITION_CONFIG: Partition["config"] = {
  minInsyncReplicas: 1,
  maxMessageBytes: 1_000_000,
  unsyncedRecordsMax: 0,
  segmentBytes: 1_000_000,
  segmentMs: 604_800_000,
  logAppendTime: false,
  compaction: null,
  retention: null,
};

interface TestPartitionOptions {
  readonly topic: string;
  readonly topicId: string;
  readonly log: MemoryPartitionLog;
  readonly image: PartitionImage;
  readonly config?: Partition["config"];
  /** Overrides of a host whose time does not pass, that sees no other node, and that ignores every notification. */
  readonly host: Pick<PartitionHost, "defer"> & Partial<PartitionHost>;
}

/** Creates node 1's replica of a partition, without the surrounding node. */
export function testPartition(options: TestPartitionOptions): Partition {
  const { topic, topicId, log, image, config = PARTITION_CONFIG, host } = options;
  return new Partition({
    key: { topicId, partition: image.partition },
    topic,
    replica: new ReplicaState(log),
    config,
    image,
    host: {
      self: 1,
      logger: new RecordingLogger(),
      lagMaxMs: 1000,
      monotonicMs: () => 0,
      nowMs: () => 0,
      liveIncarnation: () => undefined,
      canWrite: () => true,
      connectedIncarnation: () => undefined,
      proposeIsr: () => {},
      appended: () => {},
      highWatermarkAdvanced: () => {},
      deletionWaits: () => {},
      durableAdvanced: () => {},
      failed: () => {},
      ...host,
    },
  });
}
