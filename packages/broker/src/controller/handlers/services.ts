import type { Services } from "../../requests/index.ts";
import type { Quorum } from "../quorum/quorum.ts";

/** The dependencies of the handlers that describe or change the metadata quorum. */
export interface QuorumServices extends Services {
  readonly quorum: Quorum;
}

/** The dependencies of the handlers that create partitions. */
export interface CreationServices extends Services {
  /** Calls back once this node has opened the replicas of the metadata that it has applied. */
  readonly replicas: { afterChanges(done: () => void): void };
}
