import {
  type Cluster,
  cancelReassignments,
  keyOf,
  listReassignments,
  MoveThrottle,
  type ReassignmentOutcome,
} from "@chronik/client";
import { counted } from "@chronik/common";
import type { ConfirmFlags } from "../confirm.ts";
import { confirm } from "../confirm.ts";
import { Failures } from "../failures.ts";
import { note } from "../note.ts";
import { type Output, printOutcome } from "../output.ts";
import { formatBytes } from "../status/status-lines.ts";
import { type Columns, printTable, table } from "../table.ts";
import { type CommandFlags, withCluster } from "../with-cluster.ts";
import { movesInProgress, type NodeLayout, type Partitions, readNodes, readPartitions } from "./layout.ts";
import { type MoveProgress, obstacleOf, progressOf } from "./move-progress.ts";
import { selectPartitions } from "./selection.ts";

type DescribedMove = MoveProgress & { readonly stalled: string | null };

const COLUMNS: Columns<DescribedMove> = {
  PARTITION: keyOf,
  FROM: ({ from }) => from.join(),
  TO: ({ to }) => to.join(),
  COPIED: ({ copiedBytes, bytes }) => `${formatBytes(copiedBytes)} of ${formatBytes(bytes)}`,
  STATE: ({ stalled }) => (stalled === null ? "copying" : `stalled: ${stalled}`),
};

export function describeMoves(partitions: Partitions, nodes: readonly NodeLayout[]): DescribedMove[] {
  return movesInProgress(partitions).map((move) => {
    return { ...progressOf(move, partitions), stalled: obstacleOf(move, partitions, nodes) };
  });
}

export function moveTable(moves: readonly DescribedMove[]): string[] {
  return table(moves, COLUMNS);
}

/** `chronik partitions moves`. */
export function listMoves(flags: CommandFlags, output: Output): Promise<number> {
  return withCluster(flags, async (cluster) => {
    printTable(output, flags, describeMoves(await readPartitions(cluster, null), await readNodes(cluster)), COLUMNS);
    return 0;
  });
}

/** `chronik partitions cancel` and `chronik rebalance --cancel`. */
export function cancelMoves(
  topic: string | undefined,
  numbers: readonly number[],
  flags: CommandFlags & ConfirmFlags,
  output: Output,
): Promise<number> {
  return withCluster(flags, async (cluster) => {
    const moves = (await listReassignments(cluster)).filter(await selectPartitions(cluster, topic, numbers));
    if (moves.length === 0) note("no moves are in progress");
    if (flags.dryRun) {
      for (const move of moves) {
        printOutcome(output, flags, `would cancel the move of ${keyOf(move)}`, { ...move, result: "wouldCancel" });
      }
      return 0;
    }
    if (moves.length > 0)
      await confirm(`Cancel ${counted(moves.length, "move")} and discard the partial copies?`, flags);
    const failures = new Failures();
    // Without a selection, this includes the moves that a running command has started in the meantime.
    const outcomes = await cancelReassignments(cluster, topic === undefined ? undefined : moves);
    for (const { error, ...move } of outcomes) {
      if (error !== null) failures.add(error);
      else printOutcome(output, flags, `canceled the move of ${keyOf(move)}`, { ...move, result: "canceled" });
    }
    await noteUncheckedThrottle(cluster, outcomes);
    failures.end();
    return 0;
  });
}

/** Warns if the caller may not see, and so has not removed, a throttle of the canceled moves. */
export async function noteUncheckedThrottle(cluster: Cluster, outcomes: readonly ReassignmentOutcome[]): Promise<void> {
  const reason = await new MoveThrottle(cluster).uncheckedReason(outcomes.filter(({ error }) => error === null));
  if (reason !== null) note(reason);
}
