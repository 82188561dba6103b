import { alterPartitionReassignments, errorCodes, type ResponseOf } from "@chronik/kafka-protocol";
import { cancelReassignments as cancelOperation } from "@chronik/kafka-protocol/internal";
import { ClientError } from "../client-error.ts";
import { type Cluster, RETRY_TIMEOUT_MS, withRetries } from "../cluster.ts";
import { keyOf, type TopicPartition } from "../topics/partitions.ts";
import { unlessUnsupported } from "../unsupported.ts";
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
 * @param partitions If an entry describes a move, a move that has replaced that one is not canceled.
 * @param onThrottleError Receives a failure to remove the throttles, which is otherwise thrown.
 */
export async function cancelReassignments(
  cluster: Cluster,
  partitions?: readonly (TopicPartition | Reassignment)[],
  onThrottleError?: (error: ClientError) => void,
): Promise<ReassignmentOutcome[]> {
  const selected = partitions && new Map(partitions.map((each) => [keyOf(each), each]));
  const moves = (await listReassignments(cluster)).filter((move) => selected?.has(keyOf(move)) ?? true);
  // Apache Kafka does not reject them itself.
  const rejected = new Map(await findUnsafeCancellations(cluster, moves));
  for (const move of moves) {
    const seen = selected?.get(keyOf(move));
    if (seen !== undefined && "to" in seen && !isSameMove(seen, move)) rejected.set(keyOf(move), replacedError(move));
  }
  const allowed = moves.filter((move) => !rejected.has(keyOf(move)));
  const isConditional = partitions?.some((each) => "to" in each) === true;
  const cancel = () => (isConditional ? cancelIfUnchanged(cluster, allowed) : alter(cluster, allowed, () => null));
  // The request is sent even if none is allowed, so that a missing permission is reported first.
  const results = moves.length === 0 ? [] : await cancel();
  const altered = new Map(results.map((outcome) => [keyOf(outcome), outcome]));
  const outcomes = moves.map((move) => altered.get(keyOf(move)) ?? { ...move, error: rejected.get(keyOf(move))! });
  try {
    await new MoveThrottle(cluster).release();
  } catch (error) {
    if (onThrottleError === undefined || !(error instanceof ClientError)) throw error;
    onThrottleError(error);
  }
  return outcomes.filter(({ error }) => error?.kafkaCode !== errorCodes.NO_REASSIGNMENT_IN_PROGRESS);
}

function isSameMove(one: Reassignment, other: Reassignment): boolean {
  const describe = ({ from, to }: Reassignment): string => `${[...from].sort()} ${to}`;
  return describe(one) === describe(other);
}

function replacedError(move: Reassignment): ClientError {
  const problem = `its move has been replaced by one from nodes ${move.from} to ${move.to}, which continues`;
  return new ClientError("REFUSED", `${keyOf(move)}: ${problem}`);
}

/** Apache Kafka has no conditional cancellation, so it receives an unconditional one. */
async function cancelIfUnchanged(cluster: Cluster, moves: readonly Reassignment[]): Promise<ReassignmentOutcome[]> {
  const topics = [...Map.groupBy(moves, ({ topic }) => topic)].map(([name, own]) => ({
    name,
    partitions: own.map(({ partition: partitionIndex, from, to }) => ({ partitionIndex, from, to })),
  }));
  const request = () => cluster.request("any", cancelOperation, { topics, timeoutMs: RETRY_TIMEOUT_MS });
  return (await unlessUnsupported(send(cluster, moves, request))) ?? alter(cluster, moves, () => null);
}

function alter(cluster: Cluster, moves: readonly Reassignment[], targetOf: TargetOf): Promise<ReassignmentOutcome[]> {
  const topics = requestTopics(moves, targetOf);
  const body = { topics, timeoutMs: RETRY_TIMEOUT_MS };
  return send(cluster, moves, () => cluster.request("any", alterPartitionReassignments, body));
}

async function send(
  cluster: Cluster,
  moves: readonly Reassignment[],
  request: () => Promise<ResponseOf<typeof cancelOperation>>,
): Promise<ReassignmentOutcome[]> {
  const { responses } = await withRetries(async () => {
    const response = await request();
    cluster.checkResponse(alterPartitionReassignments, "the reassignments", response);
    return response;
  });
  const errors = partitionErrors(cluster, responses);
  return moves.map((move) => ({ ...move, error: errors.get(keyOf(move)) ?? null }));
}
