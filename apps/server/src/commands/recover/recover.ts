import { resolve } from "node:path";
import { promisify } from "node:util";
import type { MetaProperties } from "@chronik/broker/internal";
import { nodeRandom } from "@chronik/broker/node";
import { planRecovery, type RecoveryPlan, recoverQuorum } from "@chronik/broker/recovery";
import type { Output } from "@chronik/cli";
import { counted, existingDirectory } from "@chronik/common";
import type { Survivor } from "@chronik/raft-core";
import { nodeDisk, nodeTimers } from "@chronik/wal/node";
import { lockDirectory, requireMeta } from "../storage/stopped-node.ts";
import { findMachineDirectories } from "./machine-directories.ts";
import { rankAmong, readSurvivor } from "./survivor-record.ts";

export interface RecoverFlags {
  readonly json?: true;
  /** Files with the `--json` output of other survivors. */
  readonly compare?: readonly string[];
  readonly yes?: true;
  /** Recover from this node even if another survivor has more data. */
  readonly acceptLoss?: true;
}

/** The quorum cannot be recovered from this directory. The message explains what to do instead. */
export class RecoveryRejectedError extends Error {
  override readonly name = "RecoveryRejectedError";
  readonly code = "RECOVERY_REFUSED";
}

/** The data directories of the other nodes on the same machine, by node id. */
type Neighbors = ReadonlyMap<number, string>;

/** The survivors, best recovery source first. */
type Ranking = ReturnType<typeof rankAmong>;

/** Maximum number of partitions listed per category. */
const NAMED_MAX = 20;

/**
 * `chronik member recover`: makes a stopped node the only voter after a majority of the voters is permanently lost.
 * Without `--yes`, only prints what would be lost. Returns the exit code.
 *
 * @throws UsageError, RecoveryRejectedError, or the file system's error.
 */
export async function recoverMember(argument: string, flags: RecoverFlags, output: Output): Promise<number> {
  const directory = existingDirectory(argument);
  const meta = requireMeta(directory);
  const advice = "if the cluster cannot recover on its own, stop the node first";
  const locks = [await lockDirectory(directory, RecoveryRejectedError, advice)];
  try {
    const alone = planOf(directory, meta);
    const neighbors = findMachineDirectories(resolve(directory), meta, alone.sameMachine);
    for (const path of neighbors.values()) locks.push(await lockDirectory(path, RecoveryRejectedError, advice));
    const plan = neighbors.size === 0 ? alone : planOf(directory, meta, [...neighbors.keys()]);
    const sameMachine = neighbors.size === 0 ? {} : { sameMachine: survivorsIn(neighbors) };
    const { clusterInstanceId, survivor } = plan;
    const own = { clusterId: meta.clusterId, clusterInstanceId, survivor, ...sameMachine };
    if (flags.json) {
      output.json(own);
      return 0;
    }
    const ranked = rankAmong([own, ...(await Promise.all((flags.compare ?? []).map(readSurvivor)))]);
    printPlan(plan, meta, neighbors, output);
    const kept = keptDirectories(plan, ranked).filter((nodeId) => !neighbors.has(nodeId));
    printDirectories(plan, neighbors, kept, output);
    const objection = compare(ranked, plan, neighbors, flags, output);
    if (objection !== null && !(flags.yes && flags.acceptLoss)) throw new RecoveryRejectedError(objection);
    if (!flags.yes) {
      output.line("Dry run: nothing was changed. Add --yes to recover.");
      return 0;
    }
    await execute(directory, meta.nodeId);
    output.line(
      `Node ${meta.nodeId} is now the only voter. Start ${neighbors.size === 0 ? "it" : "the nodes of this machine"}, ` +
        `then ${kept.length === 0 ? "" : `${nodeList(kept, "node")} with the existing data, and `}the other nodes with ` +
        "empty data directories: they join and become voters automatically.",
    );
    return 0;
  } finally {
    for (const lock of locks) await lock.release();
  }
}

/** Omits nodes without usable metadata. Their replicas still count. */
function survivorsIn(neighbors: Neighbors): Survivor[] {
  return [...neighbors].flatMap(([nodeId, path]) => {
    const plan = planRecovery({ disk: nodeDisk, dataDir: path, nodeId });
    return "refusal" in plan ? [] : [plan.survivor];
  });
}

function planOf(directory: string, { nodeId }: MetaProperties, intactNodes: readonly number[] = []): RecoveryPlan {
  const plan = planRecovery({ disk: nodeDisk, dataDir: directory, nodeId }, intactNodes);
  if (!("refusal" in plan)) return plan;
  const reasons = {
    soleVoter: `node ${nodeId} is already the only voter of its cluster; start it normally`,
    notMember: `${directory} does not list node ${nodeId} as a cluster member. Recover from another node`,
    witness: `node ${nodeId} stores no metadata. Recover from another node`,
  } as const;
  throw new RecoveryRejectedError(reasons[plan.refusal]);
}

function printPlan(
  { survivor, report, ...plan }: RecoveryPlan,
  { nodeId, clusterId }: MetaProperties,
  neighbors: Neighbors,
  output: Output,
): void {
  const { voters } = report.previousConfiguration;
  const { assumedCommitted } = report;
  const here = neighbors.size === 0 ? "this node" : "this machine";
  output.line(`Node ${nodeId} would become the only voter of cluster ${clusterId}, using the data in this directory.`);
  output.line(
    `Do this only if a majority of the voters (${voters.join(", ")}) is permanently lost. Otherwise, restart them.`,
  );
  output.line("");
  for (const id of plan.sameMachine) {
    const path = neighbors.get(id);
    const fate = path === undefined ? "its data directory was NOT found" : `keep its data directory, ${path}`;
    output.line(`  Node ${id} runs on this machine too: ${fate}`);
  }
  output.line(
    `  Metadata: ${counted(plan.topicCount, "topic")}; ${survivor.lastIndex} entries, of which ${survivor.commit} ` +
      "are known to be committed.",
  );
  if (assumedCommitted !== undefined) {
    output.line(
      `  Entries after ${assumedCommitted.from - 1} may never have been committed, but would be treated as committed.`,
    );
  }
  output.line("  LOST: committed metadata that did not reach this node, such as recently created topics.");
  if (plan.heldLevel !== undefined) {
    output.line(`  The feature level would be held at ${plan.heldLevel} until you run: chronik features finalize`);
  }
  output.line(`  Partitions with all acknowledged records, according to this node's metadata: ${plan.complete.length}`);
  printPartitions(`Partitions that would be offline because ${here} may lack records`, plan.behind, output);
  printPartitions(`Partitions that would be offline because ${here} has no replica`, plan.elsewhere, output);
  if (plan.behind.length + plan.elsewhere.length > 0) {
    output.line("  Once all nodes are up, bring each offline partition back with its remaining data:");
    output.line("    chronik partitions elect <topic> <partition> --unclean --bootstrap-server <host:port>");
    output.line("  chronik status then reports their losses until you run chronik partitions acknowledge-loss.");
  }
  if (plan.deleted !== undefined) {
    printPartitions(
      `Partitions of deleted topics whose last records ${here} and the backup may lack`,
      plan.deleted,
      output,
    );
    output.line("  They cannot have an election. chronik status shows how to restore the rest of their topics.");
  }
}

/**
 * Returns the other survivors that keep their data directories, which may hold the only copies of partitions. They
 * cannot if the operator recovers from a worse survivor, because its log may lack entries that they have applied.
 */
function keptDirectories(plan: RecoveryPlan, ranked: Ranking): number[] {
  const ids = ranked.map(({ survivor }) => survivor.id);
  if (ids[0] !== plan.survivor.id && survivingMajority(plan, ranked) === null) return [];
  return ids.filter((id) => id !== plan.survivor.id).sort((a, b) => a - b);
}

function printDirectories(plan: RecoveryPlan, neighbors: Neighbors, kept: readonly number[], output: Output): void {
  const lost = plan.report.excludedVoters.filter((voter) => !neighbors.has(voter) && !kept.includes(voter));
  if (kept.length > 0) output.line(`  Keep the data of the surviving ${nodeList(kept, "node")}.`);
  if (lost.length > 0) {
    const nodes = nodeList(lost, "Node");
    output.line(`  ${nodes} must never be started with the old data directory again, only with an empty one.`);
  }
  output.line("");
}

function nodeList(ids: readonly number[], noun: "node" | "Node"): string {
  return `${noun}${ids.length === 1 ? "" : "s"} ${ids.join(", ")}`;
}

/** Returns the voters among the survivors, or null if they are no majority. */
function survivingMajority({ report }: RecoveryPlan, ranked: Ranking): number[] | null {
  const { voters } = report.previousConfiguration;
  const left = voters.filter((voter) => ranked.some(({ survivor }) => survivor.id === voter));
  return 2 * left.length > voters.length ? left : null;
}

function printPartitions(which: string, partitions: readonly string[], output: Output): void {
  if (partitions.length === 0) return;
  const more = partitions.length > NAMED_MAX ? ", …" : "";
  output.line(`  ${which}: ${partitions.length} (${partitions.slice(0, NAMED_MAX).join(", ")}${more})`);
}

/** Returns the reason not to recover from this node, or null if there is none. */
function compare(
  ranked: Ranking,
  plan: RecoveryPlan,
  neighbors: Neighbors,
  flags: RecoverFlags,
  output: Output,
): string | null {
  const { voters } = plan.report.previousConfiguration;
  if (flags.compare === undefined) {
    if (voters.length > 2) {
      output.line(
        "If another node still has its data directory, compare first: run this command there with --json > " +
          "<file>, then here with --compare <file>, also together with --yes. That node then keeps its records.",
      );
    }
    if (neighbors.size === 0) return null;
  }
  output.line("Survivors, best recovery source first:");
  for (const { survivor, complete } of ranked) {
    const warning = complete ? "" : "; LACKS entries that another survivor knows to be committed";
    output.line(
      `  node ${survivor.id}: ${survivor.lastIndex} entries, last term ${survivor.terms.at(-1)!.term}${warning}`,
    );
  }
  const left = survivingMajority(plan, ranked);
  if (left !== null) {
    return (
      `nodes ${left.join(", ")} are a majority of the voters ${voters.join(", ")}: start them with their ` +
      "existing data directories, and nothing is lost"
    );
  }
  const best = ranked[0]!.survivor.id;
  if (best === plan.survivor.id) return null;
  const there = neighbors.get(best) ?? "there";
  return `node ${best} has more data than this node: recover from ${there}, or discard that data with --yes --accept-loss`;
}

function execute(directory: string, nodeId: number): Promise<void> {
  const target = { disk: nodeDisk, dataDir: directory, nodeId, incarnation: nodeRandom.uuid() };
  return promisify(recoverQuorum)({ ...target, defer: nodeTimers.defer, timers: nodeTimers });
}
