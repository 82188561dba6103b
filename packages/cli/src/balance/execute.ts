import { ClientError, type Cluster, electPartitionLeaders, keyOf, MoveThrottle, withRetries } from "@chronik/client";
import { formatBytes } from "@chronik/diagnostics";
import { type ConfirmFlags, type ConfirmOptions, confirm } from "../confirm.ts";
import { note } from "../note.ts";
import { type Output, printOutcome } from "../output.ts";
import type { CommandFlags } from "../with-cluster.ts";
import { type PartitionLayout, readLayout, readNodes, readPartitions } from "./layout.ts";
import { MOVE_DEFAULTS } from "./move-defaults.ts";
import { MoveRunner } from "./move-runner.ts";
import { checkFreeSpace, listError, nodeTable, nodeTotals, type Plan, printPlan, unsafeRemovals } from "./plan.ts";
import { ProgressBar } from "./progress-bar.ts";

/** The flags that `addMoveOptions` declares. */
export interface MoveFlags extends CommandFlags, ConfirmFlags {
  /** Bytes per second. */
  readonly throttle?: number;
  readonly batchSize?: number;
  /** Seconds. */
  readonly stallTimeout?: number;
}

/** What every step of a command that moves replicas needs. */
export interface MoveContext {
  readonly cluster: Cluster;
  readonly flags: MoveFlags;
  readonly output: Output;
}

/** Prints the plan and asks for confirmation. Returns false for `--dry-run`. */
export async function approve(
  { cluster, flags, output }: MoveContext,
  plan: Plan,
  question: string | null,
  options?: ConfirmOptions,
): Promise<boolean> {
  if (flags.dryRun || plan.moves.length + plan.adopted.length > 0) printPlan(output, flags, plan);
  checkFreeSpace(plan);
  const unsafe = await unsafeRemovals(cluster, plan.moves, plan.layout.partitions);
  if (unsafe.length > 0) throw listError("nothing was moved", unsafe);
  if (flags.dryRun) return false;
  if (question !== null) await confirm(question, flags, options);
  return true;
}

/** Runs the moves, then removes the throttles that are no longer needed, including those of an interrupted command. */
export async function execute({ cluster, flags, output }: MoveContext, plan: Plan): Promise<void> {
  const { layout, moves: planned, adopted } = plan;
  const throttle = new MoveThrottle(cluster);
  if (planned.length + adopted.length === 0) return throttle.release();
  const earlierRate = await throttle.load();
  const rate = flags.throttle ?? earlierRate;
  if (flags.throttle === undefined && rate !== null) {
    note(`using the throttle of an earlier command, ${formatBytes(rate)}/s; --throttle changes it`);
  }
  for (const nodeId of flags.throttle === undefined ? [] : await throttle.nodesWithOperatorRate()) {
    note(`node ${nodeId} keeps the replication throttle that is already configured for it`);
  }
  const bar = new ProgressBar(output, flags);
  const onInterrupt = () => {
    bar.clear();
    note("interrupted; started moves continue. Run the command again to resume, or chronik partitions cancel");
    // The listener is gone, so the signal now has its default action.
    process.kill(process.pid, "SIGINT");
  };
  process.once("SIGINT", onInterrupt);
  try {
    const { batchSize = MOVE_DEFAULTS.batchSize, stallTimeout = MOVE_DEFAULTS.stallTimeout } = flags;
    const limits = { batchSize, stallTimeoutMs: stallTimeout * 1000 };
    const { partitions } = layout;
    await new MoveRunner(cluster, { planned, adopted, partitions, throttle, rate, bar, ...limits }).run();
  } finally {
    bar.clear();
    process.off("SIGINT", onInterrupt);
    await throttle.release();
  }
}

/** Elects the preferred leaders that are in sync and not cordoned, and waits until the metadata shows them. */
export function electPreferred(
  cluster: Cluster,
  isSelected: (partition: PartitionLayout) => boolean = () => true,
): Promise<void> {
  return withRetries(async () => {
    const up = (await readNodes(cluster)).filter(({ state }) => state === "up").map(({ nodeId }) => nodeId);
    const due = [...(await readPartitions(cluster, null)).values()].filter((partition) => {
      const { replicas, leader, inSync, move } = partition;
      const preferred = replicas[0]!;
      const isEligible = inSync.includes(preferred) && up.includes(preferred);
      return isSelected(partition) && move === null && leader !== preferred && isEligible;
    });
    if (due.length === 0) return;
    const failure = (await electPartitionLeaders(cluster, due, "preferred")).find(({ error }) => error !== null);
    throw failure?.error ?? new ClientError("NOT_NOW", `${keyOf(due[0]!)} is not led by its preferred replica yet`);
  });
}

/** Prints the totals of the nodes and a closing line. */
export async function printResult({ cluster, flags, output }: MoveContext, line: string, result: object) {
  const nodes = nodeTotals(await readLayout(cluster));
  printOutcome(output, flags, [...nodeTable(nodes), line], { ...result, nodes });
}
