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
   * be the fencing token of a lock.
   */
  readonly index: number;
}

/** The application's replicated state. The node calls one method at a time, and waits for a promise that it returns. */
// biome-ignore lint/suspicious/noExplicitAny: an untyped state machine takes any command
export interface StateMachine<Command = any, Result = unknown, Item = any> {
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
  snapshot(): Awaitable<SnapshotRecords<Item> | (() => Awaitable<SnapshotRecords<Item>>)>;
  /**
   * Discards all state, and rebuilds it from the records of some node's snapshot, all of which it must read. Called at
   * every start, and when the node has fallen behind the leader's log.
   */
  restore(records: AsyncIterable<Item>): Awaitable<unknown>;
}

type Awaitable<Value> = Value | PromiseLike<Value>;

export function isThenable(value: unknown): value is PromiseLike<unknown> {
  return typeof (value as PromiseLike<unknown> | null | undefined)?.then === "function";
}
