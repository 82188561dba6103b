import type { NodeId } from "@chronik/raft-core";
import type { DiskVolume, SourceLimits, Wal } from "@chronik/wal";
import type { CommandResult, OfferedReplica, TopicImage, TopicPartitions } from "../../../metadata/index.ts";
import type { TopicTraffics } from "../../../metrics/index.ts";
import type { BrokerPorts } from "../../../ports.ts";
import type { IsrCounts } from "../isr/isr-counts.ts";
import type { ReplicationLinks } from "../isr/replication-links.ts";
import type { Partition } from "../partition.ts";
import type { IsrChange, PartitionConfig, PartitionHost } from "../partition-host.ts";
import type { EarlierProducers } from "../producers/earlier-producers.ts";
import type { ThrottleMeters } from "../throttle/replication-throttle.ts";

/** The storage of a node's replica logs. */
export type ReplicaLogs = Pick<Wal, "partitions" | "partition" | "createPartition" | "deletePartition" | "setAside">;

export interface ReplicaStats extends IsrCounts {
  /** Per-topic traffic. Default: not collected. */
  readonly topics?: TopicTraffics;
  /** Throttled replication traffic. Default: not collected. */
  readonly throttled?: ThrottleMeters;
}

export interface ReplicaManagerOptions {
  readonly self: NodeId;
  readonly ports: BrokerPorts;
  readonly wal: ReplicaLogs;
  readonly stats: ReplicaStats;
  /** Default: followers leave the ISR only for their lag. */
  readonly links?: ReplicationLinks;
  readonly replicaLagMaxMs: number;
  readonly producerIdleMsMax?: PartitionHost["producerIdleMsMax"];
  /** Returns the time at which records arrive; see `Arrivals`. */
  readonly runningMs?: () => number;
  /** Overrides of the limits on what is sent to followers. */
  readonly sourceLimits?: Partial<SourceLimits>;
  /** Returns the current rate limit of an automatic rebalance. Default: no limit. */
  readonly rebalanceBytesPerS?: () => number;
  /** Returns the size of the disk. Default: unknown. */
  readonly volume?: () => DiskVolume | undefined;
  /** Whether the replica has known or suspected corruption. Default: never. */
  readonly awaitsRepair?: (partition: Partition) => boolean;
  /** Default: a replica that begins in mid-log does not learn the producers of earlier batches. */
  readonly earlierProducers?: Pick<EarlierProducers, "fetch">;
  readonly disk?: PartitionHost["disk"];
  readonly tier?: PartitionHost["tier"];
  readonly proposeTieredStart?: PartitionHost["proposeTieredStart"];
  /** Returns a topic's effective configuration. */
  readonly partitionConfig: (topic: TopicImage) => PartitionConfig;
  readonly proposeIsr: (change: IsrChange, done: (result: CommandResult) => void) => void;
  /** Proposes marking these local replicas as failed, for the registration with this epoch. */
  readonly proposeFailed: (
    failed: { readonly nodeEpoch: number; readonly failed: readonly TopicPartitions[] },
    done: (result: CommandResult) => void,
  ) => void;
  /** Proposes the log offers of these replicas. */
  readonly proposeOffers: (
    offers: { readonly nodeEpoch: number; readonly replicas: readonly OfferedReplica[] },
    done: (result: CommandResult) => void,
  ) => void;
}

/** Notified when this node gains or loses leadership of a partition. */
export interface LeadershipListener {
  becameLeader(topic: string, partition: number, leaderEpoch: number): void;
  resigned(topic: string, partition: number): void;
}
