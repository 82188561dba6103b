import { alterPartitionReassignments, errorCodes } from "@chronik/kafka-protocol";
import { ClientError } from "../client-error.ts";
import { type Cluster, RETRY_TIMEOUT_MS, withRetries } from "../cluster.ts";
import { keyOf, type TopicPartition } from "../topics/partitions.ts";
import { partitionErrors, requestTopics, type TargetOf } from "./alter-request.ts";
import { findUnsafeCancellations } from "./dry-run.ts";
import { listReassignments, type Reassignment } from "./list.ts";
import { MoveThrottle } from "./throttle.ts";

export interface ReassignmentOutcome extends Reassignment {
  /** Null if the cluster accepted the change. */
  readonly error: ClientError | null;
}

/** Starts reassignments, or changes the targets of those in progress. Retries during a controller failover. */
export function startReassignments(cluster: Cluster, moves: readonly Reassignment[]): Promise<ReassignmentOutcome[]> {
  return moves.length === 0 ? Promise.resolve([]) : alter(cluster, moves, ({ to }) => to);
}

/**
 * Cancels the reassignments of these partitions (default: all), and removes the throttles that were set for them.
 * Omits partitions that are not being reassigned. A cancellation fails if a new replica may have the only intact copy
 * of a batch.
 *
 * @param onThrottleError Receives a failure to remove the throttles, which is otherwise thrown.
 */
export async function cancelReassignments(
  cluster: Cluster,
  partitions?: readonly TopicPartition[],
  onThrottleError?: (error: ClientError) => void,
): Promise<ReassignmentOutcome[]> {
  const keys = partitions && new Set(partitions.map(keyOf));
  const moves = (await listReassignments(cluster)).filter((move) => keys?.has(keyOf(move)) ?? true);
  // A cluster below feature level 19 does not reject them itself.
  const unsafe = await findUnsafeCancellations(cluster, moves);
  const allowed = moves.filter((move) => !unsafe.has(keyOf(move)));
  // The request is sent even if none is allowed, so that a missing permission is reported first.
  const results = moves.length === 0 ? [] : await alter(cluster, allowed, () => null);
  const altered = new Map(results.map((outcome) => [keyOf(outcome), outcome]));
  const outcomes = moves.map((move) => altered.get(keyOf(move)) ?? { ...move, error: unsafe.get(keyOf(move))! });
  try {
    await new MoveThrottle(cluster).release();
  } catch (error) {
    if (onThrottleError === undefined || !(error instanceof ClientError)) throw error;
    onThrottleError(error);
  }
  return outcomes.filter(({ error }) => error?.kafkaCode !== errorCodes.NO_REASSIGNMENT_IN_PROGRESS);
}

async function alter(
  cluster: Cluster,
  moves: readonly Reassignment[],
  targetOf: TargetOf,
): Promise<ReassignmentOutcome[]> {
  const topics = requestTopics(moves, targetOf);
  const { responses } = await withRetries(async () => {
    const response = await cluster.request("any", alterPartitionReassignments, { topics, timeoutMs: RETRY_TIMEOUT_MS });
    cluster.checkResponse(alterPartitionReassignments, "the reassignments", response);
    return response;
  });
  const errors = partitionErrors(cluster, responses);
  return moves.map((move) => ({ ...move, error: errors.get(keyOf(move)) ?? null }));
}
