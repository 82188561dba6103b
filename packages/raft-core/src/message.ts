import type { Entry, NodeId } from "./entry.ts";

/**
 * The messages that servers exchange, one type per kind.
 *
 * Every message carries its sender, its recipient and the sender's term. In a pre-vote, `term` is the term in which the
 * sender would campaign (thesis, section 9.6), not its current term.
 */
export type Message =
  | PreVoteRequest
  | PreVoteResponse
  | VoteRequest
  | VoteResponse
  | AppendRequest
  | AppendResponse
  | HeartbeatRequest
  | HeartbeatResponse
  | ProposeRequest
  | InstallSnapshotRequest
  | InstallSnapshotResponse
  | TimeoutNowRequest
  | ReadIndexRequest
  | ReadIndexResponse;

interface Envelope {
  readonly from: NodeId;
  readonly to: NodeId;
  readonly term: number;
}

/** Asks whether an election could be won, without incrementing any term (thesis, section 9.6). */
export interface PreVoteRequest extends Envelope {
  readonly kind: "preVoteRequest";
  readonly lastLogIndex: number;
  readonly lastLogTerm: number;
}

/** A grant carries the requested term. A rejection carries the sender's term, so that a stale candidate catches up. */
export interface PreVoteResponse extends Envelope {
  readonly kind: "preVoteResponse";
  readonly granted: boolean;
}

/** RequestVote (section 5.2). Sent once the candidate's new term and its own vote are on stable storage. */
export interface VoteRequest extends Envelope {
  readonly kind: "voteRequest";
  readonly lastLogIndex: number;
  readonly lastLogTerm: number;
  /**
   * The leader requested this election, so voters respond even if they recently heard from it (thesis, section 4.2.3).
   */
  readonly transfer: boolean;
}

/** Sent once the vote is on stable storage. */
export interface VoteResponse extends Envelope {
  readonly kind: "voteResponse";
  readonly granted: boolean;
}

/**
 * AppendEntries. Without entries it probes the log (section 5.3); it is never the heartbeat, which has its own kind.
 */
export interface AppendRequest extends Envelope {
  readonly kind: "appendRequest";
  readonly prevLogIndex: number;
  readonly prevLogTerm: number;
  readonly entries: readonly Entry[];
  readonly leaderCommit: number;
}

/** The response to an append, and to the last chunk of a snapshot. */
export interface AppendResponse extends Envelope {
  readonly kind: "appendResponse";
  /** True: everything up to `matchIndex` is durable here and equals the leader's log. */
  readonly accepted: boolean;
  /**
   * Accepted: the last index that matches. Rejected: the `prevLogIndex` that did not match (identifies the request).
   */
  readonly matchIndex: number;
  /**
   * Rejected: the follower's best guess of where the logs may agree, and the term there (section 5.3, fast
   * backtracking).
   */
  readonly hintIndex: number;
  readonly hintTerm: number;
}

/** Asserts and confirms leadership. Carries no entries and does not check the log. */
export interface HeartbeatRequest extends Envelope {
  readonly kind: "heartbeatRequest";
  /** min(commit, match of the addressee): never beyond what the addressee is known to have. */
  readonly leaderCommit: number;
  /** Numbers the leader's rounds of heartbeats within its term, from 1. */
  readonly round: number;
}

/** Confirms that the sender followed the leader in that round. */
export interface HeartbeatResponse extends Envelope {
  readonly kind: "heartbeatResponse";
  /** The acknowledged round. It confirms leadership for reads that began before it (thesis, section 6.4). */
  readonly round: number;
}

/** A proposal that a follower forwards to its leader. May be lost; the proposer notices by not seeing it applied. */
export interface ProposeRequest extends Envelope {
  readonly kind: "proposeRequest";
  readonly data: readonly Uint8Array[];
}

/** One chunk of a snapshot (thesis, section 5.3). Chunks are sent one at a time, in order. */
export interface InstallSnapshotRequest extends Envelope {
  readonly kind: "installSnapshotRequest";
  readonly snapshotIndex: number;
  readonly snapshotTerm: number;
  /** The encoded `Configuration` at `snapshotIndex`. */
  readonly configuration: Uint8Array;
  /** Size of the whole snapshot's data. */
  readonly totalBytes: number;
  /** Byte offset of `data` within the snapshot. */
  readonly offset: number;
  readonly data: Uint8Array;
  /** Set if the recipient is a witness, which is not sent the snapshot's data. `totalBytes` is then 0. */
  readonly dataOmitted?: true;
}

/**
 * Requests the next chunk. A completed installation is reported by an {@link AppendResponse} with the snapshot's index.
 */
export interface InstallSnapshotResponse extends Envelope {
  readonly kind: "installSnapshotResponse";
  readonly snapshotIndex: number;
  readonly snapshotTerm: number;
  /** How many bytes have arrived. */
  readonly offset: number;
}

/** Leadership transfer: campaign immediately (thesis, section 3.10). */
export interface TimeoutNowRequest extends Envelope {
  readonly kind: "timeoutNowRequest";
}

/** A follower's request for a read index (thesis, section 6.4). May be lost. */
export interface ReadIndexRequest extends Envelope {
  readonly kind: "readIndexRequest";
  /** The requester's id for the read, unique across its incarnations. */
  readonly readId: number;
}

/** The read is linearizable once the requester has applied everything up to `readIndex`. */
export interface ReadIndexResponse extends Envelope {
  readonly kind: "readIndexResponse";
  readonly readId: number;
  readonly readIndex: number;
}
