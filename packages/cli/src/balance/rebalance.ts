import { counted } from "@chronik/common";
import { note } from "../note.ts";
import { type Output, printOutcome } from "../output.ts";
import { withCluster } from "../with-cluster.ts";
import { countHiddenMoves } from "./cancellation.ts";
import { approve, electPreferred, execute, type MoveContext, type MoveFlags, printResult } from "./execute.ts";
import { AS_PERMITTED_USER, hasHiddenTopics, readHiddenMoveCount } from "./hidden-topics.ts";
import { type Layout, movesInProgress, readLayout } from "./layout.ts";
import { cancelMoves, describeMoves, moveTable } from "./moves-in-progress.ts";
import { nodeTable, nodeTotals, plannedMoves } from "./plan.ts";

export interface RebalanceFlags extends MoveFlags {
  readonly status?: true;
  readonly cancel?: true;
}

/** How much of the cluster a layout covers. */
interface Coverage {
  /** False if there are topics that the user may not describe. */
  readonly isComplete: boolean;
  /** Number of moves in progress of those topics. */
  readonly hiddenMoves: number;
}

/** `chronik rebalance`. */
export function rebalance(flags: RebalanceFlags, output: Output): Promise<number> {
  if (flags.cancel) return cancelMoves(undefined, [], flags, output);
  return withCluster(flags, async (cluster) => {
    await rebalanceCluster({ cluster, flags, output }, flags.status ?? false);
    return 0;
  });
}

/** Runs a rebalance, or only shows how much remains. */
export async function rebalanceCluster(context: MoveContext, isStatus: boolean): Promise<void> {
  const { cluster } = context;
  const layout = await readLayout(cluster);
  const pinned = [...layout.partitions.values()].filter(({ pinned, move }) => pinned && move === null).length;
  if (pinned > 0) note(`skipping ${counted(pinned, "partition")} with a replica that is down or out of sync`);
  const hiddenMoves = await readHiddenMoveCount(cluster, layout.partitions);
  const isComplete = hiddenMoves === 0 && !(await hasHiddenTopics(cluster, layout));
  if (!isComplete) note(`the plan and the totals omit the topics that you may not describe; ${AS_PERMITTED_USER}`);
  const coverage = { isComplete, hiddenMoves };
  if (isStatus) await showStatus(context, layout, coverage);
  else await run(context, layout, coverage, pinned > 0);
}

async function run(context: MoveContext, layout: Layout, coverage: Coverage, isPartial: boolean): Promise<void> {
  const plan = { layout, moves: plannedMoves(layout, "all"), adopted: movesInProgress(layout.partitions) };
  const question = plan.moves.length > 0 ? `Run ${counted(plan.moves.length, "move")}?` : null;
  if (!(await approve(context, plan, question))) return;
  await execute(context, plan);
  if (plan.adopted.length > 0) {
    // The plan could not reorder the replicas of partitions that were moving.
    const settled = await readLayout(context.cluster);
    await execute(context, { layout: settled, moves: plannedMoves(settled, "leaders"), adopted: [] });
  }
  await electPreferred(context.cluster);
  const moves = plan.moves.length + plan.adopted.length;
  const done = moves > 0 ? `completed ${counted(moves, "move")}` : "nothing to move";
  const line = `${done}; ${isPartial ? "run the command again when all replicas are in sync" : describeBalanced(coverage)}`;
  await printResult(context, line, { result: moves > 0 ? "rebalanced" : "unchanged", moves });
}

async function showStatus({ cluster, flags, output }: MoveContext, layout: Layout, coverage: Coverage): Promise<void> {
  const nodes = nodeTotals(layout);
  const inProgress = await describeMoves(cluster, layout.partitions, layout.nodes);
  const needed = plannedMoves(layout, "all").length;
  const { isComplete, hiddenMoves } = coverage;
  const isSettled = needed + inProgress.length === 0;
  const summary = isSettled
    ? describeBalanced(coverage)
    : `${counted(inProgress.length, "move")} in progress; chronik rebalance would start ${needed} more`;
  const lines = [...(inProgress.length > 0 ? [...moveTable(inProgress), ""] : []), ...nodeTable(nodes), summary];
  if (hiddenMoves > 0) lines.push(`also in progress: ${countHiddenMoves(hiddenMoves)}`);
  const balanced = isSettled && hiddenMoves === 0;
  printOutcome(output, flags, lines, {
    balanced,
    movesNeeded: needed,
    inProgress,
    omitsTopics: !isComplete,
    hiddenMoves,
    nodes,
  });
}

function describeBalanced({ isComplete }: Coverage): string {
  return isComplete ? "the cluster is balanced" : "the topics that you may describe are balanced";
}
