import type { BackupReport, HealthFinding } from "@chronik/client";
import type { Address } from "@chronik/common";
import type { Member } from "../members/members.ts";

/** The output of `chronik status --json`. */
export interface ClusterStatus {
  readonly healthy: boolean;
  /** Why the cluster is unhealthy: the messages of the findings that are problems. */
  readonly problems: readonly string[];
  readonly clusterId: string | null;
  /** The controller's node id, or null if there is none or it is unknown. */
  readonly metadataLeader: number | null;
  /** Null if the voters are unknown. */
  readonly quorum: QuorumStatus | null;
  /** Absent if backup is off. */
  readonly backup?: BackupReport;
  /** What is wrong or at risk, and how to resolve it. Problems come first. */
  readonly findings: readonly HealthFinding[];
  readonly nodes: readonly NodeStatus[];
  readonly partitions: PartitionsStatus;
  /** Groups with committed offsets or subscriptions, or null if they could not be read. */
  readonly groups: readonly GroupLag[] | null;
  /** Why the groups could not be read. */
  readonly groupsError?: string;
  /** Null if the server reports no feature level, or it could not be read. */
  readonly features: FeaturesStatus | null;
}

export interface FeaturesStatus {
  readonly level: number;
  /** Null if the caller may not read the cluster's configuration. */
  readonly held: boolean | null;
}

export interface QuorumStatus {
  readonly voters: readonly number[];
  /** How many more voters can fail before the quorum loses its majority. */
  readonly toleratedFailures: number;
}

export interface NodeStatus extends Pick<Member, "nodeId" | "role" | "behind"> {
  /** The advertised address. */
  readonly address: Address | null;
  /** `silent` means that the cluster considers the node up, but it does not respond. */
  readonly state: Member["state"] | "silent";
  /** Null if the node does not report disk usage. */
  readonly disk: DiskStatus | null;
  /** The out-of-sync replicas of a live node. */
  readonly catchingUp: {
    readonly partitions: number;
    /** Size difference from the leaders' replicas, which estimates the bytes left to copy. */
    readonly bytes: number;
  };
}

export interface DiskStatus {
  readonly totalBytes: number;
  readonly freeBytes: number;
  readonly isFull: boolean;
  /** Whether the free space is below the node's warning threshold. This does not make a cluster unhealthy. */
  readonly isLow?: boolean;
}

/** Partition names such as `orders-0`, worst first. A partition can appear in several lists. */
export interface PartitionsStatus {
  readonly total: number;
  /** Partitions without a leader, which can be neither read nor written. */
  readonly offline: readonly string[];
  /** Partitions that reject writes with acks=all. */
  readonly belowMinInSync: readonly string[];
  readonly underReplicated: readonly string[];
  /** Present if the lists come from metadata that may be outdated, so that they can omit partitions. */
  readonly mayBeOutdated?: true;
  /** Present if the count and the lists omit topics that the user may not describe. */
  readonly hasHiddenTopics?: true;
}

export interface GroupLag {
  readonly group: string;
  /** Total consumer lag in records. */
  readonly lag: number;
}
