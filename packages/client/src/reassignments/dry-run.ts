/** Predicts which changes of replicas a broker rejects, above all those that could delete the only intact copy. */

import { errorCodes } from "@chronik/kafka-protocol";
import { checkReassignments } from "@chronik/kafka-protocol/internal";
import type { ClientError } from "../client-error.ts";
import { type Cluster, withRetries } from "../cluster.ts";
import { unlessUnsupported } from "../unsupported.ts";
import { partitionErrors, requestTopics, type TargetOf } from "./alter-request.ts";
import type { Reassignment } from "./list.ts";
import { estimateUnsafeCancellations, estimateUnsafeRemovals } from "./reported-faults.ts";

/** Longer than a broker waits for the reports of the replicas. */
const TIMEOUT_MS = 8000;

/** Errors by partition key. */
type Rejections = ReadonlyMap<string, ClientError>;

/**
 * Returns an error for each of these moves that must not start now.
 *
 * @param running The moves in progress that `moves` replace.
 */
export async function findUnsafeRemovals(
  cluster: Cluster,
  moves: readonly Reassignment[],
  running: readonly Reassignment[] = [],
): Promise<Rejections> {
  return (await dryRun(cluster, moves, ({ to }) => to)) ?? estimateUnsafeRemovals(cluster, moves, running);
}

/** Returns an error for each of these moves in progress that must not be canceled now. */
export async function findUnsafeCancellations(cluster: Cluster, moves: readonly Reassignment[]): Promise<Rejections> {
  return (await dryRun(cluster, moves, () => null)) ?? estimateUnsafeCancellations(cluster, moves);
}

/** Returns null if the cluster does not support dry runs or has no quorum, or if the caller may not alter it. */
async function dryRun(
  cluster: Cluster,
  moves: readonly Reassignment[],
  targetOf: TargetOf,
): Promise<Rejections | null> {
  if (moves.length === 0) return new Map();
  const body = { topics: requestTopics(moves, targetOf), timeoutMs: TIMEOUT_MS };
  return withRetries(async () => {
    const response = await unlessUnsupported(cluster.request("any", checkReassignments, body));
    if (response === null) return null;
    if (response.errorCode === errorCodes.CLUSTER_AUTHORIZATION_FAILED) return null;
    if (response.errorCode === errorCodes.REQUEST_TIMED_OUT) return null;
    cluster.checkResponse(checkReassignments, "the reassignments", response);
    if (response.responses.length === 0) return null;
    // Other errors mean that the move has ended or its topic was deleted, which the caller need not prevent.
    const errors = [...partitionErrors(cluster, response.responses)];
    return new Map(errors.filter(([, { kafkaCode }]) => kafkaCode === errorCodes.INVALID_REPLICA_ASSIGNMENT));
  });
}
