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
 * Returns an error, by partition key, for each move that only removes replicas and keeps a corrupt or failed one. A
 * move that adds a replica is safe, because it completes only when that replica has a verified copy.
 */
export async function findUnsafeRemovals(
  cluster: Cluster,
  moves: readonly Reassignment[],
): Promise<ReadonlyMap<string, ClientError>> {
  const errors = new Map<string, ClientError>();
  const removals = moves.filter((move) => addedReplicas(move).length === 0 && move.to.length < move.from.length);
  if (removals.length === 0) return errors;
  const findings = await readFindings(cluster, new Set(removals.flatMap(({ to }) => to)));
  for (const move of removals) {
    const finding = move.to.flatMap((nodeId) => findings.get(nodeId) ?? []).find((each) => mayConcern(each, move));
    if (finding === undefined) continue;
    const cause = finding.topic ? finding.message : `a replica that it keeps may be corrupt (${finding.message})`;
    errors.set(keyOf(move), new ClientError("REFUSED", `${keyOf(move)}: ${cause}; ${ADVICE}`));
  }
  return errors;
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
