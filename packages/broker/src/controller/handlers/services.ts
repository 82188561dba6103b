import type { NodeId } from "@chronik/raft-core";
import type { ProducerIds } from "../../metadata/index.ts";
import type { Address } from "../../ports.ts";
import type { Services } from "../../requests/index.ts";
import type { Quorum } from "../quorum/quorum.ts";
import type { ClusterClock } from "../time/cluster-clock.ts";
import type { RetentionTime } from "../time/retention-time.ts";

/** The dependencies of the handlers that describe or change the metadata quorum. */
export interface QuorumServices extends Services {
  readonly quorum: Quorum;
}

/** The dependencies of the handlers that create partitions. */
export interface CreationServices extends Services {
  /** Calls back once this node has opened the replicas of the metadata that it has applied. */
  readonly replicas: { afterChanges(done: () => void): void };
}

/** The services of a node's cluster, on which the subsystems above the controller are built. */
export interface ClusterServices extends QuorumServices {
  readonly producerIds: ProducerIds;
  /** The time for timestamps. The clock of `ports` returns it too. */
  readonly clusterClock: ClusterClock;
  /** The time for expiration. */
  readonly retentionTime: RetentionTime;
  /** Returns the address of another node's peer listener, if it is known. */
  readonly addressOf: (node: NodeId) => Address | undefined;
  /** Whether this node knows a leader of the metadata log. */
  readonly hasLeader: () => boolean;
}
