/**
 * Most applications use only {@link MessageLoop}, and the ports that it takes.
 *
 * A call with a mistyped argument changes nothing, and the node keeps running. Methods throw a `TypeError`, except that
 * `changeMembership` and `transferLeadership` return a rejection. Every other error is a {@link RaftError}. An invalid
 * message from a peer never throws: it is dropped, and counted in `status().refused`. That includes a message whose
 * byte arrays went through JSON.
 */

export type { Caution, LogEnd } from "./caution.ts";
export {
  addressOf,
  type Configuration,
  decodeConfiguration,
  encodeConfiguration,
  identityOf,
  isVoter,
  type MemberAddress,
  type MemberIdentity,
  membersOf,
} from "./configuration.ts";
export type { MemberChange, Transition } from "./configuration-change.ts";
export { type Entry, type EntryKind, type HardState, NO_NODE, type NodeId, type Snapshot } from "./entry.ts";
export { RaftError, type RaftErrorCode } from "./error.ts";
export type { TransferResult } from "./leadership-transfer.ts";
export { LogMirror } from "./log-mirror.ts";
export type { MembershipOptions, MembershipRefusal, MembershipResult } from "./membership.ts";
export { MemoryLog } from "./memory-log.ts";
export type * from "./message.ts";
export { MessageLoop } from "./message-loop.ts";
export type { MessageLoopOptions } from "./message-loop-options.ts";
export type { LeaseOptions, RaftOptions } from "./options.ts";
export type { ChunkToSend } from "./pending-chunks.ts";
export type * from "./ports.ts";
export type { ProgressState } from "./progress.ts";
export { RawNode, type Ready } from "./raw-node.ts";
export type { ReadIndexRefusal, ReadIndexResult } from "./read-index.ts";
export {
  RECOVERY_TERM_GAP,
  type RecoveryOptions,
  type RecoveryRefusal,
  type RecoveryReport,
  type RecoveryResult,
  unsafelyRecoverQuorum,
} from "./recovery.ts";
export type { SnapshotCallback } from "./snapshots.ts";
export type {
  BasicStatus,
  Leadership,
  PeerStatus,
  ProposeRefusal,
  ProposeResult,
  ReadResult,
  Refused,
  Role,
  Status,
} from "./status.ts";
export {
  decodeStoredSnapshot,
  encodeStoredSnapshot,
  type SnapshotChunk,
  type StoredSnapshot,
} from "./stored-snapshot.ts";
export { inspectSurvivor, type RankedSurvivor, rankSurvivors, type Survivor } from "./survivors.ts";
export * from "./trace.ts";
export type { ReadCallback, ReadOutcome } from "./waiting-reads.ts";
