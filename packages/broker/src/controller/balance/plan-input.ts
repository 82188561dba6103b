/** The input of `planMoves`, whose file lists the goals. */
import type { NodeId } from "@chronik/raft-core";
import type { RackedNode } from "../../metadata/index.ts";

export interface PlannedNode extends RackedNode {
  /**
   * Only a node that is `up` receives replicas or leadership. A `cordoned` or `down` node keeps its replicas, and a
   * `draining` node loses them. A node that is not listed counts as down.
   */
  readonly state: "up" | "down" | "cordoned" | "draining";
}

export interface PlannedPartition {
  readonly topic: string;
  readonly partition: number;
  /** Preferred leader first. During a reassignment, its target replicas. */
  readonly replicas: readonly NodeId[];
  /** Size of one replica. Default: 0. */
  readonly bytes?: number;
  /** Changed only for the first goal, for example because it is being reassigned or is under-replicated. */
  readonly pinned?: boolean;
  /** Default: the current number of replicas. */
  readonly replicationFactor?: number;
}

export interface PlanInput {
  readonly nodes: readonly PlannedNode[];
  readonly partitions: readonly PlannedPartition[];
  /**
   * `required` changes only the partitions that miss the first goal, and places them as evenly as possible. `leaders`
   * also reorders the replicas of other partitions. Default: `all`.
   */
  readonly scope?: "all" | "leaders" | "required";
}
