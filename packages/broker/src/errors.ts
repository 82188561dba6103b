/** Codes of broker failures that are not tied to a request. Codes are never removed or renamed. */
export type BrokerErrorCode =
  /** A journal can no longer write or sync. */
  | "storageFailed"
  /** The metadata log cannot be applied, or Raft found its log inconsistent. */
  | "metadataFailed"
  /** An assertion failed, which is a bug. */
  | "invariantViolated"
  /** Another process has registered as this node. */
  | "replaced"
  /** The node was permanently removed from the cluster. */
  | "removed"
  /** A client listener has lost its authentication. See `BrokerOptions.openListeners`. */
  | "openListener"
  /** See {@link ForgottenError}. */
  | "forgotten"
  /** The data directory is in use or belongs to another node. */
  | "folderNotUsable"
  /** The node has shut down cleanly, but the backup may lack data that no other node will add to it. */
  | "backupIncomplete";

/** A fatal error, or the failure of a shutdown. The node acknowledges nothing after it. */
export class BrokerError extends Error {
  override readonly name = "BrokerError";
  readonly code: BrokerErrorCode;
  readonly retriable = false;

  constructor(code: BrokerErrorCode, message: string, cause?: unknown) {
    super(message, cause === undefined ? undefined : { cause });
    this.code = code;
  }
}

/**
 * The data directory has lost state that the cluster relies on: the end of the metadata log with this node's votes or,
 * if it is an older copy, everything since. The node cannot rejoin with its current directory id. With a new id it is
 * admitted like a node with a new disk, and keeps its remaining data.
 */
export class ForgottenError extends BrokerError {
  /** Whether the partition logs are intact, so that only the metadata log must be fetched again. */
  readonly keepsLogs: boolean;

  constructor(message: string, { keepsLogs, cause }: { readonly keepsLogs: boolean; readonly cause?: unknown }) {
    super("forgotten", message, cause);
    this.keepsLogs = keepsLogs;
  }
}
