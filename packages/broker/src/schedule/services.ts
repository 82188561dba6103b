import type { ClusterClock } from "../controller/index.ts";
import type { ProducerIds, TopicImage } from "../metadata/index.ts";
import type { Partition, PartitionServices, RoutedAppender } from "../partitions/index.ts";
import type { Authorizer } from "../ports.ts";
import type { QuotaKeeper } from "../requests/index.ts";

export interface ScheduleServices extends Pick<PartitionServices, "ports" | "config" | "image" | "replicas"> {
  readonly producerIds: Pick<ProducerIds, "allocate">;
  readonly time: Pick<ClusterClock, "isCompared" | "isAgreed">;
  readonly isCorruptAt: (partition: Partition, offset: number) => boolean;
  readonly appender: Pick<RoutedAppender, "append">;
  readonly authorizer: Authorizer;
  readonly quotas: Pick<QuotaKeeper, "hasAny" | "produced">;
  readonly progress: TargetProgress;
}

/** How far the groups of a queue have come. Callbacks may be called synchronously. */
export interface TargetProgress {
  /** Returns the end offset of each partition, or null if one is unknown. */
  endOffsets(topic: TopicImage, done: (offsets: readonly number[] | null) => void): void;
  /** Returns whether, in each partition, one of the groups has finished all records before these offsets. */
  hasFinished(topic: TopicImage, endOffsets: readonly number[], done: (isFinished: boolean) => void): void;
}

/** Returns the time with which due times are compared: the cluster's, plus the time that a test has skipped. */
export function nowMsOf({ ports }: Pick<ScheduleServices, "ports">): number {
  return ports.clock.nowMs() + (ports.clientTime?.skippedMs ?? 0);
}
