import type { NodeId } from "@chronik/raft-core";

export interface TopicRequest {
  readonly name: string;
  /** −1 for the broker's default. */
  readonly partitionCount: number;
  /** −1 for the broker's default. */
  readonly replicationFactor: number;
  /** Replaces the broker's default replication factor. The topic grows to it as nodes join. */
  readonly desiredReplicationFactor?: number;
  readonly assignments: readonly (readonly NodeId[])[] | null;
  readonly configs: readonly { readonly name: string; readonly value: string }[];
}
