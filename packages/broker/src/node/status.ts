import type { NodeId, Status } from "@chronik/raft-core";
import type { MetadataImage } from "../metadata/index.ts";
import { NO_NODE } from "../metadata/index.ts";
import type { ReplicaManager } from "../partitions/index.ts";

/** A plain-data snapshot of a node's state, for operators and monitoring. */
export interface NodeStatus {
  readonly nodeId: NodeId;
  readonly raft: {
    readonly role: string;
    readonly term: number;
    /** Null if no leader is known. */
    readonly leader: NodeId | null;
    readonly commitIndex: number;
    readonly appliedIndex: number;
    readonly lastIndex: number;
  };
  /** Whether this node currently rejects records because its disk is full. */
  readonly diskFull: boolean;
  readonly nodes: readonly {
    readonly nodeId: NodeId;
    readonly nodeEpoch: number;
    readonly fenced: boolean;
    /** Whether the node has reported a full disk. */
    readonly diskFull: boolean;
  }[];
  /** The cluster's feature level. */
  readonly featureLevel: number;
  readonly topicCount: number;
  readonly partitions: readonly PartitionStatus[];
}

/** One replica on this node. */
export interface PartitionStatus {
  readonly topic: string;
  readonly partition: number;
  readonly leader: NodeId;
  readonly leaderEpoch: number;
  readonly replicas: readonly NodeId[];
  readonly isr: readonly NodeId[];
  /** Replicas whose logs cannot be used. */
  readonly failed: readonly NodeId[];
  /** Eligible leader replicas: outside the ISR, but with all committed records. */
  readonly elr: readonly NodeId[];
  /** The last unclean election, or null. Records beyond `endOffset` were lost. */
  readonly uncleanElection: { readonly leaderEpoch: number; readonly endOffset: number } | null;
  /** State of the local log: `online`, `offline` or `quarantined`. */
  readonly logState: string;
  readonly logStartOffset: number;
  readonly highWatermark: number;
  readonly logEndOffset: number;
}

export function nodeStatus(of: {
  raft: Status;
  image: MetadataImage;
  replicas: ReplicaManager;
  self: NodeId;
  diskFull: boolean;
}): NodeStatus {
  const { raft, image, replicas, self, diskFull } = of;
  return {
    nodeId: self,
    raft: {
      role: raft.role,
      term: raft.term,
      leader: raft.leader === NO_NODE ? null : raft.leader,
      commitIndex: raft.commit,
      appliedIndex: image.appliedIndex,
      lastIndex: raft.lastIndex,
    },
    diskFull,
    nodes: [...image.nodes.values()].map((node) => {
      return { nodeId: node.nodeId, nodeEpoch: node.nodeEpoch, fenced: node.fenced, diskFull: node.diskFull === true };
    }),
    featureLevel: image.featureLevel,
    topicCount: image.topics.size,
    partitions: [...replicas.all()].map(({ topic, image: partition, replica, highWatermark }) => ({
      topic,
      partition: partition.partition,
      leader: partition.leader,
      leaderEpoch: partition.leaderEpoch,
      replicas: partition.replicas,
      isr: partition.isr,
      failed: partition.failed ?? [],
      elr: partition.elr ?? [],
      uncleanElection: partition.unclean?.last ?? null,
      logState: replica.log.state,
      logStartOffset: replica.logStartOffset,
      highWatermark,
      logEndOffset: replica.logEndOffset,
    })),
  };
}
