import { errorCodes } from "@chronik/kafka-protocol";
import { DELETION_PROTECTION, howToUnprotect } from "@chronik/kafka-protocol/internal";
import { ClientError } from "../client-error.ts";
import type { Cluster } from "../cluster.ts";
import { readConfigs } from "../configs/configs.ts";

/**
 * Reports a topic's protection where the broker cannot: in a preview, and after DeleteRecords, whose response has no
 * message. The broker enforces it, so a client that may not describe the configuration passes.
 *
 * @throws ClientError if the topic is protected.
 */
export async function requireUnprotected(cluster: Cluster, topic: string): Promise<void> {
  const configs = await readConfigs(cluster, { type: "topic", name: topic }).catch((error: unknown) => {
    if (error instanceof ClientError && error.kafkaCode === errorCodes.TOPIC_AUTHORIZATION_FAILED) return [];
    throw error;
  });
  if (
    configs
      .find(({ name }) => name === DELETION_PROTECTION)
      ?.value?.trim()
      .toLowerCase() !== "true"
  )
    return;
  const message = `topic ${topic} is protected from deletion; ${howToUnprotect(topic)}`;
  throw new ClientError("REFUSED", message, { kafkaCode: errorCodes.POLICY_VIOLATION });
}
