/** Decides after a first use whether the client may go ahead, which it may only if no job can be skipped or lost. */
import {
  ClientError,
  type Cluster,
  type LedPartition,
  OFFSET_RESET,
  readQueueState,
  withRetries,
} from "@chronik/client";
import { errorCodes } from "@chronik/kafka-protocol";
import { DISCARD_RISK, RETENTION_RISK } from "./readiness.ts";
import { lacksDeadLetters, notVisible } from "./topics.ts";
import type { Use } from "./use.ts";

export interface Attempt {
  /** Why a step was rejected or could not be tried; null if it has succeeded or was not needed. */
  readonly problems: Readonly<Record<"topic" | "group" | "start" | "deadLetters", string | null>>;
  /** Whether the topic sets `chronik.queue.enable=false`. */
  readonly isOptedOut: boolean;
  /** Whether the group was seen to have no `share.isolation.level` of its own. */
  readonly lacksIsolation: boolean;
}

export function notSetUp(topic: string, consequence: string, cause: string): ClientError {
  const advice = "grant the permission or fix the cause, or call setup() once as an administrator";
  return new ClientError("REFUSED", `queue ${topic} is not set up, so ${consequence}: ${cause}; ${advice}`);
}

/**
 * Returns the risks that Apache Kafka has in any case. A producer depends only on the topic, because the jobs wait there
 * for a group that is declared later.
 *
 * @throws ClientError
 */
export async function checkProtection(
  cluster: Cluster,
  use: Use,
  { problems, isOptedOut, lacksIsolation }: Attempt,
): Promise<string[]> {
  const failure = (consequence: string, cause: string) => notSetUp(use.topic, consequence, cause);
  const leader = await withRetries(async () => {
    const state = await askLeader(cluster, use);
    if (state !== null) return state;
    throw problems.topic === null ? notVisible(use.topic) : failure("it has no topic", problems.topic);
  });
  const isKafka = leader.state === null;
  if (!isKafka && !isOptedOut && !leader.isQueue && problems.topic !== null)
    throw failure("its jobs could be skipped, or deleted before they run", problems.topic);

  const discards = problems.deadLetters !== null && lacksDeadLetters(problems.deadLetters);
  const risks = isKafka ? [...(discards ? [DISCARD_RISK] : []), RETENTION_RISK] : [];
  if (!use.isWorker) return risks;
  if (problems.deadLetters !== null && !discards) throw failure("failed jobs cannot be kept", problems.deadLetters);
  if (isKafka && lacksIsolation && problems.group !== null)
    throw failure(`group ${use.group} would run the jobs of aborted transactions`, problems.group);
  if (!isKafka && !isOptedOut) {
    if (leader.isUndeclaredGroup && problems.group !== null)
      throw failure(`group ${use.group} could skip jobs, and discard failed ones`, problems.group);
  } else if (use.fromBeginning && problems.start !== null) {
    const unless = `unless its ${OFFSET_RESET} is earliest (fromBeginning: false accepts that)`;
    throw failure(`a new group ${use.group} would skip the existing jobs, ${unless}`, problems.start);
  }
  return risks;
}

/** Needs only Describe, and only one partition that is online. Returns null if the topic does not exist. */
async function askLeader(cluster: Cluster, { topic, group }: Use): Promise<LedPartition | null> {
  const { errorCode, partitions = [] } = (await cluster.describe([topic])).topics[0] ?? {};
  if (errorCode === errorCodes.UNKNOWN_TOPIC_OR_PARTITION) return null;
  const partition = partitions.find(({ leaderId }) => leaderId >= 0)?.partitionIndex ?? 0;
  return (await readQueueState(cluster, [{ topic, partition }], { shareGroupId: group }))[0]!;
}
