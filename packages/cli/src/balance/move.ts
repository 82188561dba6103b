import { readFile } from "node:fs/promises";
import { addedReplicas, keyOf, type Reassignment, startReassignments, type TopicPartition } from "@chronik/client";
import { counted, textOfFile, UsageError } from "@chronik/common";
import { type Output, printOutcome } from "../output.ts";
import { withCluster } from "../with-cluster.ts";
import { approve, electPreferred, execute, type MoveFlags } from "./execute.ts";
import { isSameOrder, type Layout, movesInProgress, readLayout } from "./layout.ts";
import { obstacleOf } from "./move-progress.ts";
import { listError } from "./plan.ts";

export interface MovePartitionsFlags extends MoveFlags {
  readonly to?: readonly number[];
  readonly file?: string;
  readonly wait: boolean;
}

/** An entry of Kafka's reassignment file. */
interface Target extends TopicPartition {
  readonly replicas: readonly number[];
}

/** `chronik partitions move`. */
export async function movePartitions(
  topic: string | undefined,
  partition: number | undefined,
  flags: MovePartitionsFlags,
  output: Output,
): Promise<number> {
  const targets = await targetsOf(topic, partition, flags);
  const keys = new Set(targets.map(keyOf));
  if (keys.size < targets.length) throw new UsageError(`${flags.file} lists a partition twice`);
  return withCluster(flags, async (cluster) => {
    const context = { cluster, flags, output };
    const layout = await readLayout(cluster);
    const moves = movesTo(targets, layout);
    const replaced = new Set(moves.map(keyOf));
    const adopted = movesInProgress(layout.partitions).filter(
      (move) => keys.has(keyOf(move)) && !replaced.has(keyOf(move)),
    );
    const plan = { layout, moves, adopted };
    if (!(await approve(context, plan, moves.length > 0 ? `Run ${counted(moves.length, "move")}?` : null))) return 0;
    if (!flags.wait) {
      const errors = (await startReassignments(cluster, moves)).flatMap(({ error }) => error?.message ?? []);
      if (errors.length > 0)
        throw listError(`${errors.length} of ${counted(moves.length, "move")} did not start`, errors);
      const line = `started ${counted(moves.length, "move")}; watch them with chronik partitions moves`;
      printOutcome(output, flags, line, { result: "started", moves: moves.length });
      return 0;
    }
    await execute(context, plan);
    await electPreferred(cluster, (each) => keys.has(keyOf(each)));
    const count = moves.length + adopted.length;
    const line = count > 0 ? `completed ${counted(count, "move")}` : "nothing to move";
    printOutcome(output, flags, line, { result: count > 0 ? "moved" : "unchanged", moves: count });
    return 0;
  });
}

export async function targetsOf(
  topic: string | undefined,
  partition: number | undefined,
  { to, file }: Pick<MovePartitionsFlags, "to" | "file">,
): Promise<readonly Target[]> {
  if (topic !== undefined && partition !== undefined && to !== undefined) return [{ topic, partition, replicas: to }];
  if (topic !== undefined || file === undefined)
    throw new UsageError("specify a topic, a partition and --to, or only --file");
  let partitions: unknown;
  try {
    partitions = JSON.parse(textOfFile(await readFile(file), "it"))?.partitions;
  } catch (error) {
    throw new UsageError(`cannot read ${file}: ${(error as Error).message}`);
  }
  if (Array.isArray(partitions) && partitions.every(isTarget)) return partitions;
  const example = '{"partitions": [{"topic": "orders", "partition": 0, "replicas": [1, 2, 3]}]}';
  const invalid = Array.isArray(partitions) ? partitions.findIndex((entry) => !isTarget(entry)) : null;
  const cause = invalid === null ? 'has no list "partitions"' : `has an invalid entry ${invalid + 1} in "partitions"`;
  throw new UsageError(`${file} ${cause}; it must have the form ${example}, with distinct replicas`);
}

function isTarget(entry: Partial<Target> | null): boolean {
  const { topic, partition, replicas } = entry ?? {};
  const isList = Array.isArray(replicas) && replicas.length > 0 && new Set(replicas).size === replicas.length;
  return typeof topic === "string" && Number.isInteger(partition) && isList && replicas.every(Number.isInteger);
}

/** @throws ClientError if a move could not complete. */
function movesTo(targets: readonly Target[], { nodes, partitions }: Layout): Reassignment[] {
  const problems: string[] = [];
  const moves = targets.flatMap(({ topic, partition, replicas: to }) => {
    const from = partitions.get(keyOf({ topic, partition }))?.replicas;
    if (from !== undefined && isSameOrder(from, to)) return [];
    const move = { topic, partition, from: from ?? [], to };
    const unknown = to.find((id) => !nodes.some(({ nodeId }) => nodeId === id));
    const closed = nodes.find(({ nodeId, state }) => state === "cordoned" && addedReplicas(move).includes(nodeId));
    const problem = [
      from === undefined && "the partition does not exist",
      unknown !== undefined && `node ${unknown} is down or not in this cluster`,
      closed !== undefined && `node ${closed.nodeId} is being drained, or its disk is full`,
      obstacleOf(move, partitions, nodes),
    ].find(Boolean);
    if (problem) problems.push(`${keyOf(move)}: ${problem}`);
    return [move];
  });
  if (problems.length > 0) throw listError("nothing was moved", problems);
  return moves;
}
