import { EventEmitter } from "node:events";
import { Readable } from "node:stream";
import { streamBackup } from "./backup.ts";
import { type CallOptions, checkCallOptions } from "./calls.ts";
import { checkKeys, show } from "./checks.ts";
import type { AppliedCommand } from "./history.ts";
import type { Leadership, Work } from "./leader-work.ts";
import type { NodeId } from "./members.ts";
import type { RemoveOptions } from "./membership.ts";
import type { RaftNodeEvents } from "./node-events.ts";
import type { NodeRuntime } from "./node-runtime.ts";
import type { NodeStatus, SnapshotInfo } from "./status.ts";
import type { SubmitOptions } from "./submitter.ts";

/**
 * One node of a Raft group, created by `openRaftNode`. Every method works on any node, and waits through elections.
 *
 * A failed call rejects with a {@link RaftNodeError}, with the `CommandRejection` that `apply` threw, or with the error
 * of a query. An invalid argument rejects with a `TypeError` or `RangeError`, and has no effect.
 */
// biome-ignore lint/suspicious/noExplicitAny: an untyped state machine takes any command
export class RaftNode<Command = any, Result = unknown> extends EventEmitter<RaftNodeEvents> {
  readonly #runtime: NodeRuntime;

  /** Not for applications. */
  constructor(runtimeOf: (events: EventEmitter<RaftNodeEvents>) => NodeRuntime) {
    super();
    this.#runtime = runtimeOf(this);
  }

  /** This node's name. */
  get id(): NodeId {
    return this.#runtime.settings.id;
  }

  /**
   * Whether this node believes that it leads, and has applied every command of earlier leaders. It may already have
   * been replaced, so this is not a lock. Use {@link whileLeader} for the leader's work.
   */
  get isLeader(): boolean {
    return this.#runtime.isLeader;
  }

  /**
   * Replicates a command, and resolves to the result of `apply` once the command is on the disks of a majority and
   * applied on this node. The node retries through changes of leader, and the command is applied at most once.
   * Concurrent commands share one write, and those of one node are applied in the order of the calls.
   *
   * @param command A JSON value, which may also contain `Buffer`, `Uint8Array`, `Date`, `Map`, `Set` and `BigInt`.
   * Anything else, such as an instance of your own class, is a `TypeError`. At most 4 MiB when encoded.
   * @example
   * ```js
   * import { randomUUIDv7 } from "node:crypto";
   *
   * const balance = await node.submit({ account: "a", deposit: 10 }, { requestId: randomUUIDv7() });
   * ```
   */
  submit(command: Command, options?: SubmitOptions): Promise<Result> {
    try {
      return this.#runtime.submitter.submit(command, options) as Promise<Result>;
    } catch (error) {
      return Promise.reject(error);
    }
  }

  /**
   * Calls `work` whenever this node has become the leader and its state is current, and at once if it already leads.
   * The work should end when its `signal` is aborted. If it throws, the node aborts that signal, emits a `workFailed`
   * warning, and calls it again after an election timeout.
   *
   * @returns A function that cancels the work.
   * @example
   * ```js
   * node.whileLeader(async ({ signal, submit }) => {
   *   for await (const _ of setInterval(1000, null, { signal })) await submit({ expire: true, now: Date.now() });
   * });
   * ```
   */
  whileLeader(work: (leadership: Leadership<Command, Result>) => unknown): () => void {
    if (typeof work !== "function") throw new TypeError(`whileLeader takes a function, not ${show(work)}`);
    return this.#runtime.leaderWork.add(work as Work);
  }

  /**
   * Calls `query` once the state includes every command that completed anywhere before this call, and resolves to its
   * result. No command is applied on this node until an asynchronous query has finished, even if the call has timed
   * out. A query cannot return an iterator, which would read the state later.
   *
   * @example
   * ```js
   * const balance = await node.read(() => accounts.get("a"));
   * ```
   */
  async read<Value>(query: () => Value | PromiseLike<Value>, options?: CallOptions): Promise<Value> {
    if (typeof query !== "function") {
      throw new TypeError(`read takes a function, such as () => state.get(key), not ${show(query)}`);
    }
    const call = this.#runtime.calls.begin<Value>(options);
    this.#runtime.reader.read(query, call);
    return call.promise;
  }

  /**
   * Yields the commands that this node applies after an index, in order and without gaps, except for rejected ones. It
   * ends when the node is closed.
   *
   * @throws RaftNodeError `compacted` if the node does not have the next command. It keeps the last 16 MiB that this
   * process has applied, and up to 128 MiB for a running iteration.
   * @example
   * ```js
   * const { state, index } = await node.read(() => ({ state: [...items], index: node.status().appliedCommands }));
   * for await (const { command } of node.follow(index)) console.log(command);
   * ```
   */
  follow(after: number, options: Pick<CallOptions, "signal"> = {}): AsyncIterableIterator<AppliedCommand<Command>> {
    if (!Number.isSafeInteger(after) || after < 0) {
      throw new TypeError(`follow takes the index of the last command that the caller has, not ${show(after)}`);
    }
    checkCallOptions(options, []);
    checkKeys(options, "the options of follow", ["signal"]);
    return this.#runtime.replica.history.follow(after, options.signal);
  }

  /**
   * Streams a backup for `restoreRaftNode`. It includes every command that completed anywhere before this call. The
   * node takes a snapshot for it, and keeps that file until the stream has ended or is destroyed.
   *
   * @param options Limit the wait for the first bytes.
   * @example
   * ```js
   * await pipeline(node.backup(), createWriteStream("state.backup", { flush: true }));
   * ```
   */
  backup(options?: CallOptions): Readable {
    if (options !== undefined) checkCallOptions(options, []);
    const prepare = (): Promise<unknown> => this.read(() => {}, options).then(() => this.snapshot(options));
    const { store, log } = this.#runtime;
    return Readable.from(streamBackup({ store, log, prepare }), { objectMode: false });
  }

  /**
   * Makes a voter the leader. Without an id, any voter other than the current leader takes over. Resolves to the id of
   * the new leader.
   *
   * @throws RaftNodeError `changeRejected` if the node is not a voter, is unreachable or does not take over.
   */
  transferLeadership(id?: NodeId, options?: CallOptions): Promise<NodeId> {
    return this.#runtime.transfers.request(id, options);
  }

  /**
   * Adds a running node as a learner, waits until it has caught up, and makes it a voter, or a read replica if it was
   * opened as one. Resolves once that is committed.
   * For a member, it records a new address. The default timeout starts again whenever the node makes progress. If the
   * call gives up, the node may remain a learner, which does not vote: call `add` again, or `remove`.
   */
  async add(id: NodeId, address: string, options?: CallOptions): Promise<void> {
    await this.#runtime.membership.add("add", id, address, options);
  }

  /**
   * Replaces a member with a running node that has the same id and address, and a new directory. Resolves to true once
   * that is committed, and to false if there was nothing to replace, because that node already is the member. If the
   * call gives up, the node may remain a learner, which does not vote: call `replace` again.
   */
  replace(id: NodeId, options?: CallOptions): Promise<boolean>;
  /** Replaces a member with a running node that has the same id, and a new directory and address. */
  replace(id: NodeId, address: string | undefined, options?: CallOptions): Promise<boolean>;
  replace(id: NodeId, address?: string | CallOptions, options?: CallOptions): Promise<boolean> {
    const { membership } = this.#runtime;
    if (typeof address === "object" && address !== null) return membership.add("replace", id, undefined, address);
    return membership.add("replace", id, address ?? undefined, options);
  }

  /**
   * Removes a member, which then emits `removed` and closes. Resolves to true once that is committed, and to false if
   * there was nothing to remove.
   *
   * @throws RaftNodeError `changeRejected` if the voters that are reachable and up to date would not be a majority of
   * the remaining ones, unless `force` is set.
   */
  remove(id: NodeId, options?: RemoveOptions): Promise<boolean> {
    return this.#runtime.membership.remove(id, options);
  }

  /** Takes a snapshot on this node now, and compacts its log. The default timeout starts again with each record. */
  async snapshot(options?: CallOptions): Promise<SnapshotInfo> {
    return this.#runtime.snapshot(options);
  }

  /** Returns this node's own view. It also works after the node has stopped. */
  status(): NodeStatus {
    return this.#runtime.status();
  }

  /**
   * Rejects new calls, lets pending ones finish for up to an election timeout, and hands over the leadership. Resolves
   * once the state machine is idle and the directory and the port are released, even if the disk is full.
   *
   * @throws RaftNodeError `timeout`, after releasing both, if the state machine is still busy after `timeoutMs`.
   * @throws RaftNodeError `timeout` if a write to the disk hangs for that long. The directory then stays locked until
   * the write ends and the node emits `close`.
   */
  close(): Promise<void> {
    return this.#runtime.close();
  }
}
