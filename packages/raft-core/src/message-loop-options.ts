import type { Configuration } from "./configuration.ts";
import { NO_DATA } from "./entry.ts";
import { RaftError } from "./error.ts";
import type { RaftOptions } from "./options.ts";
import type { RaftLog, RaftNetwork, SnapshotStore, StateMachine } from "./ports.ts";
import type { Leadership } from "./status.ts";

/** The node options, ports and callbacks of a `MessageLoop`. */
export interface MessageLoopOptions {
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
   * Called when a snapshot could not be taken, sent, received or removed. The loop continues, and tries again later.
   * The last such error is also in `MessageLoop.snapshotError`.
   */
  readonly onSnapshotError?: (error: RaftError) => void;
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

/** A witness applies nothing; it only compacts its log. */
const WITNESS_STATE_MACHINE: StateMachine = { apply: () => {}, snapshot: () => NO_DATA, restore: () => {} };

export function stateMachineOf({ node, stateMachine }: MessageLoopOptions): StateMachine {
  if (node.witness === true) {
    if (stateMachine === undefined) return WITNESS_STATE_MACHINE;
    throw new RaftError("RAFT_OPTIONS_INVALID", "a witness has no state machine");
  }
  if (stateMachine !== undefined) return stateMachine;
  throw new RaftError("RAFT_OPTIONS_INVALID", "stateMachine is required unless the node is a witness");
}

export function checkSnapshotSupport({ log, snapshotStore }: MessageLoopOptions, stateMachine: StateMachine): void {
  const methods = [stateMachine.snapshot, stateMachine.restore].filter((method) => method !== undefined).length;
  const invalid = (message: string) => new RaftError("RAFT_OPTIONS_INVALID", message);
  if (snapshotStore !== undefined) {
    if (methods > 0) throw invalid("snapshotStore replaces the state machine's snapshot and restore; remove them");
  } else if (methods === 1) throw invalid("the state machine must implement both snapshot and restore, or neither");
  else if (methods === 0 && log.snapshot() !== undefined) {
    throw invalid("the log begins with a snapshot that the state machine cannot restore");
  }
}
