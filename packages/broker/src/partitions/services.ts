import type { ClusterServices } from "../controller/index.ts";
import type { Services } from "../requests/index.ts";
import type { RecentRejections } from "./produce/recent-rejections.ts";
import type { ReplicaManager } from "./replica/lifecycle/replica-manager.ts";
import type { Arrivals } from "./replica/retention/arrivals.ts";

/** Counters maintained by the handlers. */
export interface RequestCounts {
  /** Records that producers appended. */
  recordsIn: number;
  /** Bytes of the batches that producers appended. */
  bytesIn: number;
  /** Bytes of the batches sent to consumers. */
  bytesOut: number;
  produceRequests: number;
  fetchRequests: number;
}

/** The dependencies of the code that serves this node's replicas. */
export interface PartitionServices extends Services {
  readonly replicas: ReplicaManager;
  readonly rejections: RecentRejections;
  readonly stats: RequestCounts;
}

/** All that the subsystems above the partitions share. */
export type ReplicaServices = ClusterServices & PartitionServices & { readonly arrivals: Arrivals };
