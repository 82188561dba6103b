import { show } from "./checks.ts";

/**
 * Error codes of this package. A code never changes its meaning.
 *
 * - `timeout`: the call did not finish in time; the message says what the node was waiting for
 * - `aborted`: the call's signal was aborted; `cause` is its reason
 * - `overloaded`: too many calls or bytes are pending on this node, or its state machine cannot keep up
 * - `closed`: the node was closed, was removed or has failed
 * - `notLeader`: the command belongs to a `whileLeader` work whose leadership has ended
 * - `resultUnavailable`: the command's result was not kept; `outcome` says whether it is known to have been applied
 * - `requestIdReused`: another command has had the same `requestId`
 * - `requestExpired`: the `requestId` is too old to tell whether its command was applied, so it was not applied now
 * - `diverged`: this node's state or results differ from those of the others, so it serves no calls; also a warning
 * - `compacted`: the node no longer has the commands that `follow` needs
 * - `backupInvalid`: the data is not a complete and intact backup
 * - `changeRejected`: the change of members or of the leader is invalid, or needs nodes or data that are missing
 * - `snapshotFailed`: a snapshot could not be taken, sent or stored; the node continues
 * - `directoryInvalid`: the directory is in use, belongs to another node, or is incomplete
 * - `listenFailed`: the address is in use or not local
 * - `peerProblem`: this node or another one is misconfigured, or cannot be authenticated; only in warnings
 * - `changeUnfinished`: this node is still a learner, so `add` or `replace` has to be repeated; only in warnings
 * - `workFailed`: the work of `whileLeader` threw; only in warnings
 * - `notComparable`: the nodes cannot compare their snapshots, so the state machine needs `digest`; only in warnings
 * - `machineSlow`: commands waited for a snapshot, or the state machine has stalled; only in warnings
 * - `storageSlow`: the disk is full, or a write takes longer than `electionTimeoutMs`; only in warnings
 * - `stateLost`: the directory was emptied or restored from a copy, or a majority has lost its data
 * - `machineOutdated`: the group or a snapshot has a newer `version` than this node's state machine
 * - `machineFailed`: `apply` or `restore` threw
 * - `storageFailed`: the disk failed, or stored data is corrupt
 * - `internal`: a bug in Chronik
 */
export type RaftNodeErrorCode =
  | "timeout"
  | "aborted"
  | "overloaded"
  | "closed"
  | "notLeader"
  | "resultUnavailable"
  | "requestIdReused"
  | "requestExpired"
  | "diverged"
  | "compacted"
  | "backupInvalid"
  | "changeRejected"
  | "snapshotFailed"
  | "directoryInvalid"
  | "listenFailed"
  | "peerProblem"
  | "changeUnfinished"
  | "workFailed"
  | "notComparable"
  | "machineSlow"
  | "storageSlow"
  | "stateLost"
  | "machineOutdated"
  | "machineFailed"
  | "storageFailed"
  | "internal";

/**
 * Whether a failed call took effect.
 *
 * - `notApplied`: the call has had no effect, and never will
 * - `unknown`: it may have taken effect, or may still do so
 * - `applied`: the command was applied
 */
export type Outcome = "notApplied" | "unknown" | "applied";

/** An error of a node or of a call. Invalid arguments and options throw a `TypeError` or `RangeError` instead. */
export class RaftNodeError extends Error {
  override readonly name = "RaftNodeError";
  /** What failed. */
  readonly code: RaftNodeErrorCode;
  /** Whether the call took effect. */
  readonly outcome: Outcome;

  constructor(code: RaftNodeErrorCode, message: string, details: { outcome?: Outcome; cause?: unknown } = {}) {
    super(message, details.cause === undefined ? undefined : { cause: details.cause });
    this.code = code;
    this.outcome = details.outcome ?? "notApplied";
  }
}

const REJECTION = Symbol.for("@chronik/raft-node CommandRejection");

/**
 * Throw this from `apply` to reject a command, and `submit` rejects with it. Every node must throw it for the same
 * commands. Any other error stops the node, because it may have occurred on this node only.
 */
export class CommandRejection extends Error {
  override name = "CommandRejection";
  /**
   * The application's own code for the rejection. A retry with the same `requestId` receives a new `CommandRejection`
   * with only the same message and code.
   */
  readonly code: string | number | undefined;

  constructor(message: string, options?: { readonly code?: string | number | undefined } | string | number) {
    super(message);
    this.code = rejectionCodeOf(typeof options === "object" ? options?.code : options);
    Object.defineProperty(this, REJECTION, { value: true });
  }
}

/** Returns a code that can be kept for retries. Throwing for any other value would stop every node. */
export function rejectionCodeOf(code: unknown): string | number | undefined {
  if (typeof code === "string" || typeof code === "number") return code;
  return code === undefined || code === null ? undefined : show(code);
}

/** Also recognizes the class of another copy of this package. */
export function isRejection(error: unknown): error is CommandRejection {
  return typeof error === "object" && error !== null && REJECTION in error;
}

export function messageOf(error: unknown): string {
  return (error as Error | undefined)?.message ?? String(error);
}
