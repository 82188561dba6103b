import { addedReplicas, type Cluster, keyOf, listReassignments, reportedFault, reportedStall } from "@chronik/client";
import { counted } from "@chronik/common";
import { formatBytes } from "@chronik/diagnostics";
import type { ConfirmFlags } from "../confirm.ts";
import { confirm } from "../confirm.ts";
import { note } from "../note.ts";
import { type Output, printOutcome } from "../output.ts";
import { type Columns, printTable, table } from "../table.ts";
import { type CommandFlags, withAdminCluster } from "../with-cluster.ts";
import { cancel, countHiddenMoves, previewCancellation } from "./cancellation.ts";
import { AS_PERMITTED_USER, readHiddenMoveCount } from "./hidden-topics.ts";
import { isLive, movesInProgress, type NodeLayout, type Partitions, readNodes, readPartitions } from "./layout.ts";
import { isVerifying, type MoveProgress, obstacleOf, progressOf } from "./move-progress.ts";
import { readFindings } from "./node-findings.ts";
import { selectPartitions } from "./selection.ts";

interface DescribedMove extends MoveProgress {
  readonly stalled: string | null;
  /** A corrupt or failed replica of the partition. It blocks a new replica that has yet to copy those records. */
  readonly fault: string | null;
  readonly isVerifying: boolean;
  /** False if the leader has not reported its size, so that `bytes` may be too low. */
  readonly isSizeKnown: boolean;
  /** False if a new replica is on a down node, so that `copiedBytes` may be too low. */
  readonly isCopiedKnown: boolean;
}

const COLUMNS: Columns<DescribedMove> = {
  PARTITION: keyOf,
  FROM: ({ from }) => from.join(),
  TO: ({ to }) => to.join(),
  COPIED: ({ copiedBytes, bytes, isSizeKnown, isCopiedKnown }) =>
    `${isCopiedKnown ? formatBytes(copiedBytes) : "?"} of ${isSizeKnown ? formatBytes(bytes) : "?"}`,
  STATE: ({ stalled, fault, isVerifying }) => {
    if (stalled !== null) return `stalled: ${stalled}`;
    if (fault !== null) return `may be stalled: ${fault}`;
    return isVerifying ? "verifying" : "copying";
  },
};

export async function describeMoves(
  cluster: Cluster,
  partitions: Partitions,
  nodes: readonly NodeLayout[],
): Promise<DescribedMove[]> {
  const moves = movesInProgress(partitions);
  if (moves.length === 0) return [];
  const findings = (await readFindings(cluster, nodes)) ?? [];
  if (findings.some(({ kind, isLocal, topic }) => kind === "stalledMove" && isLocal && topic === null)) {
    note("more moves are stalled than shown: a node names at most ten, and only in topics that you may describe");
  }
  return moves.map((move) => {
    const { leader, sizes } = partitions.get(keyOf(move))!;
    return {
      ...progressOf(move, partitions),
      stalled: obstacleOf(move, partitions, nodes) ?? reportedStall(move, findings),
      fault: reportedFault(move, findings),
      isVerifying: isVerifying(move, partitions),
      isSizeKnown: leader !== null && sizes.has(leader),
      isCopiedKnown: addedReplicas(move).every((id) => isLive(id, nodes)),
    };
  });
}

export function moveTable(moves: readonly DescribedMove[]): string[] {
  return table(moves, COLUMNS);
}

/** `chronik partitions moves`. */
export function listMoves(flags: CommandFlags, output: Output): Promise<number> {
  return withAdminCluster(flags, async (cluster) => {
    await printMoves(cluster, flags, output);
    return 0;
  });
}

/** Lists the moves of the topics that the user may describe, and counts the others. */
export async function printMoves(cluster: Cluster, flags: CommandFlags, output: Output): Promise<void> {
  const partitions = await readPartitions(cluster, null);
  const moves = await describeMoves(cluster, partitions, await readNodes(cluster));
  const hiddenMoves = await readHiddenMoveCount(cluster, partitions);
  printTable(output, flags, moves, COLUMNS);
  if (hiddenMoves > 0) note(`the list omits ${countHiddenMoves(hiddenMoves)}; ${AS_PERMITTED_USER}`);
}

/** `chronik partitions cancel` and `chronik rebalance --cancel`. */
export function cancelMoves(
  topic: string | undefined,
  numbers: readonly number[],
  flags: CommandFlags & ConfirmFlags,
  output: Output,
): Promise<number> {
  return withAdminCluster(flags, async (cluster) => {
    const moves = (await listReassignments(cluster)).filter(await selectPartitions(cluster, topic, numbers));
    if (moves.length === 0) note("no moves are in progress");
    if (moves.length > 0 && !flags.dryRun)
      await confirm(`Cancel ${counted(moves.length, "move")} and discard the partial copies?`, flags);
    // Without a selection, this includes the moves that a running command has started in the meantime.
    const selected = topic === undefined ? undefined : moves;
    const done = await (flags.dryRun ? previewCancellation(cluster, moves) : cancel(cluster, selected));
    const [verb, result] = flags.dryRun ? ["would cancel", "wouldCancel"] : ["canceled", "canceled"];
    for (const move of done.moves)
      printOutcome(output, flags, `${verb} the move of ${keyOf(move)}`, { ...move, result });
    if (done.hiddenMoves > 0) note(`${verb} ${countHiddenMoves(done.hiddenMoves)}`);
    done.failures.end();
    return 0;
  });
}
