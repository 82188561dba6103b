export type { CallOptions } from "./calls.ts";
export { CommandRejection, type Outcome, RaftNodeError, type RaftNodeErrorCode } from "./errors.ts";
export type { ApplyContext, SnapshotRecords, StateMachine } from "./machine.ts";
export type { NodeId } from "./members.ts";
export type { RemoveOptions } from "./membership.ts";
export { openRaftNode, type RaftNodeOptions } from "./nodejs/open-raft-node.ts";
export type { RaftNode, RaftNodeEvents } from "./raft-node.ts";
export type { MemberInfo, MemberStatus, NodeState, NodeStatus, SnapshotInfo } from "./status.ts";
export type { SubmitOptions } from "./submitter.ts";
