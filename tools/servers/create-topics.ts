import { type ITopicConfig, Kafka, logLevel } from "kafkajs";
import { waitFor } from "../../packages/chaos-cli/src/wait-for.ts";

const CREATE_MS_MAX = 300_000;

/**
 * Creates topics on Chronik or Apache Kafka, and resolves when their partitions have leaders.
 *
 * @param broker `host:port` of a plaintext listener without authentication.
 */
export async function createTopics(broker: string, topics: ITopicConfig[], signal: AbortSignal): Promise<void> {
  const admin = new Kafka({ brokers: [broker], logLevel: logLevel.NOTHING, retry: { retries: 0 } }).admin();
  try {
    await waitFor({ what: `${broker} to create the topics`, timeoutMs: CREATE_MS_MAX, signal }, async () => {
      await admin.connect();
      await admin.createTopics({ topics, waitForLeaders: true });
      return true;
    });
  } finally {
    await admin.disconnect();
  }
}
