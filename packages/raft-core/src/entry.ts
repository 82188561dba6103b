/** A node of the Raft group: a positive integer, unique in the cluster. */
export type NodeId = number;

/** Means that no vote was cast or no leader is known. Never a valid {@link NodeId}. */
export const NO_NODE = 0;

/**
 * One entry of the replicated log (Raft paper, section 5.3).
 *
 * - `command`: opaque bytes for the state machine
 * - `noop`: appended by a new leader to commit entries of earlier terms (section 5.4.2); never applied. Its
 *   `data` is the encoded initial `Configuration` while the log has no other, and empty afterward
 * - `configuration`: an encoded `Configuration` that takes effect at this index (thesis, section 4.1); never applied
 * - `omitted`: a witness's placeholder for a command, with index and term but empty `data`
 */
export interface Entry {
  /** Position in the log; the first entry has index 1. */
  readonly index: number;
  readonly term: number;
  readonly kind: EntryKind;
  /** Must not be modified, except by a state machine in a `MessageLoop`, which is not given the log's own bytes. */
  readonly data: Uint8Array;
}

/** The empty payload shared by all entries without data. */
export const NO_DATA = new Uint8Array(0);

/** What an entry is for; see {@link Entry}. */
export type EntryKind = "command" | "noop" | "configuration" | "omitted";

/** The state that a server must persist before it responds to any RPC (Raft paper, figure 2). */
export interface HardState {
  readonly term: number;
  /** The candidate that this server voted for in `term`, or {@link NO_NODE}. */
  readonly vote: NodeId;
  /** The highest index known to be committed. It may safely be stale. */
  readonly commit: number;
}

/** The state machine at one index of the log, in place of the entries up to it (thesis, section 5.1). */
export interface Snapshot {
  /** The last index whose effect is in `data`. */
  readonly index: number;
  /** The term of the entry at `index`. */
  readonly term: number;
  /** The encoded `Configuration` at `index`. */
  readonly configuration: Uint8Array;
  /** The serialized state machine. Must not be modified. */
  readonly data: Uint8Array;
  /** Set on a witness's snapshot, whose `data` was omitted. No state machine can be restored from it. */
  readonly dataOmitted?: true;
}
