/** Tells operators about the deleted topics that wait for the backup, which no Kafka API lists. */

import { setTimeout as sleep } from "node:timers/promises";
import { ClientError, type Cluster, RETRY_TIMEOUT_MS, readHealth, withRetries } from "@chronik/client";
import { counted } from "@chronik/common";
import { errorCodes } from "@chronik/kafka-protocol";
import { discardDeletedTopics } from "@chronik/kafka-protocol/internal";
import { listError } from "../balance/plan.ts";
import { note } from "../note.ts";

/** A healthy backup stores a final point within a second or two. */
const PURGE = { polls: 20, delayMs: 250 };

/**
 * Prints a note for each deleted topic that has a partition without a leader, and returns whether there is one.
 *
 * @param names The topics of interest. Empty for all.
 */
export async function noteOfflineDeletedTopics(cluster: Cluster, names: readonly string[]): Promise<boolean> {
  const findings = await listIfAvailable(async () => (await readHealth(cluster, "any"))?.findings ?? []);
  const offline = findings.filter(
    ({ kind, topic }) =>
      kind === "offlineDeletedTopic" && topic !== null && (names.length === 0 || names.includes(topic)),
  );
  for (const { message } of offline) {
    note(`${message}. A deleted topic is not listed, and cannot have an election; chronik status shows what to do`);
  }
  return offline.length > 0;
}

/**
 * Waits briefly until the nodes have no replicas of deleted topics. A dry run only prints a note about them.
 *
 * @throws ClientError if some remain.
 */
export async function checkDeletedReplicas(
  cluster: Cluster,
  nodeIds: readonly number[],
  { dryRun }: { readonly dryRun?: boolean | undefined },
  { polls, delayMs } = PURGE,
): Promise<void> {
  for (let count = 1; ; count++) {
    const waiting = await listIfAvailable(async () => {
      const response = await cluster.request("any", discardDeletedTopics, { timeoutMs: RETRY_TIMEOUT_MS });
      cluster.checkResponse(discardDeletedTopics, "the cluster", response);
      return response.remaining;
    });
    const held = waiting.flatMap(({ topic, nodeIds: hosts }) => {
      const own = nodeIds.filter((id) => hosts.includes(id));
      return own.length === 0 ? [] : [`${topic}, on node ${own.join(", ")}`];
    });
    if (held.length === 0) return;
    const error = listError(
      `cannot move the replicas of ${counted(held.length, "deleted topic")} whose last records the backup lacks, so ` +
        "their nodes cannot be removed yet; keep those nodes running, and follow the advice of chronik status",
      held,
    );
    if (dryRun) return note(error.message);
    if (count === polls) throw error;
    await sleep(delayMs);
  }
}

/** Returns nothing for Apache Kafka, and for a user who lacks the permission on the cluster. */
async function listIfAvailable<Item>(list: () => Promise<readonly Item[]>): Promise<readonly Item[]> {
  try {
    return await withRetries(list);
  } catch (error) {
    const code = error instanceof ClientError ? error.kafkaCode : null;
    if (code === errorCodes.UNSUPPORTED_VERSION || code === errorCodes.CLUSTER_AUTHORIZATION_FAILED) return [];
    throw error;
  }
}
