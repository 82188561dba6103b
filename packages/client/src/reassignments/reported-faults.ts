/**
 * Estimates from health findings whether a change of replicas could delete the only intact copy. It is the fallback of
 * `dry-run.ts`.
 */

import { ClientError } from "../client-error.ts";
import { type Cluster, withRetries } from "../cluster.ts";
import { readHealth } from "../node-report.ts";
import { keyOf } from "../topics/partitions.ts";
import { within } from "../within.ts";
import { addedReplicas, type Reassignment } from "./list.ts";
import { type ReportedFinding as Finding, isBeyondRepair, isReplicaFault, mayConcern } from "./replica-findings.ts";

const TIMEOUT_MS = 5000;
const ADVICE =
  "the replicas to be removed may have the only intact copy. Wait until chronik status no longer reports it, follow " +
  "the advice there, or keep other replicas. If their nodes are permanently lost, first drop the corrupt batches " +
  "with chronik log repair --drop-corrupt";
const NO_LEADER =
  "while an original replica is offline, a new one may have the only intact copy. First bring it back; if it is " +
  "permanently lost, start all other replicas and run chronik partitions elect <topic> <partition> --unclean, which " +
  "continues with the longest live log and discards the rest";
const MAYBE_LOST =
  "a topic that you may not describe has lost its only in-sync replica. If it is this one, a new replica may have the " +
  "only intact copy; run this as a user who may describe all topics";
const NONE_IN_SYNC = "only new replicas are in sync, and canceling would delete them; wait for an original to catch up";

/**
 * Returns an error, by partition key, for each move that deletes replicas without waiting for a verified copy, while a
 * replica that it relies on is corrupt, failed or offline.
 *
 * @param running The moves in progress that `moves` replace. Their new replicas are deleted at once unless kept.
 */
export async function estimateUnsafeRemovals(
  cluster: Cluster,
  moves: readonly Reassignment[],
  running: readonly Reassignment[] = [],
): Promise<ReadonlyMap<string, ClientError>> {
  const errors = new Map<string, ClientError>();
  const replaced = await withInSync(cluster, running);
  const removals = moves.map((move) => ({ move, ...neededReplicas(move, replaced.get(keyOf(move))) }));
  const nodeIds = new Set(removals.flatMap(({ all, oneOf }) => [...all, ...oneOf]));
  const findings = await readFindings(cluster, nodeIds);
  // A node that fails meanwhile reports no findings, so the leaders are read afterward.
  const current = await withInSync(cluster, running);
  for (const move of moves) {
    const now = current.get(keyOf(move));
    if (now?.hasLeader !== false || !dropsCopy(move, now)) continue;
    errors.set(keyOf(move), new ClientError("REFUSED", `${keyOf(move)}: ${NO_LEADER}`));
  }
  for (const { move, all, oneOf } of removals) {
    const before = replaced.get(keyOf(move));
    const isHidden = before !== undefined && before.inSync === undefined;
    // Every node reports a lost replica. It matters only where the missing leader cannot be seen.
    const counts = (each: Finding) => mayConcern(each, move) && (each.kind !== "lostReplica" || isHidden);
    const findingsOf = (nodeId: number) => findings.get(nodeId)?.filter(counts) ?? [];
    const waiting = oneOf.map((nodeId) => findingsOf(nodeId).find((each) => !isBeyondRepair(each)));
    const finding = all.flatMap(findingsOf)[0] ?? (waiting.includes(undefined) ? undefined : waiting[0]);
    if (finding === undefined) continue;
    const cause = finding.topic ? finding.message : `a replica that it keeps may be corrupt (${finding.message})`;
    const reason = finding.kind === "lostReplica" ? MAYBE_LOST : `${cause}; ${ADVICE}`;
    errors.set(keyOf(move), new ClientError("REFUSED", `${keyOf(move)}: ${reason}`));
  }
  return errors;
}

/** Returns an error, by partition key, for each of these moves in progress that must not be canceled now. */
export async function estimateUnsafeCancellations(
  cluster: Cluster,
  moves: readonly Reassignment[],
): Promise<ReadonlyMap<string, ClientError>> {
  const reversals = moves.map((move) => ({ ...move, to: move.from }));
  const errors = new Map(await estimateUnsafeRemovals(cluster, reversals, moves));
  for (const [key, { from, inSync }] of await withInSync(cluster, moves)) {
    if (errors.has(key) || inSync === undefined || from.some((id) => inSync.includes(id))) continue;
    errors.set(key, new ClientError("REFUSED", `${key}: ${NONE_IN_SYNC}`));
  }
  return errors;
}

interface RunningMove extends Reassignment {
  /** Undefined if the caller may not describe the topic. */
  readonly inSync: readonly number[] | undefined;
  readonly hasLeader: boolean;
}

function dropsCopy({ to }: Reassignment, running: Reassignment): boolean {
  return addedReplicas(running).some((id) => !to.includes(id));
}

/** The replicas that a change relies on. */
interface Needed {
  /** Each of these must be intact. */
  readonly all: readonly number[];
  /** Unless the list is empty, at least one of these must be intact. */
  readonly oneOf: readonly number[];
}

/** If a move adds a replica, `all` is empty: the original replicas remain until the new one has a verified copy. */
function neededReplicas(move: Reassignment, running: RunningMove | undefined): Needed {
  const added = running ? addedReplicas(running) : [];
  const from = running ? [...running.from, ...added.filter((id) => running.inSync?.includes(id) ?? true)] : move.from;
  const all = addedReplicas({ ...move, from }).length === 0 && move.to.length < from.length ? move.to : [];
  if (running === undefined || !dropsCopy(move, running)) return { all, oneOf: [] };
  // In a topic that the caller may not describe, any original replica may be the only one in sync.
  if (running.inSync === undefined) return { all: [...all, ...running.from], oneOf: [] };
  // Even a partial copy can have the batches that the in-sync replicas have lost.
  return { all, oneOf: running.inSync.filter((id) => running.from.includes(id) || move.to.includes(id)) };
}

async function withInSync(cluster: Cluster, moves: readonly Reassignment[]): Promise<Map<string, RunningMove>> {
  if (moves.length === 0) return new Map();
  const { brokers, topics } = await withRetries(() => cluster.describe([...new Set(moves.map(({ topic }) => topic))]));
  const described = new Map(
    topics.flatMap(({ name, partitions }) =>
      partitions.map((each) => [keyOf({ topic: name!, partition: each.partitionIndex }), each] as const),
    ),
  );
  return new Map(
    moves.map((move) => {
      const found = described.get(keyOf(move));
      // In a topic that the caller may not describe, any replica that is down may be the last one in sync.
      const hasLeader = found
        ? found.leaderId >= 0
        : move.from.every((id) => brokers.some(({ nodeId }) => nodeId === id));
      return [keyOf(move), { ...move, inSync: found?.isrNodes, hasLeader }];
    }),
  );
}

/** Returns the replica findings of those nodes that are up. Apache Kafka reports none. */
async function readFindings(cluster: Cluster, nodeIds: ReadonlySet<number>): Promise<Map<number, Finding[]>> {
  if (nodeIds.size === 0) return new Map();
  const read = async (nodeId: number): Promise<Finding[]> => {
    const health = await within(TIMEOUT_MS, readHealth(cluster, nodeId));
    return health?.findings.filter((each) => isReplicaFault(each) || each.kind === "lostReplica") ?? [];
  };
  return withRetries(async () => {
    const live = (await cluster.describe([])).brokers.filter(({ nodeId }) => nodeIds.has(nodeId));
    return new Map(await Promise.all(live.map(async ({ nodeId }) => [nodeId, await read(nodeId)] as const)));
  });
}
