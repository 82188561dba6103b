import { describe } from "./arguments.ts";
import type { Configuration } from "./configuration.ts";
import { NO_DATA } from "./entry.ts";
import { RaftError } from "./error.ts";
import { LOG_READER_METHODS, type RaftOptions, requirePort } from "./options.ts";
import type { RaftLog, RaftNetwork, SnapshotStore, StateMachine } from "./ports.ts";
import type { Leadership } from "./status.ts";

/** The node options, ports and callbacks of a `MessageLoop`. */
export interface MessageLoopOptions {
  /** The node's id, initial members, timeouts and limits. */
  readonly node: Omit<RaftOptions, "log">;
  readonly log: RaftLog;
  readonly network: RaftNetwork;
  /** Required, except on a witness, which must not have one. */
  readonly stateMachine?: StateMachine;
  /** Streams snapshots from and to storage of their own, instead of the state machine's `snapshot` and `restore`. */
  readonly snapshotStore?: SnapshotStore;
  /** Number of applied entries between snapshots. Default 10,000. With `Infinity`, only `takeSnapshot` takes one. */
  readonly snapshotIntervalEntries?: number;
  /** Number of entries retained before a snapshot, for followers that lag slightly. Default 1,000. */
  readonly snapshotKeepEntries?: number;
  /** Maximum memory of those entries. Default: no limit. */
  readonly snapshotKeepBytes?: number;
  /**
   * Shares bytes with the application instead of copying them. Neither the application nor its ports may then modify a
   * command, a received message or a chunk that the loop still uses. The log retains the whole buffer of which a
   * command is a view. Default false.
   */
  readonly zeroCopy?: boolean;
  /**
   * Called when a snapshot could not be taken, sent, received or removed. The loop continues, and tries again later.
   * The last such error is also in `MessageLoop.snapshotError`.
   */
  readonly onSnapshotError?: (error: RaftError) => void;
  /** Called when role, term, leader or readiness changes, after the resulting messages are sent and entries applied. */
  readonly onLeadership?: (leadership: Leadership) => void;
  /**
   * Called when a configuration takes effect, which is as soon as its entry is in this node's log, or a snapshot from
   * the leader brings it. If a new leader overwrites the uncommitted entry, this is called again with the configuration
   * that then applies. A change is final once `status().commit` reaches `index` without such a replacement. This is not
   * called for the configuration with which a node starts, and a node that catches up may skip some.
   */
  readonly onConfiguration?: (configuration: Configuration, index: number) => void;
  /**
   * Called once if a write fails, if `apply`, `restore` or a callback throws, or if an invariant is broken. The loop
   * has then stopped permanently: it sends, applies and acknowledges nothing. The error is also in
   * `MessageLoop.failure`.
   */
  readonly onFailure?: (error: RaftError) => void;
}

/** A witness applies nothing; it only compacts its log. */
const WITNESS_STATE_MACHINE: StateMachine = { apply: () => {}, snapshot: () => NO_DATA, restore: () => {} };

/** The numeric options of snapshots, with their defaults. */
export interface SnapshotPolicy {
  readonly intervalEntries: number;
  readonly keep: { readonly entries: number; readonly bytes: number };
}

/**
 * Checks the ports and callbacks, and returns the state machine.
 *
 * @throws {RaftError} `RAFT_OPTIONS_INVALID`
 */
export function checkPorts(options: MessageLoopOptions): StateMachine {
  if (!options?.node) throw invalid("the node options are missing");
  const { log, network, snapshotStore } = options;
  requirePort("log", log, [...LOG_READER_METHODS, "append"]);
  if (log.append.length === 1 && describe(log.append) === "[object AsyncFunction]") throw appendLacksCallback();
  requirePort("network", network, ["send"]);
  if (snapshotStore !== undefined) {
    if (options.node.witness === true) throw invalid("a witness has no snapshotStore");
    requirePort("snapshotStore", snapshotStore, ["take", "restore", "read", "receive", "remove"]);
  }
  requireOptionalFunctions(options, ["onSnapshotError", "onLeadership", "onConfiguration", "onFailure"]);
  const { zeroCopy = false } = options;
  if (typeof zeroCopy !== "boolean") throw invalid(`zeroCopy is ${describe(zeroCopy)}: not a boolean`);
  const stateMachine = stateMachineOf(options);
  requirePort("stateMachine", stateMachine, ["apply"]);
  requireOptionalFunctions(stateMachine, ["prepareSnapshot", "snapshot", "restore"]);
  checkSnapshotSupport(options, stateMachine);
  return stateMachine;
}

/** The error for a log that returns a promise instead of calling back, for which the node would wait forever. */
export function appendLacksCallback(): RaftError {
  return invalid("log.append(write, done) must call done when the write is durable; a promise does not replace it");
}

/** @throws {RaftError} `RAFT_OPTIONS_INVALID` */
export function snapshotPolicyOf(options: MessageLoopOptions): SnapshotPolicy {
  const limit = (name: `snapshot${"IntervalEntries" | "KeepEntries" | "KeepBytes"}`, standard: number): number => {
    const value = options[name] ?? standard;
    if (typeof value === "number" && value >= 0) return Math.ceil(value);
    throw invalid(`${name} is ${describe(value)}: not a number of at least 0`);
  };
  return {
    intervalEntries: limit("snapshotIntervalEntries", 10_000),
    keep: { entries: limit("snapshotKeepEntries", 1000), bytes: limit("snapshotKeepBytes", Number.POSITIVE_INFINITY) },
  };
}

function stateMachineOf({ node, stateMachine }: MessageLoopOptions): StateMachine {
  if (node.witness === true) {
    if (stateMachine === undefined) return WITNESS_STATE_MACHINE;
    throw invalid("a witness has no state machine");
  }
  // Every function has a method named `apply`, so a function would pass as a state machine.
  if (stateMachine?.apply === Function.prototype.apply) {
    throw invalid("stateMachine is a function: pass an object, such as { apply }");
  }
  if (stateMachine !== undefined) return stateMachine;
  throw invalid("stateMachine is required unless the node is a witness");
}

function checkSnapshotSupport({ log, snapshotStore }: MessageLoopOptions, stateMachine: StateMachine): void {
  const methods = [stateMachine.snapshot, stateMachine.restore].filter(Boolean).length;
  if (snapshotStore !== undefined) {
    if (methods > 0) throw invalid("snapshotStore replaces the state machine's snapshot and restore; remove them");
  } else if (methods === 1) throw invalid("the state machine must implement both snapshot and restore, or neither");
  else if (methods === 0 && log.snapshot() !== undefined) {
    throw invalid("the log begins with a snapshot that the state machine cannot restore");
  }
}

function requireOptionalFunctions<Owner>(owner: Owner, names: readonly (keyof Owner & string)[]): void {
  for (const name of names) {
    const value = owner[name];
    if (value != null && typeof value !== "function") throw invalid(`${name} is ${describe(value)}: not a function`);
  }
}

function invalid(what: string): RaftError {
  return new RaftError("RAFT_OPTIONS_INVALID", what);
}
