/**
 * Error codes of this package. A code never changes its meaning.
 *
 * - `RAFT_OPTIONS_INVALID`: the options are invalid or inconsistent
 * - `RAFT_LOG_INVALID`: stable storage does not hold a valid Raft log; the node must not participate
 * - `RAFT_INVARIANT_BROKEN`: a bug in this package, in a port or in a callback; the node must stop
 * - `RAFT_STORAGE_FAILED`: a write to stable storage failed, which is fatal
 * - `RAFT_STATE_MACHINE_FAILED`: `apply` or `restore` threw or rejected
 * - `RAFT_SNAPSHOT_FAILED`: a snapshot could not be taken, sent, received or removed; the node continues
 * - `RAFT_STATE_LOST`: this voter's storage lacks entries that it had acknowledged; the node must be replaced
 */
export type RaftErrorCode =
  | "RAFT_OPTIONS_INVALID"
  | "RAFT_LOG_INVALID"
  | "RAFT_INVARIANT_BROKEN"
  | "RAFT_STORAGE_FAILED"
  | "RAFT_STATE_MACHINE_FAILED"
  | "RAFT_SNAPSHOT_FAILED"
  | "RAFT_STATE_LOST";

/** The only error class of this package. Retrying never helps, so `retriable` is false. */
export class RaftError extends Error {
  readonly code: RaftErrorCode;
  readonly retriable = false;

  constructor(code: RaftErrorCode, message: string, cause?: unknown) {
    super(message, cause === undefined ? undefined : { cause });
    this.name = "RaftError";
    this.code = code;
  }
}

/** An assertion that is also enabled in production. `message` states the invariant. */
export function invariant(condition: boolean, message: string): asserts condition {
  if (!condition) throw new RaftError("RAFT_INVARIANT_BROKEN", message);
}
