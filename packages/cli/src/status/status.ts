import { setTimeout as sleep } from "node:timers/promises";
import { type Cluster, isRetriableError } from "@chronik/client";
import { nodeClock } from "@chronik/common";
import { withIsWell } from "../deprecated.ts";
import { note, printsJson } from "../note.ts";
import { type Output, printOutcome } from "../output.ts";
import type { ExitStatus } from "../run-command.ts";
import { type CommandFlags, readConnection } from "../with-cluster.ts";
import type { ClusterStatus } from "./cluster-status.ts";
import { readStatus, unreachable } from "./read-status.ts";
import { formatLine, statusLines } from "./status-lines.ts";
import { type Watcher, watch } from "./watch.ts";

export interface StatusFlags extends CommandFlags {
  /** Seconds. */
  readonly wait?: number;
  readonly watch?: true;
}

const WAIT_POLL_MS = 500;

/**
 * `chronik status`. Returns 0 if the cluster is healthy, otherwise 1.
 *
 * @param watcher For tests.
 */
export async function showStatus(flags: StatusFlags, output: Output, watcher?: Watcher): Promise<ExitStatus> {
  const { cluster } = await readConnection(flags);
  try {
    if (flags.watch) return await watch(() => readOrUnreachable(cluster), flags, output, watcher);
    const status = flags.wait === undefined ? await readNow(cluster) : await untilHealthy(cluster, flags.wait);
    printOutcome(output, flags, statusLines(status).map(formatLine), withIsWell(status));
    return status.healthy ? 0 : 1;
  } finally {
    cluster.close();
  }
}

async function readNow(cluster: Cluster): Promise<ClusterStatus> {
  // Fail immediately if no broker is reachable.
  await cluster.describe([]);
  return readStatus(cluster);
}

/** Returns the first healthy status, or the last one at the deadline. Prints the first problem whenever it changes. */
async function untilHealthy(cluster: Cluster, seconds: number): Promise<ClusterStatus> {
  const deadlineMs = nodeClock.monotonicMs() + seconds * 1000;
  let printed = "";
  for (;;) {
    const status = await readOrUnreachable(cluster);
    const leftMs = deadlineMs - nodeClock.monotonicMs();
    if (status.healthy || leftMs <= 0) return status;
    const [problem = ""] = status.problems;
    if (problem !== printed && !printsJson()) note(`waiting: ${problem}`);
    printed = problem;
    await sleep(Math.min(WAIT_POLL_MS, leftMs));
  }
}

/** Reports an unreachable cluster as a status. Non-retriable errors, such as a wrong password, are thrown. */
async function readOrUnreachable(cluster: Cluster): Promise<ClusterStatus> {
  try {
    return await readStatus(cluster);
  } catch (error) {
    if (!isRetriableError(error)) throw error;
    return unreachable(error as Error);
  }
}
