import { deleteRecords, errorCodes } from "@chronik/kafka-protocol";
import { ClientError } from "../client-error.ts";
import { type Cluster, withRetries } from "../cluster.ts";
import { describeMirror } from "../mirror/mirror.ts";
import { unlessUnsupported } from "../unsupported.ts";
import { findLeaders, type TopicPartition } from "./partitions.ts";
import { requireUnprotected } from "./protection.ts";

export interface Trim extends TopicPartition {
  /** The first offset to keep, or `LATEST` to delete all records. */
  readonly offset: number;
}

/** How long a leader waits for its followers. Shorter than the client's request timeout. */
const TIMEOUT_MS = 20_000;

/** DeleteRecords responses carry no error messages. */
const REASONS: Readonly<Record<number, string>> = {
  [errorCodes.POLICY_VIOLATION]: "records can be deleted only if the topic's cleanup.policy includes delete",
  [errorCodes.INVALID_TOPIC_EXCEPTION]: "records of an internal topic cannot be deleted",
};

const UNCONFIRMED = "the records may already be deleted, but not every replica has confirmed it; run chronik status";

/** Deletes the records before an offset in each partition, and waits until the replicas have done so too. */
export function trimPartitions(cluster: Cluster, trims: readonly Trim[]): Promise<void> {
  return withRetries(async () => {
    const leaders = await findLeaders(cluster, trims);
    await Promise.all([...leaders].map(([leader, led]) => trimOnLeader(cluster, leader, led)));
  });
}

async function trimOnLeader(cluster: Cluster, leader: number, trims: readonly Trim[]): Promise<void> {
  const topics = [...Map.groupBy(trims, ({ topic }) => topic)].map(([name, own]) => {
    return { name, partitions: own.map(({ partition, offset }) => ({ partitionIndex: partition, offset })) };
  });
  const response = await cluster.request(leader, deleteRecords, { topics, timeoutMs: TIMEOUT_MS });
  for (const { name: topic, partitions } of response.topics) {
    for (const { partitionIndex: partition, errorCode } of partitions) {
      if (errorCode in REASONS) await requireUnprotected(cluster, topic);
      if (errorCode === errorCodes.POLICY_VIOLATION) await requireWritable(cluster, topic);
      const errorMessage = errorCode === errorCodes.REQUEST_TIMED_OUT ? UNCONFIRMED : (REASONS[errorCode] ?? null);
      cluster.checkResponse(deleteRecords, { topic, partition }, { errorCode, errorMessage });
    }
  }
}

/** @throws ClientError if the topic is a read-only mirror, or if it may be one and this client may not find out. */
async function requireWritable(cluster: Cluster, topic: string): Promise<void> {
  const kafkaCode = errorCodes.POLICY_VIOLATION;
  const mirror = await unlessUnsupported(describeMirror(cluster)).catch((cause: unknown) => {
    if (!(cause instanceof ClientError)) throw cause;
    const message = `topic ${topic}: ${REASONS[kafkaCode]}, and if the topic is not a read-only mirror`;
    throw new ClientError("REFUSED", message, { cause, kafkaCode });
  });
  if (!mirror?.topics.some(({ name, state }) => name === topic && state !== "promoted")) return;
  const message = `topic ${topic} is a read-only mirror; delete the records at its source, or run chronik mirror promote`;
  throw new ClientError("REFUSED", message, { kafkaCode });
}
