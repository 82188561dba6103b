/**
 * The records of a snapshot: an iterable, an async iterable such as a stream, or a single record. A record is any value
 * that could be a command. A string or a Uint8Array is a single record. Keep each record small, because it is encoded
 * in one piece.
 */
export type SnapshotRecords<Item> = Iterable<Item> | AsyncIterable<Item> | Item;

/** Passed to `apply` with each command. */
export interface ApplyContext {
  /**
   * Counts the applied commands of the group from 1, including rejected ones. It is the same on every node, so it can
   * be the fencing token of a lock. A restore from a backup makes it jump ahead, to about 2^51.
   */
  readonly index: number;
  /** The version that is in effect in the group. Behave as that version of the state machine did. */
  readonly version: number;
  /** The `requestId` with which the command was submitted. */
  readonly requestId: string | undefined;
  /**
   * Names this command on this node. A state machine with `storedPosition` stores it in one transaction with the
   * command's changes. It differs between nodes, so keep it out of results and snapshots.
   */
  readonly position: string;
}

/** Passed to `snapshot` and `digest`. */
export interface SnapshotContext {
  /**
   * The version whose format the records have. Unless `snapshot` reads this as soon as it is called, its records count
   * as those of the state machine's own version, and nodes with an older one do not restore them.
   */
  readonly version: number;
}

/** Passed to `restore`. */
export interface RestoreContext {
  /** The version whose format the records have. */
  readonly version: number;
  /** Names the restored state. A state machine with `storedPosition` stores it with or after the last record. */
  readonly position: string;
}

/** The application's replicated state. The node calls one method at a time, and waits for a promise that it returns. */
// biome-ignore lint/suspicious/noExplicitAny: an untyped state machine takes any command
export interface StateMachine<Command = any, Result = unknown, Item = any> {
  /**
   * The newest version of the commands and snapshots that this code supports, as an integer from 1. Raise it whenever
   * they, their results or the records of `digest` change. It takes effect once every member supports it. Default 1.
   */
  readonly version?: number | undefined;
  /**
   * Applies a committed command. It must be deterministic: every node must reach the same state and result. Throw a
   * `CommandRejection` to reject the command, before changing anything. Any other error stops the node.
   *
   * @param command A copy, which the state machine may keep or modify. Bytes arrive as a `Buffer`.
   */
  apply(command: Command, context: ApplyContext): Result | PromiseLike<Result>;
  /**
   * Returns the state as records. Commands wait on this node until they are written. To write them in the background,
   * capture the state, and return a function that returns the records of what was captured.
   */
  snapshot(context: SnapshotContext): Awaitable<SnapshotRecords<Item> | (() => Awaitable<SnapshotRecords<Item>>)>;
  /**
   * Discards all state, and rebuilds it from the records of some node's snapshot, all of which it must read. Called at
   * every start unless `storedPosition` makes that unnecessary, and when the node has fallen behind the leader's log.
   */
  restore(records: AsyncIterable<Item>, context: RestoreContext): Awaitable<unknown>;
  /**
   * Returns the records by which the nodes compare their states, in any order. It is needed only if equal states can
   * have different snapshots, such as the pages of a database file. It may capture the state as `snapshot` does, and its
   * iteration may be ended early. Default: the records of `snapshot`.
   */
  digest?(context: SnapshotContext): Awaitable<SnapshotRecords<unknown> | (() => Awaitable<SnapshotRecords<unknown>>)>;
  /**
   * For a state on disk: returns the last `position` that it has stored, if any. The node then starts from there, and
   * repeats neither `restore` nor the commands. It restores a snapshot instead if the position is too old or from
   * another directory, so the state needs no sync of its own.
   */
  storedPosition?(): Awaitable<string | null | undefined>;
  /**
   * For a state on disk: returns the result of a stored command that had a `requestId`, throws its rejection, or returns
   * undefined if it is not known. Without it, the retry of a command that a restart has skipped may reject with
   * `resultUnavailable`.
   */
  storedResult?(index: number): Awaitable<Result | undefined>;
}

type Awaitable<Value> = Value | PromiseLike<Value>;

/**
 * Calls `snapshot` or `digest`, and returns its result with the version of its records. Code that ignores the version in effect
 * writes its own format, which an older node would misread.
 */
export function captureState(
  machine: StateMachine,
  { own, inEffect }: { readonly own: number; readonly inEffect: number },
  method: "snapshot" | "digest" = "snapshot",
): { readonly state: unknown; readonly version: number } {
  let version: number | undefined;
  const state = machine[method]!({
    get version() {
      version ??= inEffect;
      return version;
    },
  });
  version ??= own;
  return { state, version };
}

export function isThenable(value: unknown): value is PromiseLike<unknown> {
  return typeof (value as PromiseLike<unknown> | null | undefined)?.then === "function";
}
