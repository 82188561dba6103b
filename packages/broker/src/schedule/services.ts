import type { ClusterClock } from "../controller/index.ts";
import type { ProducerIds } from "../metadata/index.ts";
import type { Partition, PartitionServices, RoutedAppender } from "../partitions/index.ts";

export interface ScheduleServices extends Pick<PartitionServices, "ports" | "config" | "image" | "replicas"> {
  readonly producerIds: Pick<ProducerIds, "allocate">;
  readonly time: Pick<ClusterClock, "isCompared" | "isAgreed">;
  readonly isCorruptAt: (partition: Partition, offset: number) => boolean;
  readonly appender: Pick<RoutedAppender, "append">;
}

/** Returns the time with which due times are compared: the cluster's, plus the time that a test has skipped. */
export function nowMsOf({ ports }: Pick<ScheduleServices, "ports">): number {
  return ports.clock.nowMs() + (ports.clientTime?.skippedMs ?? 0);
}
