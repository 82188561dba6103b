import type { NodeId } from "@chronik/raft-core";
import type { PartitionKey } from "@chronik/wal";

/** What a node knows about its own replica of a partition. */
export interface ReplicaCondition {
  /** The first offset that is known or suspected to be unreadable: 0 if the log has failed, null if there is none. */
  readonly corruptOffset: number | null;
  /** The offset after the last record that the replica may have: 0 if it has none, null if that is unknown. */
  readonly endOffset: number | null;
}

export interface ReplicaConditionSource {
  /**
   * Asks a node about its replicas. Calls `done` once, possibly synchronously, with the conditions by partition id.
   * Replicas that the node has not opened are missing, as are all if it does not respond.
   */
  read(node: NodeId, keys: readonly PartitionKey[], done: (found: ReadonlyMap<string, ReplicaCondition>) => void): void;
  /**
   * Asks a node to verify its whole log, so that {@link read} reports what it finds. Repeat the call while the
   * verification is pending. `done` is called once, possibly synchronously.
   */
  verify(node: NodeId, key: PartitionKey, done: (state: "pending" | "intact" | "unusable") => void): void;
}
