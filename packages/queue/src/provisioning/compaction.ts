/** Rejects compacted topics, which can lose jobs. A topic whose configuration may not be read is not checked. */
import { ClientError, type Cluster, isRetriableError, readCompaction, withRetries } from "@chronik/client";
import { errorCodes } from "@chronik/kafka-protocol";

/** A queue whose own configuration enables compaction is meant to replace jobs. */
export async function checkCompaction(cluster: Cluster, topic: string): Promise<void> {
  if ((await awaitCompaction(cluster, topic)) !== "inherited") return;
  throw compacted(
    `${topic} is compacted by the cluster's default, so a job can replace a waiting one with the same key`,
  );
}

export async function checkDeadLetterCompaction(cluster: Cluster, topic: string): Promise<void> {
  if (!["own", "inherited"].includes(await awaitCompaction(cluster, topic))) return;
  throw compacted(
    `${topic} is compacted, so it keeps only the last dead letter of each key and rejects those without one`,
  );
}

/** If another process has just created the topic, the broker that responds may not know it yet. */
function awaitCompaction(cluster: Cluster, topic: string): ReturnType<typeof readCompaction> {
  const isUnknown = (error: unknown) =>
    error instanceof ClientError && error.kafkaCode === errorCodes.UNKNOWN_TOPIC_OR_PARTITION;
  return withRetries(() => readCompaction(cluster, topic), {
    isRetriable: (error) => isUnknown(error) || isRetriableError(error),
  });
}

function compacted(problem: string): ClientError {
  return new ClientError("REFUSED", `${problem}; set its cleanup.policy to delete`);
}
