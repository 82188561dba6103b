import { type PlanInput, planMoves } from "@chronik/broker/internal";
import {
  addedReplicas,
  ClientError,
  type Cluster,
  findUnsafeRemovals,
  keyOf,
  type Reassignment,
} from "@chronik/client";
import { counted } from "@chronik/common";
import { formatBytes } from "@chronik/diagnostics";
import { type JsonFlag, type Output, printOutcome } from "../output.ts";
import { table } from "../table.ts";
import type { Layout, NodeLayout, Partitions } from "./layout.ts";
import { progressOf, sum } from "./move-progress.ts";

export interface Plan {
  readonly layout: Layout;
  readonly moves: readonly Reassignment[];
  /** The moves in progress that the command waits for. */
  readonly adopted: readonly Reassignment[];
}

interface NodeTotals {
  replicas: number;
  leaders: number;
  bytes: number;
}

/** Maximum number of partitions in an error, and in a plan without `--dry-run`. */
const NAMED_MAX = 20;

/** @throws ClientError if the planner cannot make a required change. */
export function plannedMoves({ nodes, partitions }: Layout, scope: NonNullable<PlanInput["scope"]>, advice = "") {
  const { moves, blocked } = planMoves({ nodes, partitions: [...partitions.values()], scope });
  if (blocked.length === 0) return moves;
  const lines = blocked.map((each) => `${keyOf(each)}: ${each.reason}`);
  throw listError(`${counted(blocked.length, "partition")} cannot be moved, so nothing was changed${advice}`, lines);
}

/** Returns an error that lists its first details below the summary. */
export function listError(summary: string, details: readonly string[]): ClientError {
  const more = details.length > NAMED_MAX ? [`… and ${details.length - NAMED_MAX} more`] : [];
  return new ClientError("REFUSED", [`${summary}:`, ...details.slice(0, NAMED_MAX), ...more].join("\n  "));
}

/** Returns each node with its totals after the moves in progress and these moves. */
export function nodeTotals({ nodes, partitions }: Layout, moves: readonly Reassignment[] = []) {
  const targets = new Map(moves.map((move) => [keyOf(move), move.to]));
  const totals = new Map(nodes.map(({ nodeId }) => [nodeId, { replicas: 0, leaders: 0, bytes: 0 }]));
  for (const [key, partition] of partitions) {
    for (const [index, nodeId] of (targets.get(key) ?? partition.replicas).entries()) {
      const own = totals.get(nodeId)!;
      own.replicas++;
      own.leaders += Number(index === 0);
      own.bytes += partition.bytes;
    }
  }
  return nodes.map((node): NodeLayout & NodeTotals => ({ ...node, ...totals.get(node.nodeId)! }));
}

/** Formats the totals of the nodes, and how they change. */
export function nodeTable(before: readonly (NodeLayout & NodeTotals)[], after = before): string[] {
  const change = (index: number, name: keyof NodeTotals, format: (amount: number) => string = String) =>
    [...new Set([before, after].map((nodes) => format(nodes[index]![name])))].join(" -> ");
  return table([...before.keys()], {
    NODE: (index) => before[index]!.nodeId,
    STATE: (index) => before[index]!.state,
    ...(before.some(({ rack }) => rack !== null) && { RACK: (index: number) => before[index]!.rack ?? "-" }),
    REPLICAS: (index) => change(index, "replicas"),
    LEADERS: (index) => change(index, "leaders"),
    SIZE: (index) => change(index, "bytes", formatBytes),
  });
}

export function printPlan(output: Output, flags: JsonFlag & { readonly dryRun?: true }, plan: Plan): void {
  const { layout, adopted } = plan;
  const moves = plan.moves.map((move) => ({ ...move, bytes: progressOf(move, layout.partitions).bytes }));
  const before = nodeTotals(layout);
  const after = nodeTotals(layout, moves);
  const shown = flags.dryRun ? moves : moves.slice(0, NAMED_MAX);
  const replicas = sum(moves.map((move) => addedReplicas(move).length));
  const bytes = sum(moves.map((move) => move.bytes));
  const moveTable = table(shown, {
    PARTITION: keyOf,
    FROM: ({ from }) => from.join(),
    TO: ({ to }) => to.join(),
    COPY: (move) => (addedReplicas(move).length > 0 ? formatBytes(move.bytes) : "-"),
  });
  const lines = [
    ...(moves.length > 0 ? moveTable : []),
    ...(shown.length < moves.length ? [`… and ${moves.length - shown.length} more; --dry-run lists all`] : []),
    ...(moves.length > 0 ? [""] : []),
    ...nodeTable(before, after),
    "",
    `plan: ${counted(moves.length, "move")}, copying ${counted(replicas, "replica")} (${formatBytes(bytes)})` +
      (adopted.length > 0 ? `, and ${counted(adopted.length, "move")} already in progress` : ""),
  ];
  printOutcome(output, flags, lines, { result: "planned", moves, inProgress: adopted, bytes, before, after });
  output.flush?.();
}

/** @throws ClientError if a node would grow by more than its free space. */
export function checkFreeSpace({ layout, moves }: Plan): void {
  const before = nodeTotals(layout);
  for (const [index, { nodeId, bytes, freeBytes }] of nodeTotals(layout, moves).entries()) {
    const growth = bytes - before[index]!.bytes;
    if (freeBytes === null || growth <= freeBytes) continue;
    const problem = `node ${nodeId} would grow by ${formatBytes(growth)}, but has only ${formatBytes(freeBytes)} free`;
    throw new ClientError("REFUSED", `${problem}; free up space or add a node`);
  }
}

/** Returns why moves must not start: they keep a corrupt replica and delete the copies that could repair it. */
export async function unsafeRemovals(
  cluster: Cluster,
  moves: readonly Reassignment[],
  partitions: Partitions,
): Promise<string[]> {
  const running = moves.flatMap((move) => partitions.get(keyOf(move))?.move ?? []);
  return [...(await findUnsafeRemovals(cluster, moves, running)).values()].map(({ message }) => message);
}
