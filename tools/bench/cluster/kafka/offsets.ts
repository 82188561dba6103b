import { Kafka, logLevel, type SeekEntry } from "kafkajs";
import { waitFor } from "../../../../packages/chaos-cli/src/wait-for.ts";
import type { Endpoint } from "../exchange.ts";

const LEADERS_MS_MAX = 30_000;

type PartitionOffsets = SeekEntry & { readonly low: string; readonly high: string };

/** Returns the log start offset and the high watermark of each partition. */
export async function fetchOffsets({ host, port }: Endpoint, topic: string): Promise<PartitionOffsets[]> {
  const admin = new Kafka({ brokers: [`${host}:${port}`], logLevel: logLevel.NOTHING }).admin();
  await admin.connect();
  // Apache Kafka lists the leaders of a new topic before they serve it.
  const limit = { what: `the offsets of ${topic}`, timeoutMs: LEADERS_MS_MAX };
  return waitFor(limit, () => admin.fetchTopicOffsets(topic)).finally(() => admin.disconnect());
}
