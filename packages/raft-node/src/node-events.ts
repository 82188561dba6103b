import type { EventEmitter } from "node:events";
import type { RaftNodeError } from "./errors.ts";
import type { NodeId } from "./members.ts";
import type { MemberInfo, SnapshotInfo } from "./status.ts";

/** The events of a node, with their arguments. */
export interface RaftNodeEvents {
  /** The leader has changed. `leader` is null during an election. A new leader emits it once its state is current. */
  leader: [change: { readonly leader: NodeId | null; readonly isLeader: boolean; readonly term: number }];
  /** This node has learned of a committed membership, or of a member's new metadata. */
  members: [members: readonly MemberInfo[]];
  /** This node has taken a snapshot. */
  snapshot: [snapshot: SnapshotInfo];
  /** Something needs attention, but the node continues. Without a listener, it becomes a process warning. */
  warning: [warning: RaftNodeError];
  /** The node has stopped because of a failure. Without a listener, it is an uncaught exception. */
  error: [error: RaftNodeError];
  /** This node was removed from the group, and closes. */
  removed: [];
  /** The node has released its directory and its port, for any reason. */
  close: [];
}

/** A warning with the same message is repeated at most this often. */
const WARNING_INTERVAL_MS = 60_000;

/** Emits a node's events, each in a microtask of its own, so that a listener cannot disturb the node by throwing. */
export class NodeEvents {
  readonly #emitter: EventEmitter;
  readonly #warnedAtMs = new Map<string, number>();
  #members = "";

  constructor(emitter: EventEmitter<RaftNodeEvents>) {
    this.#emitter = emitter as EventEmitter;
  }

  emit<Name extends keyof RaftNodeEvents>(name: Name, ...values: RaftNodeEvents[Name]): void {
    queueMicrotask(() => this.#emitter.emit(name, ...values));
  }

  /** Emits the members if they differ from the last ones. */
  reportMembers(members: readonly MemberInfo[]): void {
    const before = this.#members;
    this.#members = JSON.stringify(members);
    if (this.#members !== before) this.emit("members", members);
  }

  warn(warning: RaftNodeError): void {
    const nowMs = performance.now();
    for (const [message, atMs] of this.#warnedAtMs) {
      if (nowMs - atMs >= WARNING_INTERVAL_MS) this.#warnedAtMs.delete(message);
    }
    if (this.#warnedAtMs.has(warning.message)) return;
    this.#warnedAtMs.set(warning.message, nowMs);
    if (this.#emitter.listenerCount("warning") > 0) this.emit("warning", warning);
    else process.emitWarning(warning.message, { type: "RaftNodeWarning", code: warning.code });
  }
}
