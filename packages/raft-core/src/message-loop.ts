import type { Caution } from "./caution.ts";
import { type Configuration, isVoter } from "./configuration.ts";
import type { MemberChange, Transition } from "./configuration-change.ts";
import { NO_DATA, type NodeId } from "./entry.ts";
import { invariant, RaftError } from "./error.ts";
import type { TransferResult } from "./leadership-transfer.ts";
import type { MembershipResult } from "./membership.ts";
import type { Message } from "./message.ts";
import type { RaftOptions } from "./options.ts";
import type { RaftLog, RaftNetwork, StateMachine } from "./ports.ts";
import { requireCommands } from "./propose.ts";
import { RawNode, type Ready } from "./raw-node.ts";
import type { ReadIndexRefusal } from "./read-index.ts";
import type { BasicStatus, Leadership, ProposeResult, ReadResult, Status } from "./status.ts";
import { type ReadCallback, WaitingReads } from "./waiting-reads.ts";

/** The node options, ports and callbacks of a {@link MessageLoop}. */
export interface MessageLoopOptions {
  readonly node: Omit<RaftOptions, "log">;
  readonly log: RaftLog;
  readonly network: RaftNetwork;
  /** Required, except on a witness, which must not have one. */
  readonly stateMachine?: StateMachine;
  /** Number of applied entries between snapshots, if the state machine supports them. Default 10,000. */
  readonly snapshotIntervalEntries?: number;
  /** Number of entries retained before a snapshot, for followers that lag slightly. Default 1,000. */
  readonly snapshotKeepEntries?: number;
  /** Called when role, term, leader or readiness changes, after the resulting messages are sent and entries applied. */
  readonly onLeadership?: (leadership: Leadership) => void;
  /** Called when a new configuration takes effect. It is final only once the entry at `index` is applied. */
  readonly onConfiguration?: (configuration: Configuration, index: number) => void;
  /**
   * Called once if storage or the state machine fails or an invariant is broken. The loop has then stopped: it no
   * longer sends, applies or acknowledges anything.
   */
  readonly onFailure?: (error: RaftError) => void;
}

/**
 * Drives a {@link RawNode} over its ports. It processes every input immediately and has no timers: the application
 * calls {@link tick}.
 *
 * The loop is synchronous and re-entrant. A port or callback may call back into it; the call takes effect immediately,
 * and the processing round already in progress handles its output.
 *
 * Invariants: a Ready's write is handed to the log before the rest of that Ready is processed; no port is called after
 * {@link stop} or a failure.
 */
export class MessageLoop {
  readonly #options: MessageLoopOptions;
  readonly #stateMachine: StateMachine;
  readonly #node: RawNode;
  readonly #reads = new WaitingReads();
  readonly #snapshotIntervalEntries: number;
  readonly #snapshotKeepEntries: number;
  #state: "created" | "running" | "stopped" = "created";
  /** True while a caller further up the stack is responsible for processing Readys. */
  #draining = false;
  #applied = 0;
  #snapshotIndex: number;
  #snapshotState: "none" | "preparing" | "prepared" = "none";

  /** @throws {RaftError} `RAFT_OPTIONS_INVALID`, or `RAFT_LOG_INVALID` if the log is inconsistent */
  constructor(options: MessageLoopOptions) {
    const { log } = options;
    const stateMachine = stateMachineOf(options);
    const snapshots = [stateMachine.snapshot, stateMachine.restore].filter((method) => method !== undefined).length;
    if (snapshots === 1)
      throw new RaftError(
        "RAFT_OPTIONS_INVALID",
        "the state machine must implement both snapshot and restore, or neither",
      );
    if (snapshots === 0 && log.snapshot() !== undefined) {
      throw new RaftError(
        "RAFT_OPTIONS_INVALID",
        "the log begins with a snapshot that the state machine cannot restore",
      );
    }
    this.#options = options;
    this.#stateMachine = stateMachine;
    this.#node = new RawNode({ ...options.node, log });
    this.#snapshotIntervalEntries = options.snapshotIntervalEntries ?? 10_000;
    this.#snapshotKeepEntries = options.snapshotKeepEntries ?? 1_000;
    this.#snapshotIndex = log.snapshot()?.index ?? 0;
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

  /** Advances the logical clock by one tick. Call it at regular intervals; a late tick only delays elections. */
  tick(): void {
    if (this.#state === "running") this.#guard(() => this.#node.tick());
  }

  /** See {@link RawNode.quietTicks}. */
  quietTicks(): number {
    return this.#node.quietTicks();
  }

  /** Processes a message from a peer. The message may be malformed. */
  step(message: Message): void {
    if (this.#state === "running") this.#guard(() => this.#node.step(message));
  }

  /**
   * Proposes one or more commands, which are retained without copying. They are accepted all together or not at all. A
   * command is known to be committed only when it is applied, which may never happen if leadership is lost.
   *
   * @throws TypeError unless `data` is a non-empty array of byte arrays. The loop keeps running.
   */
  propose(data: readonly Uint8Array[]): ProposeResult {
    requireCommands(data);
    return this.#call(() => this.#node.propose(data));
  }

  /**
   * Calls back when the state machine can be read linearizably, or with the reason why it cannot. The callback runs
   * exactly once, possibly before this method returns.
   */
  readIndex(callback: ReadCallback): void {
    const readId = this.#reads.add(callback);
    const result = this.#call<{ ok: boolean; reason?: ReadIndexRefusal }>(() => this.#node.readIndex(readId));
    if (!result.ok) this.#reads.reject(readId, result.reason ?? "stopped");
  }

  /** As {@link RawNode.transferLeadership}. */
  transferLeadership(to: NodeId): TransferResult {
    return this.#call(() => this.#node.transferLeadership(to));
  }

  /** As {@link RawNode.changeMembership}. */
  changeMembership(changes: readonly MemberChange[], transition: Transition = "auto"): MembershipResult {
    return this.#call(() => this.#node.changeMembership(changes, transition));
  }

  /** As {@link RawNode.leaveJoint}. */
  leaveJoint(): MembershipResult {
    return this.#call(() => this.#node.leaveJoint());
  }

  /** As {@link RawNode.setInitialVoters}. */
  setInitialVoters(voters: readonly NodeId[]): boolean {
    let isSet = false;
    if (this.#state === "running") {
      this.#guard(() => {
        isSet = this.#node.setInitialVoters(voters);
      });
    }
    return isSet;
  }

  /** @deprecated Use {@link setInitialVoters}. */
  setFounders(voters: readonly NodeId[]): boolean {
    return this.setInitialVoters(voters);
  }

  /** As {@link RawNode.campaign}. */
  campaign(): void {
    if (this.#state === "running") this.#guard(() => this.#node.campaign());
  }

  /** As {@link RawNode.setCaution}. */
  setCaution(caution: Caution | null): void {
    if (this.#state === "running") this.#guard(() => this.#node.setCaution(caution));
  }

  /** As {@link RawNode.forgetLeader}. */
  forgetLeader(): void {
    if (this.#state === "running") this.#guard(() => this.#node.forgetLeader());
  }

  /** As {@link RawNode.reportUnreachable}. */
  reportUnreachable(id: NodeId): void {
    if (this.#state === "running") this.#guard(() => this.#node.reportUnreachable(id));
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
    this.#reads.rejectAll("stopped");
  }

  /** Between {@link start} and {@link stop} or a failure. */
  get running(): boolean {
    return this.#state === "running";
  }

  /** See {@link RawNode.basicStatus}. Also works after the loop has stopped. */
  basicStatus(): BasicStatus {
    return this.#node.basicStatus();
  }

  /** See {@link RawNode.status}. Also works after the loop has stopped. */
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
    if (ready.write !== undefined) {
      this.#options.log.append(ready.write, (error) => this.#written(ready.seq, error));
    }
    for (const message of ready.messages) {
      if (this.#state !== "running") return;
      this.#options.network.send(message);
    }
    this.#apply(ready);
    this.#completeReads(ready.reads);
    if (ready.configuration !== undefined && this.#state === "running") {
      this.#options.onConfiguration?.(ready.configuration.configuration, ready.configuration.index);
    }
    if (ready.leadership !== undefined && this.#state === "running") this.#options.onLeadership?.(ready.leadership);
  }

  #written(seq: number, error: Error | null): void {
    if (this.#state !== "running") return;
    if (error !== null) this.#fail(new RaftError("RAFT_STORAGE_FAILED", "a write to the log failed", error));
    else this.#guard(() => this.#node.appended(seq));
  }

  #apply({ restore, committed }: Ready): void {
    const stateMachine = this.#stateMachine;
    if (this.#state === "running") {
      const applied = restore?.index ?? this.#applied;
      invariant(applied >= this.#applied, "a snapshot never takes the state machine back");
      invariant(committed.length === 0 || committed[0]!.index === applied + 1, "entries are applied in log order");
    }
    try {
      if (restore !== undefined && this.#state === "running") {
        if (stateMachine.restore === undefined) throw new Error("a snapshot arrived that cannot be restored");
        stateMachine.restore(restore.data);
        this.#applied = restore.index;
        this.#snapshotIndex = restore.index;
      }
      for (const entry of committed) {
        if (this.#state !== "running") return;
        if (entry.kind === "command") stateMachine.apply(entry);
        this.#applied = entry.index;
      }
    } catch (error) {
      throw new RaftError("RAFT_STATE_MACHINE_FAILED", "the state machine failed", error);
    }
    if (restore === undefined && committed.length === 0) return;
    this.#node.applied(this.#applied);
    this.#reads.applied(this.#applied);
    this.#takeSnapshot();
  }

  #takeSnapshot(): void {
    const stateMachine = this.#stateMachine;
    if (this.#state !== "running" || stateMachine.snapshot === undefined) return;
    if (this.#applied - this.#snapshotIndex < this.#snapshotIntervalEntries) return;
    if (this.#snapshotState === "none" && stateMachine.prepareSnapshot !== undefined) {
      this.#snapshotState = "preparing";
      stateMachine.prepareSnapshot(() => {
        this.#snapshotState = "prepared";
      });
    }
    if (this.#snapshotState === "preparing") return;
    this.#snapshotState = "none";
    const data = stateMachine.snapshot();
    if (this.#node.compact(data, Math.max(1, this.#applied + 1 - this.#snapshotKeepEntries))) {
      this.#snapshotIndex = this.#applied;
    }
  }

  #completeReads(results: readonly ReadResult[]): void {
    for (const result of results) {
      if (result.ok) this.#reads.confirm(result.readId, result.readIndex, this.#applied);
      else this.#reads.reject(result.readId, result.reason);
    }
  }

  #fail(error: RaftError): void {
    if (this.#state === "stopped") return;
    this.stop();
    this.#options.onFailure?.(error);
  }
}

/** A witness applies nothing; it only compacts its log. */
const WITNESS_STATE_MACHINE: StateMachine = { apply: () => {}, snapshot: () => NO_DATA, restore: () => {} };

function stateMachineOf({ node, stateMachine }: MessageLoopOptions): StateMachine {
  if (node.witness === true) {
    if (stateMachine === undefined) return WITNESS_STATE_MACHINE;
    throw new RaftError("RAFT_OPTIONS_INVALID", "a witness has no state machine");
  }
  if (stateMachine !== undefined) return stateMachine;
  throw new RaftError("RAFT_OPTIONS_INVALID", "stateMachine is required unless the node is a witness");
}
