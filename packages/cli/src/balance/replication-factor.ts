import { keyOf, readMinInSync } from "@chronik/client";
import { note } from "../note.ts";
import { printOutcome } from "../output.ts";
import { approve, electPreferred, execute, type MoveContext } from "./execute.ts";
import { movesInProgress, readLayout } from "./layout.ts";
import { listError, plannedMoves } from "./plan.ts";

/** `chronik topics alter --replication-factor`. */
export async function changeReplicationFactor(
  context: MoveContext,
  topic: string,
  replicationFactor: number,
): Promise<void> {
  const { cluster, flags, output } = context;
  const { nodes, partitions } = await readLayout(cluster);
  const wanted = [...partitions].map(
    ([key, each]) => [key, each.topic === topic ? { ...each, replicationFactor } : each] as const,
  );
  const layout = { nodes, partitions: new Map(wanted) };
  const moves = plannedMoves(layout, "required");
  const offline = moves.map(keyOf).filter((key) => partitions.get(key)!.leader === null);
  if (offline.length > 0) throw listError("nothing was changed, because these partitions have no leader", offline);
  const replaced = new Set(moves.map(keyOf));
  const adopted = movesInProgress(partitions).filter((move) => move.topic === topic && !replaced.has(keyOf(move)));
  const minInSync = (await readMinInSync(cluster, [topic]))[0]?.[1] ?? 1;
  if (replicationFactor < minInSync) {
    note(
      `topic ${topic} has min.insync.replicas=${minInSync}, which a replication factor of ${replicationFactor} cannot satisfy`,
    );
  }
  const plan = { layout, moves, adopted };
  const question = moves.length > 0 ? `Change the replication factor of topic ${topic} to ${replicationFactor}?` : null;
  if (!(await approve(context, plan, question))) return;
  await execute(context, plan);
  await electPreferred(cluster, (each) => each.topic === topic);
  const line = `topic ${topic} now has a replication factor of ${replicationFactor}`;
  printOutcome(output, flags, line, { topic, result: "altered", replicationFactor });
}
