import { setTimeout as sleep } from "node:timers/promises";
import type { NodeControl, UndoCommand } from "./node-control.ts";

/** The shares of the timeout for which the three attempts wait for the node. */
export const ATTEMPTS: readonly number[] = [1 / 6, 2 / 6, 3 / 6];
const RETRY_PAUSE_MS = 2000;

export interface NodeRestore {
  readonly node: Pick<NodeControl, "pending" | "repair" | "mayStillFail">;
  readonly timeoutMs: number;
  /** Rejects unless the node serves clients within this time. */
  awaitReady(timeoutMs: number): Promise<void>;
  onCommand(command: UndoCommand): void;
  onFailure(error: Error): void;
}

/**
 * Undoes a node's faults, and waits until it serves clients. If it does not, it is reconnected, resumed and started,
 * whatever was done to it: its last start may have met a process that was still exiting, or another node's command may
 * have hit it.
 *
 * @returns Why the node is not back, or undefined if it is.
 */
export async function restoreNode(restore: NodeRestore): Promise<string | undefined> {
  const { node, timeoutMs } = restore;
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
      problem = [...failures.values()].join("; ") || (ready.reason as Error).message;
      commands = ["reconnect", "resume", "start"];
    } else if (failures.has("reconnect")) {
      // A node that serves clients needs no start and no resume, but it may still be cut off from some peers.
      problem = failures.get("reconnect");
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
