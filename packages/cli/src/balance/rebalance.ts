import { counted } from "@chronik/common";
import { note } from "../note.ts";
import { type Output, printOutcome } from "../output.ts";
import { withCluster } from "../with-cluster.ts";
import { approve, electPreferred, execute, type MoveContext, type MoveFlags, printResult } from "./execute.ts";
import { type Layout, movesInProgress, readLayout } from "./layout.ts";
import { cancelMoves, describeMoves, moveTable } from "./moves-in-progress.ts";
import { nodeTable, nodeTotals, plannedMoves } from "./plan.ts";

export interface RebalanceFlags extends MoveFlags {
  readonly status?: true;
  readonly cancel?: true;
}

/** `chronik rebalance`. */
export function rebalance(flags: RebalanceFlags, output: Output): Promise<number> {
  if (flags.cancel) return cancelMoves(undefined, [], flags, output);
  return withCluster(flags, async (cluster) => {
    const layout = await readLayout(cluster);
    const pinned = [...layout.partitions.values()].filter(({ pinned, move }) => pinned && move === null).length;
    if (pinned > 0) note(`skipping ${counted(pinned, "partition")} with a replica that is down or out of sync`);
    if (flags.status) await showStatus({ cluster, flags, output }, layout);
    else await run({ cluster, flags, output }, layout, pinned > 0);
    return 0;
  });
}

async function run(context: MoveContext, layout: Layout, isPartial: boolean): Promise<void> {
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
  const line = `${done}; ${isPartial ? "run the command again when all replicas are in sync" : "the cluster is balanced"}`;
  await printResult(context, line, { result: moves > 0 ? "rebalanced" : "unchanged", moves });
}

async function showStatus({ cluster, flags, output }: MoveContext, layout: Layout): Promise<void> {
  const nodes = nodeTotals(layout);
  const inProgress = await describeMoves(cluster, layout.partitions, layout.nodes);
  const needed = plannedMoves(layout, "all").length;
  const balanced = needed + inProgress.length === 0;
  const summary = balanced
    ? "the cluster is balanced"
    : `${counted(inProgress.length, "move")} in progress; chronik rebalance would start ${needed} more`;
  const lines = [...(inProgress.length > 0 ? [...moveTable(inProgress), ""] : []), ...nodeTable(nodes), summary];
  printOutcome(output, flags, lines, { balanced, movesNeeded: needed, inProgress, nodes });
}
