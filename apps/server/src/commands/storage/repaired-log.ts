/** Access to the log that `chronik log repair` changes. */
import { kafkaBatchFraming } from "@chronik/broker";
import type { Output } from "@chronik/cli";
import { Wal } from "@chronik/wal";
import type { StoredLog } from "@chronik/wal/inspect";
import { Scope, type Task } from "@chronik/wal/internal";
import { nodePorts, nodeTimers } from "@chronik/wal/node";
import { findLogs, qualifiedName } from "./directories.ts";

/** The partition cannot be repaired. The message explains what to do instead. */
export class RepairRejectedError extends Error {
  override readonly name = "RepairRejectedError";
  readonly code = "REPAIR_REFUSED";
}

export function findLog(directory: string, name: string): StoredLog {
  const { logs, wal } = findLogs(directory, name);
  if (wal?.damage) {
    const { message } = wal.damage;
    throw new RepairRejectedError(
      `${message}. First start the node or run chronik journal reset, either of which rebuilds the logs`,
    );
  }
  const namesakes = logs.filter((log) => log.stored !== null);
  if (namesakes.length > 1) {
    const choices = namesakes.map((log) => `${qualifiedName(log)} (${log.directory})`).join(" or ");
    throw new RepairRejectedError(
      `a deleted topic that waits for the backup also has a log ${name}; specify ${choices}`,
    );
  }
  const stored = logs[0]?.stored;
  if (!stored)
    throw new RepairRejectedError(
      `the directory of ${name} belongs to no partition of this node and is ignored at startup`,
    );
  return stored;
}

/** Runs recovery and a clean shutdown on the WAL, after which the checkpoint covers the whole journal. */
export function openAndClose(
  directory: string,
  whileOpen: (wal: Wal) => void | Promise<void> = () => {},
): Promise<void> {
  return new Promise((resolve, reject) => {
    const wal = Wal.open({ ...nodePorts, directory, framing: kafkaBatchFraming, onFailure: reject });
    const close = (settle: () => void) => wal.close((error) => (error ? reject(error) : settle()));
    Promise.resolve(whileOpen(wal)).then(
      () => close(resolve),
      (error: unknown) => close(() => reject(error)),
    );
  });
}

/** Writes out the lost offsets, because a rerun after an interruption cannot tell them. */
export function flushBeforeChange(output: Output): void {
  try {
    output.flush?.();
  } catch (error) {
    // A closed output would otherwise end the command as a success.
    const reason = (error as Error).message;
    throw new RepairRejectedError(`the log was not repaired, because ${reason}; run the command again without a pipe`);
  }
}

/** Runs a scan to its end. */
export function finished<Result>(scan: Task<Result>): Promise<Result> {
  return new Promise((resolve, reject) => new Scope(nodeTimers, { onError: reject }).run(scan, resolve));
}
