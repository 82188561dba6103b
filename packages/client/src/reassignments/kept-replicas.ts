/** Keeps a change of replicas from deleting the intact copies that a corrupt replica still needs for its repair. */
import { describeLogDirs, errorCodes } from "@chronik/kafka-protocol";
import { ClientError } from "../client-error.ts";
import { type Cluster, withRetries } from "../cluster.ts";
import type { HealthReport } from "../health.ts";
import { keyOf, type TopicPartition } from "../topics/partitions.ts";
import { within } from "../within.ts";
import { addedReplicas, type Reassignment } from "./list.ts";

type Finding = HealthReport["findings"][number];

const TIMEOUT_MS = 5000;
const KINDS = ["corruptReplica", "failedReplica"];
const ADVICE =
  "the replicas to be removed may have the only intact copy. Wait until chronik status no longer reports it, follow " +
  "the advice there, or keep other replicas";

/**
 * Returns an error, by partition key, for each move that deletes replicas without waiting for a verified copy, while a
 * replica that it relies on is corrupt or failed.
 *
 * @param running The moves in progress. A move of the same partition replaces one, and drops its new replicas at once.
 */
export async function findUnsafeRemovals(
  cluster: Cluster,
  moves: readonly Reassignment[],
  running: readonly Reassignment[] = [],
): Promise<ReadonlyMap<string, ClientError>> {
  const errors = new Map<string, ClientError>();
  const keys = new Set(moves.map(keyOf));
  const replaced = await readNewReplicas(
    cluster,
    running.filter((move) => keys.has(keyOf(move))),
  );
  const removals = moves.map((move) => ({ move, needed: neededReplicas(move, replaced.get(keyOf(move))) }));
  const nodeIds = new Set(removals.flatMap(({ needed }) => needed));
  if (nodeIds.size === 0) return errors;
  const findings = await readFindings(cluster, nodeIds);
  for (const { move, needed } of removals) {
    const finding = needed.flatMap((nodeId) => findings.get(nodeId) ?? []).find((each) => mayConcern(each, move));
    if (finding === undefined) continue;
    const cause = finding.topic ? finding.message : `a replica that it keeps may be corrupt (${finding.message})`;
    errors.set(keyOf(move), new ClientError("REFUSED", `${keyOf(move)}: ${cause}; ${ADVICE}`));
  }
  return errors;
}

/**
 * A move in progress, with the new replicas that may have the only intact copy of a batch. One that is up and not in
 * sync has none, because a repair has already asked it. So a move that corruption stalls stays cancelable.
 */
interface RunningMove {
  readonly from: readonly number[];
  readonly inSync: readonly number[];
  readonly down: readonly number[];
}

/** Returns the replicas that must be intact. A move that adds a replica removes others only after a verified copy. */
function neededReplicas(move: Reassignment, running: RunningMove | undefined): readonly number[] {
  if (running?.down.some((nodeId) => !move.to.includes(nodeId))) return running.from;
  const from = running ? [...running.from, ...running.inSync] : move.from;
  return addedReplicas({ ...move, from }).length === 0 && move.to.length < from.length ? move.to : [];
}

async function readNewReplicas(cluster: Cluster, moves: readonly Reassignment[]): Promise<Map<string, RunningMove>> {
  if (moves.length === 0) return new Map();
  const names = [...new Set(moves.map(({ topic }) => topic))];
  const { brokers, topics } = await withRetries(() => cluster.describe(names));
  const isrs = new Map<string, readonly number[]>();
  for (const { name, partitions } of topics) {
    for (const each of partitions) isrs.set(keyOf({ topic: name!, partition: each.partitionIndex }), each.isrNodes);
  }
  return new Map(
    moves.map((move) => {
      const added = addedReplicas(move);
      // If the caller may not describe the topic, any new replica may be in sync.
      const inSync = added.filter((nodeId) => isrs.get(keyOf(move))?.includes(nodeId) ?? true);
      const down = added.filter((nodeId) => !brokers.some((broker) => broker.nodeId === nodeId));
      return [keyOf(move), { from: move.from, inSync, down }];
    }),
  );
}

/** Returns the replica findings of those nodes that are up. Apache Kafka and older versions report none. */
function readFindings(cluster: Cluster, nodeIds: ReadonlySet<number>): Promise<Map<number, Finding[]>> {
  const read = async (nodeId: number): Promise<Finding[]> => {
    try {
      const request = cluster.request(nodeId, describeLogDirs, { topics: [], includeHealth: true });
      const response = await within(TIMEOUT_MS, request);
      cluster.checkResponse(describeLogDirs, `node ${nodeId}`, response);
      return response.health?.findings.filter(({ kind }) => KINDS.includes(kind)) ?? [];
    } catch (error) {
      if (error instanceof ClientError && error.kafkaCode === errorCodes.UNSUPPORTED_VERSION) return [];
      throw error;
    }
  };
  return withRetries(async () => {
    const live = (await cluster.describe([])).brokers.filter(({ nodeId }) => nodeIds.has(nodeId));
    return new Map(await Promise.all(live.map(async ({ nodeId }) => [nodeId, await read(nodeId)] as const)));
  });
}

/** A finding counts unless it names another partition. The one that sums up a long report names none. */
function mayConcern(finding: Finding, { topic, partition }: TopicPartition): boolean {
  if (finding.topic && finding.topic !== topic) return false;
  const named = /^the replica of \S+-(\d+) on /.exec(finding.message)?.[1];
  return named === undefined || Number(named) === partition;
}
