import { setTimeout as sleep } from "node:timers/promises";
import { isRetriableError } from "@chronik/client";
import { formatAddress, nodeClock } from "@chronik/common";
import { deadlineMsOf, underDeadline } from "../deadline.ts";
import { note, printsJson } from "../note.ts";
import { type Output, printOutcome } from "../output.ts";
import type { ExitStatus } from "../run-command.ts";
import { type CommandFlags, type Connection, readConnection } from "../with-cluster.ts";
import type { ClusterStatus } from "./cluster-status.ts";
import { readStatus, unreachable } from "./read-status.ts";
import { formatLine, statusLines } from "./status-lines.ts";
import { type Watcher, watch } from "./watch.ts";

export interface StatusFlags extends CommandFlags {
  /** Seconds. */
  readonly wait?: number;
  readonly watch?: true;
}

type ReadStatus = () => Promise<ClusterStatus>;

const WAIT_POLL_MS = 500;

/**
 * `chronik status`. Returns 0 if the cluster is healthy, otherwise 1.
 *
 * @param watcher For tests.
 */
export async function showStatus(flags: StatusFlags, output: Output, watcher?: Watcher): Promise<ExitStatus> {
  const connection = await readConnection(flags);
  const { cluster } = connection;
  const read = () => readStatus(cluster, connectionArgs(flags));
  try {
    if (flags.watch) return await watch(() => readOrUnreachable(read), flags, output, watcher);
    const status = flags.wait === undefined ? await readNow(connection, read) : await untilHealthy(read, flags.wait);
    printOutcome(output, flags, statusLines(status).flatMap(formatLine), status);
    return status.healthy ? 0 : 1;
  } finally {
    cluster.close();
  }
}

/** Repeats the options that select the cluster, so that a suggested command does not reach another one. */
function connectionArgs({ bootstrapServer, commandConfig }: StatusFlags): string[] {
  return [
    ...(bootstrapServer ? ["-b", bootstrapServer.map(formatAddress).join()] : []),
    ...(commandConfig ? ["--command-config", commandConfig] : []),
  ];
}

function readNow(connection: Connection, read: ReadStatus): Promise<ClusterStatus> {
  return underDeadline(deadlineMsOf(connection), async () => {
    // Fail immediately if no broker is reachable.
    await connection.cluster.describe([]);
    return read();
  });
}

/** Returns the first healthy status, or the last one at the deadline. Prints the first problem whenever it changes. */
async function untilHealthy(read: ReadStatus, seconds: number): Promise<ClusterStatus> {
  const deadlineMs = nodeClock.monotonicMs() + seconds * 1000;
  let printed = "";
  for (;;) {
    const status = await readOrUnreachable(read);
    const leftMs = deadlineMs - nodeClock.monotonicMs();
    if (status.healthy || leftMs <= 0) return status;
    const [problem = ""] = status.problems;
    if (problem !== printed && !printsJson()) note(`waiting: ${problem}`);
    printed = problem;
    await sleep(Math.min(WAIT_POLL_MS, leftMs));
  }
}

/** Reports an unreachable cluster as a status. Non-retriable errors, such as a wrong password, are thrown. */
async function readOrUnreachable(read: ReadStatus): Promise<ClusterStatus> {
  try {
    return await read();
  } catch (error) {
    if (!isRetriableError(error)) throw error;
    return unreachable(error as Error);
  }
}
