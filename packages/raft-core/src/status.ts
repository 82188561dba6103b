import type { Configuration } from "./configuration.ts";
import type { NodeId } from "./entry.ts";
import type { ProgressState } from "./progress.ts";

/** A server's role in its term (section 5.1). For `preCandidate`, see the thesis, section 9.6. */
export type Role = "follower" | "preCandidate" | "candidate" | "leader";

/** This node's view of the current leadership. */
export interface Leadership {
  readonly role: Role;
  readonly term: number;
  /** The leader's id, or `NO_NODE` if it is unknown. */
  readonly leader: NodeId;
  /**
   * This node is the leader and has applied an entry of its own term, and therefore everything committed earlier. Its
   * state machine is up to date, and it may act as the authority.
   */
  readonly ready: boolean;
}

/** A leader's view of another member. */
export interface PeerStatus {
  readonly state: ProgressState;
  /** Highest index known to be durable on the peer and to match the leader's log. */
  readonly match: number;
  /** The next index to send. */
  readonly next: number;
  /** Ticks since the last message from the peer. */
  readonly ticksSinceContact: number;
  /** Whether the peer has responded within the election timeout. */
  readonly recentActive: boolean;
  /** Number of unacknowledged appends. */
  readonly inflightCount: number;
  /** Size of the unacknowledged appends. */
  readonly inflightBytes: number;
  /** Whether the peer votes. */
  readonly voter: boolean;
  /** Whether the peer is a witness. */
  readonly witness: boolean;
}

/** Counts of dropped messages since startup, by reason. */
export interface Refused {
  /** Not addressed to this node, or has an invalid sender. */
  misrouted: number;
  /** Internally inconsistent. */
  malformed: number;
  /** Conflicts with committed state, which suggests that a node's storage lost or corrupted data. */
  conflicting: number;
}

/** The part of the status whose cost does not depend on the number of members. */
export interface BasicStatus extends Leadership {
  /** The last entry known to be committed. */
  readonly commit: number;
  /** The last entry applied. */
  readonly applied: number;
  /** The last entry in the log. */
  readonly lastIndex: number;
  /** Highest index of this node's log that is on stable storage. */
  readonly durableIndex: number;
}

/** A node's own view, which may be out of date. */
export interface Status extends BasicStatus {
  readonly id: NodeId;
  /** The node for which this one voted in the current term, or `NO_NODE`. */
  readonly vote: NodeId;
  /** The first entry in the log. */
  readonly firstIndex: number;
  /** Highest index handed to storage. Later entries are held back by `outstandingWritesMax`. */
  readonly writtenIndex: number;
  /** The last entry that the snapshot covers, or 0. */
  readonly snapshotIndex: number;
  /** The members. The object is frozen. */
  readonly configuration: Configuration;
  /** The index at which the members were set. */
  readonly configurationIndex: number;
  /** The target of a leadership transfer, or `NO_NODE`. */
  readonly transferee: NodeId;
  /** The size of the leader's uncommitted commands. */
  readonly uncommittedBytes: number;
  /** The progress of each other member. Empty unless this node leads. */
  readonly peers: ReadonlyMap<NodeId, PeerStatus>;
  readonly refused: Readonly<Refused>;
}

/** The outcome of a read. Reading the state machine is linearizable once `readIndex` is applied locally. */
export type ReadResult =
  | { readonly ok: true; readonly readId: number; readonly readIndex: number }
  | { readonly ok: false; readonly readId: number; readonly reason: "leadershipLost" | "timeout" };

/** The immediate result of a proposal. Accepted does not mean committed; a command is committed when it is applied. */
export type ProposeResult =
  | {
      readonly ok: true;
      readonly where: "here";
      readonly firstIndex: number;
      readonly lastIndex: number;
      readonly term: number;
    }
  /** Forwarded to the leader. It may be lost in transit. */
  | { readonly ok: true; readonly where: "leader"; readonly leader: NodeId }
  | { readonly ok: false; readonly reason: ProposeRefusal };

/** Why a proposal was rejected. No part of a rejected proposal is in the log. */
export type ProposeRefusal =
  /** No leader is known. Retry. */
  | "noLeader"
  /** Uncommitted commands exceed `uncommittedBytesMax`. Retry after some are committed. */
  | "uncommittedLimit"
  /** One command is larger than `entryBytesMax`. */
  | "entryTooLarge"
  /** A leadership transfer is in progress. Retry. */
  | "transferring"
  /** The message loop has stopped. */
  | "stopped";
