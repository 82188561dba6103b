import { type ITopicConfig, Kafka, logLevel } from "kafkajs";
import { waitFor } from "../../../packages/chaos-cli/src/wait-for.ts";

export interface ServingOptions {
  /** `host:port` of a plaintext listener without authentication. */
  readonly broker: string;
  readonly topics: ITopicConfig[];
  /** Directory of the server's log, for error messages. */
  readonly directory: string;
  readonly timeoutMs: number;
  readonly signal: AbortSignal;
}

/** Resolves to the server once it serves clients and has the topics. Stops the server on failure. */
export async function untilServing<Server extends { readonly name: string; stop(): Promise<unknown> }>(
  server: Server,
  { broker, topics, directory, timeoutMs, signal }: ServingOptions,
): Promise<Server> {
  const admin = new Kafka({ brokers: [broker], logLevel: logLevel.NOTHING, retry: { retries: 0 } }).admin();
  const what = `${server.name} to serve clients; its log is in ${directory}`;
  try {
    await waitFor({ what, timeoutMs, signal }, async () => {
      await admin.connect();
      await admin.createTopics({ topics, waitForLeaders: true });
      return true;
    });
    return server;
  } catch (error) {
    await server.stop();
    throw error;
  } finally {
    await admin.disconnect();
  }
}
