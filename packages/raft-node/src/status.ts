import type { Metadata, NodeId } from "./members.ts";

/**
 * What a node is doing.
 *
 * - `bootstrapping`: it waits for the other initial voters
 * - `joining`: it is not a member yet, and waits to be added or for the group's state
 * - `learner`: it receives the log, but does not vote yet
 * - `replica`: it is a read replica
 * - `follower`, `candidate`, `leader`: it is a voter
 * - `removed`, `failed`, `closed`: it has stopped
 */
export type NodeState =
  | "bootstrapping"
  | "joining"
  | "learner"
  | "replica"
  | "follower"
  | "candidate"
  | "leader"
  | "removed"
  | "failed"
  | "closed";

/** A member of the group. */
export interface MemberInfo {
  readonly id: NodeId;
  /** The `host:port` that the group has recorded for the member. */
  readonly address: string;
  /** A learner is still being added. A read replica never votes. */
  readonly role: "voter" | "learner" | "replica";
  /** The member's `metadata` option, unless that is empty or has not been replicated to this node yet. */
  readonly metadata?: Metadata;
}

/** A member, as this node sees it. */
export interface MemberStatus extends MemberInfo {
  /** Whether this node has a connection to the member. True for the node itself. */
  readonly connected: boolean;
  /** On the leader: the number of committed log entries that the member does not have yet. Otherwise null. */
  readonly lag: number | null;
  /** The `version` of the member's state machine when it last introduced itself to this node, or null. */
  readonly version: number | null;
}

/** A node's own view, which may be out of date. The indexes count log entries, each of which is a batch of commands. */
export interface NodeStatus {
  readonly id: NodeId;
  readonly address: string;
  readonly state: NodeState;
  /** As `RaftNode.isLeader`. */
  readonly isLeader: boolean;
  /** The leader that this node knows, or null. */
  readonly leader: NodeId | null;
  /** The current term, which increases with each election. */
  readonly term: number;
  /** The version of the state machine that is in effect, or null until this node has restored its state. */
  readonly version: number | null;
  /** Why this node cannot serve calls or vote now, or null if it knows of no reason. */
  readonly problem: string | null;
  readonly members: readonly MemberStatus[];
  /** The last entry that is known to be committed. */
  readonly commitIndex: number;
  /** The last entry that is applied. */
  readonly appliedIndex: number;
  /** The last entry that the snapshot covers. */
  readonly snapshotIndex: number;
  /** The `index` of the last command that the state includes. */
  readonly appliedCommands: number;
  /** Number of calls that have not settled. */
  readonly pendingCalls: number;
  /** Size of this node's submitted commands that are not yet applied. */
  readonly pendingBytes: number;
  /** Bytes of Raft messages that this process has sent. */
  readonly bytesSent: number;
  /** Bytes of snapshots that this process has received. */
  readonly snapshotBytesReceived: number;
}

/** A snapshot that a node has taken. */
export interface SnapshotInfo {
  /** The last log entry that the snapshot covers. */
  readonly index: number;
  /** The size of the snapshot. */
  readonly bytes: number;
  /** How long it took to write, or 0 if the existing snapshot was up to date. */
  readonly durationMs: number;
}
