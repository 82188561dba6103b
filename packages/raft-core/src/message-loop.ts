import { Applier } from "./applier.ts";
import { isThenable, requireArgument } from "./arguments.ts";
import { callEach } from "./callbacks.ts";
import type { Caution } from "./caution.ts";
import { requireCaution } from "./cautious-election.ts";
import { isVoter } from "./configuration.ts";
import type { MemberChange, Transition } from "./configuration-change.ts";
import type { NodeId } from "./entry.ts";
import { invariant, RaftError } from "./error.ts";
import type { TransferResult } from "./leadership-transfer.ts";
import type { MembershipOptions, MembershipResult } from "./membership.ts";
import type { Message } from "./message.ts";
import { appendLacksCallback, checkPorts, type MessageLoopOptions } from "./message-loop-options.ts";
import { initialConfiguration } from "./options.ts";
import { OwnedBytes, ownMessage } from "./owned-bytes.ts";
import type { LogWrite } from "./ports.ts";
import { requireCommands } from "./propose.ts";
import { RawNode, type Ready, requireNodeId, requireStalledFollower } from "./raw-node.ts";
import type { ReadIndexRefusal } from "./read-index.ts";
import { type SnapshotCallback, Snapshots } from "./snapshots.ts";
import type { BasicStatus, ProposeResult, ReadResult, Status } from "./status.ts";
import { type ReadCallback, WaitingReads } from "./waiting-reads.ts";

interface PendingWrite {
  readonly seq: number;
  readonly write: LogWrite;
  isDone: boolean;
}

/**
 * A Raft node that drives a {@link RawNode} over its ports. It processes every input immediately and has no timers: the
 * application calls {@link tick}. `propose`, `changeMembership` and `transferLeadership` return `{ ok: true, … }`, or
 * `{ ok: false, reason }` if they had no effect. The reason is `stopped` if the loop has not been started, was stopped
 * or has failed.
 *
 * The loop is synchronous and re-entrant. A port or callback may call back into it; the call takes effect immediately,
 * and the processing round already in progress handles its output.
 *
 * Invariants: a Ready's write is handed to the log before the rest of that Ready is processed; no port is called after
 * {@link stop} or a failure.
 */
export class MessageLoop {
  readonly #options: MessageLoopOptions;
  readonly #node: RawNode;
  readonly #reads = new WaitingReads();
  readonly #bytes: OwnedBytes;
  readonly #applier: Applier;
  readonly #snapshots: Snapshots;
  /** The writes that the node does not know to be durable, oldest first. */
  readonly #writes: PendingWrite[] = [];
  #state: "created" | "running" | "stopped" = "created";
  #failure: RaftError | undefined;
  /** True while a caller further up the stack is responsible for processing Readys. */
  #draining = false;

  /** @throws {RaftError} `RAFT_OPTIONS_INVALID`, or `RAFT_LOG_INVALID` if the log is inconsistent */
  constructor(options: MessageLoopOptions) {
    const stateMachine = checkPorts(options);
    const { log, snapshotStore } = options;
    this.#options = options;
    this.#bytes = new OwnedBytes(options.zeroCopy);
    this.#node = new RawNode({ ...options.node, log, storedSnapshots: snapshotStore !== undefined });
    const host = { isRunning: () => this.running, resume: (action: () => void) => this.#resume(action) };
    const onApplied = (index: number) => this.#onApplied(index);
    this.#applier = new Applier({ ...host, stateMachine, snapshotStore, bytes: this.#bytes, onApplied });
    this.#snapshots = new Snapshots({ ...host, options, stateMachine, node: this.#node, applier: this.#applier });
  }

  /**
   * Restores the state machine and applies the entries known to be committed. A single voter campaigns immediately,
   * unless a lease prevents it.
   */
  start(): void {
    invariant(this.#state === "created", "a loop is started once");
    this.#state = "running";
    const { configuration, id } = this.#node.status();
    this.#guard(() => {
      if (configuration.voters.length === 1 && isVoter(configuration, id)) this.#node.campaign();
    });
  }

  /**
   * Advances the logical clock by one tick. Call it at regular intervals; a late tick only delays elections. With a
   * tick every 100 ms, the defaults give a heartbeat every 100 ms, and an election after one to two seconds without a
   * leader.
   */
  tick(): void {
    if (this.#state !== "running") return;
    this.#guard(() => {
      this.#node.tick();
      this.#snapshots.removeUnused();
    });
  }

  /** See {@link RawNode.quietTicks}. */
  quietTicks(): number {
    return this.#node.quietTicks();
  }

  /** Processes a message from a peer. The message may be malformed. Its bytes are copied, unless `zeroCopy` is set. */
  step(message: Message): void {
    if (this.#state !== "running") return;
    this.#guard(() => this.#node.step(this.#options.zeroCopy ? message : ownMessage(message)));
  }

  /**
   * Proposes one or more commands, which are copied. They are accepted all together or not at all. A follower forwards
   * them to the leader, and is not notified if the leader rejects them. A command is known to be committed only when it
   * is applied, which may never happen if leadership is lost.
   *
   * @throws TypeError unless `data` is a non-empty array of byte arrays. The loop keeps running.
   */
  propose(data: readonly Uint8Array[]): ProposeResult {
    requireCommands(data);
    return this.#call(() => this.#node.propose(data.map((command) => this.#bytes.take(command))));
  }

  /**
   * Calls back when the state machine can be read linearizably, or with the reason why it cannot. It works on followers
   * too. The callback runs exactly once, possibly before this method returns.
   *
   * @throws TypeError unless `callback` is a function. The loop keeps running.
   */
  readIndex(callback: ReadCallback): void {
    requireArgument(typeof callback === "function", "readIndex takes a callback", callback);
    const readId = this.#reads.add(callback);
    const result = this.#call<{ ok: boolean; reason?: ReadIndexRefusal }>(() => this.#node.readIndex(readId));
    if (!result.ok) this.#reads.reject(readId, result.reason ?? "stopped");
  }

  /** Hands the leadership to another voter. Call it on the leader. See {@link RawNode.transferLeadership}. */
  transferLeadership(to: NodeId): TransferResult {
    return this.#call(() => this.#node.transferLeadership(to));
  }

  /**
   * Adds, promotes, demotes or removes members. Call it on the leader, because it is not forwarded. The change takes
   * effect immediately, and is final once the entry at the returned index is committed. Removing a node that is not a
   * member is accepted, and leaves the members unchanged.
   *
   * @example
   * ```js
   * const result = loop.changeMembership([{ kind: "addLearner", node: 4 }]);
   * if (!result.ok) console.log(result.reason);
   * ```
   */
  changeMembership(
    changes: readonly MemberChange[],
    transition: Transition = "auto",
    options?: MembershipOptions,
  ): MembershipResult {
    return this.#call(() => this.#node.changeMembership(changes, transition, options));
  }

  /**
   * Takes a snapshot that covers everything applied so far, unless there is one. The callback runs exactly once, when
   * the attempt has failed or just before the write that gives the snapshot to the log.
   */
  takeSnapshot(callback: SnapshotCallback = () => {}): void {
    requireArgument(typeof callback === "function", "takeSnapshot takes a callback", callback);
    this.#snapshots.request(callback);
    this.#resume(() => this.#snapshots.takeIfDue());
    if (this.#state !== "running") this.#snapshots.stop();
  }

  /** Leaves a joint configuration that was entered with `jointExplicit`. Call it on the leader. */
  leaveJoint(): MembershipResult {
    return this.#call(() => this.#node.leaveJoint());
  }

  /** As {@link RawNode.setInitialVoters}. An invalid list throws, and one that contradicts the log stops the loop. */
  setInitialVoters(voters: readonly NodeId[]): boolean {
    const initial = initialConfiguration({ voters });
    let isSet = false;
    if (this.#state === "running") {
      this.#guard(() => {
        isSet = this.#node.setInitialVoters(initial.voters);
      });
    }
    return isSet;
  }

  /** As {@link RawNode.campaign}. */
  campaign(): void {
    if (this.#state === "running") this.#guard(() => this.#node.campaign());
  }

  /** As {@link RawNode.setCaution}. */
  setCaution(caution: Caution | null): void {
    requireCaution(caution);
    if (this.#state === "running") this.#guard(() => this.#node.setCaution(caution));
  }

  /** As {@link RawNode.forgetLeader}. */
  forgetLeader(): void {
    if (this.#state === "running") this.#guard(() => this.#node.forgetLeader());
  }

  /** Reports that the connection to a peer broke, so that the leader probes that peer again. */
  reportUnreachable(id: NodeId): void {
    requireNodeId(id);
    if (this.#state === "running") this.#guard(() => this.#node.reportUnreachable(id));
  }

  /** As {@link RawNode.reportStalled}. */
  reportStalled(id: NodeId, commit: number): void {
    requireStalledFollower(id, commit);
    if (this.#state === "running") this.#guard(() => this.#node.reportStalled(id, commit));
  }

  /**
   * Runs `action` as a batch. Its calls on this loop take effect immediately, but their output is processed together
   * when it returns, in one write and few messages. An error from `action` is rethrown afterwards and does not stop the
   * loop.
   */
  batch(action: () => void): void {
    if (this.#draining) {
      action();
      return;
    }
    this.#draining = true;
    try {
      action();
    } finally {
      this.#draining = false;
      this.#guard(() => {});
    }
  }

  /** Stops the loop. Nothing more is sent or applied, and pending reads fail. */
  stop(): void {
    if (this.#state === "stopped") return;
    this.#state = "stopped";
    callEach([() => this.#reads.rejectAll("stopped"), () => this.#snapshots.stop()], (notify) => notify());
  }

  /** Between {@link start} and {@link stop} or a failure. */
  get running(): boolean {
    return this.#state === "running";
  }

  /** The error that stopped the loop, if any. */
  get failure(): RaftError | undefined {
    return this.#failure;
  }

  /** The last error of a snapshot, until a snapshot has been taken or received. */
  get snapshotError(): RaftError | undefined {
    return this.#snapshots.error;
  }

  /** See {@link RawNode.basicStatus}. Also works after the loop has stopped. */
  basicStatus(): BasicStatus {
    return this.#node.basicStatus();
  }

  /**
   * Returns the role, the term, the indexes, the members and the progress of each peer, as this node sees them. Also
   * works after the loop has stopped.
   */
  status(): Status {
    return this.#node.status();
  }

  #call<R extends { readonly ok: boolean }>(action: () => R): R | { readonly ok: false; readonly reason: "stopped" } {
    let result: R | undefined;
    if (this.#state === "running") {
      this.#guard(() => {
        result = action();
      });
    }
    return result ?? { ok: false, reason: "stopped" };
  }

  /** Runs `action` and processes its output. Any error is a failure of this node and does not reach the caller. */
  #guard(action: () => void): void {
    try {
      action();
      this.#drain();
    } catch (error) {
      this.#fail(
        error instanceof RaftError ? error : new RaftError("RAFT_INVARIANT_BROKEN", "a port or callback threw", error),
      );
    }
  }

  /** Continues after asynchronous work. No further entry is applied until `action` returns. */
  #resume(action: () => void): void {
    if (this.#state === "running") this.batch(() => this.#guard(action));
  }

  #drain(): void {
    if (this.#draining) return;
    this.#draining = true;
    try {
      while (this.#state === "running" && this.#node.hasReady()) this.#process(this.#node.ready());
    } finally {
      this.#draining = false;
    }
  }

  #process(ready: Ready): void {
    const { write, seq } = ready;
    if (write !== undefined) this.#append({ seq, write, isDone: false });
    for (const message of ready.messages) {
      if (this.#state !== "running") return;
      this.#options.network.send(message);
    }
    if (this.#state !== "running") return;
    this.#snapshots.transfer(ready);
    this.#applier.apply(ready);
    this.#completeReads(ready.reads);
    if (ready.configuration !== undefined && this.#state === "running") {
      this.#options.onConfiguration?.(ready.configuration.configuration, ready.configuration.index);
    }
    if (ready.leadership !== undefined && this.#state === "running") this.#options.onLeadership?.(ready.leadership);
  }

  #append(pending: PendingWrite): void {
    const { log } = this.#options;
    const { write } = pending;
    this.#writes.push(pending);
    if (write.compaction !== undefined) this.#snapshots.onWritten(write.compaction.snapshot);
    const result: unknown = log.append(write, (error) => this.#written(pending, error));
    if (!isThenable(result)) return;
    result.then(undefined, (error) => this.#written(pending, error ?? new Error("log.append rejected")));
    if (log.append.length === 1) throw appendLacksCallback();
  }

  #written(pending: PendingWrite, error: Error | null | undefined): void {
    if (this.#state !== "running") return;
    if (error !== null && error !== undefined) {
      this.#fail(new RaftError("RAFT_STORAGE_FAILED", "a write to the log failed", error));
      return;
    }
    pending.isDone = true;
    this.#guard(() => {
      // `appended` covers all earlier writes. If a log finishes a later write first, that one has to wait.
      while (this.#writes[0]?.isDone === true) {
        const { seq, write } = this.#writes.shift()!;
        this.#node.appended(seq);
        if (write.compaction !== undefined) this.#snapshots.onDurable();
      }
    });
  }

  /** Called when the state machine is idle, and has everything up to `index`. */
  #onApplied(index: number): void {
    this.#node.applied(index);
    this.#reads.applied(index);
    this.#snapshots.takeIfDue();
  }

  #completeReads(results: readonly ReadResult[]): void {
    // In the middle of an asynchronous command or restore, the state machine cannot be read.
    const readable = this.#applier.isBusy ? -1 : this.#applier.applied;
    for (const result of results) {
      if (result.ok) this.#reads.confirm(result.readId, result.readIndex, readable);
      else this.#reads.reject(result.readId, result.reason);
    }
  }

  #fail(error: RaftError): void {
    if (this.#state === "stopped") return;
    this.#failure = error;
    callEach([() => this.stop(), () => this.#options.onFailure?.(error)], (notify) => notify());
  }
}
