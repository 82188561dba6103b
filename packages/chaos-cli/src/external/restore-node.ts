import { setTimeout as sleep } from "node:timers/promises";
import { UNDO } from "./cluster-file.ts";
import type { NodeControl, UndoCommand } from "./node-control.ts";

/** The shares of the timeout for which the three attempts wait for the node. */
export const ATTEMPTS: readonly number[] = [1 / 6, 2 / 6, 3 / 6];
const RETRY_PAUSE_MS = 2000;

/** A node responds, but has not rejoined the cluster. Its process is running, so it needs no start. */
export class NotLiveError extends Error {}

const REMEDIES: Readonly<Record<UndoCommand, string>> = {
  start: "start it yourself",
  resume: "it may still be suspended, so resume it yourself",
  reconnect: "it may still be cut off, so reconnect it yourself",
};

/** Describes a command that has succeeded without bringing its node back. */
export function describeNoReturn(
  command: UndoCommand,
  { nodeId, timeoutMs, reason }: { readonly nodeId: number; readonly timeoutMs: number; readonly reason: string },
): string {
  const [outcome, advice] = command === "start" ? ["come up", "; check its log"] : ["come back", ""];
  const limit = `within ${timeoutMs / 1000} s (${reason})`;
  return `the ${command} command exited with code 0, but node ${nodeId} did not ${outcome} ${limit}${advice}`;
}

export interface NodeRestore {
  readonly nodeId: number;
  readonly node: Pick<NodeControl, "pending" | "fault" | "repair" | "mayStillFail">;
  readonly timeoutMs: number;
  /** Rejects with the reason, unless the node serves clients within this time. */
  awaitReady(timeoutMs: number): Promise<void>;
  onCommand(command: UndoCommand): void;
  onFailure(error: Error): void;
}

/**
 * Undoes a node's faults, and waits until it serves clients. If it does not, it is reconnected, resumed and started,
 * whatever was done to it: its last start may have met a process that was still exiting, or another node's command may
 * have hit it. A node that responds is not started.
 *
 * @returns Why the node is not back and what to do about it, or undefined if it is.
 */
export async function restoreNode(restore: NodeRestore): Promise<string | undefined> {
  const { nodeId, node, timeoutMs } = restore;
  const undo = node.fault && UNDO[node.fault];
  let commands = node.pending;
  let problem: string | undefined;
  for (const share of ATTEMPTS) {
    const failures = new Map<UndoCommand, string>();
    for (const command of commands) {
      restore.onCommand(command);
      const isOwed = node.pending.includes(command) || command === "start";
      const failure = await node.repair(command);
      // A command that is only a precaution may well fail.
      if (failure === undefined || !isOwed) continue;
      restore.onFailure(failure);
      failures.set(command, failure.message);
    }
    const [ready] = await Promise.allSettled([restore.awaitReady(share * timeoutMs)]);
    if (ready.status === "rejected") {
      const reason = (ready.reason as Error).message;
      const noReturn = undo
        ? describeNoReturn(undo, { nodeId, timeoutMs, reason })
        : `it did not serve clients within ${timeoutMs / 1000} s (${reason})`;
      problem = `${[...failures.values()].join("; ") || noReturn}; ${undo ? REMEDIES[undo] : "check its log"}`;
      commands = ready.reason instanceof NotLiveError ? ["reconnect", "resume"] : ["reconnect", "resume", "start"];
    } else if (failures.has("reconnect")) {
      // A node that serves clients needs no start and no resume, but it may still be cut off from some peers.
      problem = `${failures.get("reconnect")}; ${REMEDIES.reconnect}`;
      commands = ["reconnect"];
      await sleep(Math.min(RETRY_PAUSE_MS, share * timeoutMs));
    } else {
      return node.mayStillFail
        ? "it serves clients, but its failed command may still take effect; check it"
        : undefined;
    }
  }
  return problem;
}
