import { Kafka, logLevel, type SeekEntry } from "kafkajs";
import { waitFor } from "../../../../packages/chaos-cli/src/wait-for.ts";
import type { Endpoint } from "../exchange.ts";

const LEADERS_MS_MAX = 30_000;

type PartitionOffsets = SeekEntry & { readonly low: string; readonly high: string };

/**
 * Runs a producer that reports how many records it has sent.
 *
 * @throws Error if the server did not append every record, because rejecting a batch can be faster than storing it.
 */
export async function requireAppended<Sent extends { readonly records: number }>(
  endpoint: Endpoint,
  topic: string,
  produce: () => Promise<Sent>,
): Promise<Sent> {
  const countRecords = async (): Promise<number> =>
    (await fetchOffsets(endpoint, topic)).reduce((sum, { high }) => sum + Number(high), 0);
  const before = await countRecords();
  const sent = await produce();
  const appended = (await countRecords()) - before;
  if (appended !== sent.records) throw new Error(`${topic} received ${appended} of ${sent.records} records`);
  return sent;
}

/** Returns the log start offset and the high watermark of each partition. */
export async function fetchOffsets({ host, port }: Endpoint, topic: string): Promise<PartitionOffsets[]> {
  const admin = new Kafka({ brokers: [`${host}:${port}`], logLevel: logLevel.NOTHING }).admin();
  await admin.connect();
  // Apache Kafka lists the leaders of a new topic before they serve it.
  const limit = { what: `the offsets of ${topic}`, timeoutMs: LEADERS_MS_MAX };
  return waitFor(limit, () => admin.fetchTopicOffsets(topic)).finally(() => admin.disconnect());
}
