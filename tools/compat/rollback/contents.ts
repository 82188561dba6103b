/** Fills both clusters as they are some time after a migration, and reads what they hold. */
import { hash, randomBytes } from "node:crypto";
import kafkajs, { type Admin, type Message, type ProducerRecord } from "kafkajs";
import { runChronik } from "../../servers/chronik.ts";
import { createTopics } from "../../servers/create-topics.ts";

export const DAY_MS = 86_400_000;
export const GROUPS = ["billing", "connect-warehouse"];
/** Chronik's limit. Kafka keeps its default of 1 MiB. */
export const MESSAGE_BYTES_MAX = 3_000_000;
/** The number of committed records that {@link fillChronik} writes. */
export const COMMITTED_RECORDS = 3022;
const TOPICS = [
  { topic: "orders", numPartitions: 2 },
  { topic: "refunds", numPartitions: 1 },
];

function clientOf(broker: string): kafkajs.Kafka {
  return new kafkajs.Kafka({ brokers: [broker], logLevel: kafkajs.logLevel.NOTHING, retry: { retries: 10 } });
}

export async function withAdmin<Result>(broker: string, use: (admin: Admin) => Promise<Result>): Promise<Result> {
  const admin = clientOf(broker).admin();
  await admin.connect();
  return use(admin).finally(() => admin.disconnect());
}

export async function produce(broker: string, ...batches: ProducerRecord[]): Promise<void> {
  const producer = clientOf(broker).producer();
  await producer.connect();
  try {
    for (const batch of batches) await producer.send(batch);
  } finally {
    await producer.disconnect();
  }
}

/** Returns records that are a month old. */
export function oldRecords(name: string, count: number, partition = 0): Message[] {
  const timestamp = String(Date.now() - 30 * DAY_MS);
  return Array.from({ length: count }, (_, index) => ({ key: name, value: `${name}-${index}`, partition, timestamp }));
}

/** Writes a committed, an aborted and another committed transaction. */
async function produceTransactions(broker: string): Promise<void> {
  const producer = clientOf(broker).producer({ transactionalId: "refunder" });
  await producer.connect();
  try {
    for (const outcome of ["commit", "abort", "commit"] as const) {
      const transaction = await producer.transaction();
      await transaction.send({ topic: "refunds", messages: oldRecords(outcome, 10) });
      await transaction[outcome]();
    }
  } finally {
    await producer.disconnect();
  }
}

/** Commits the end of `orders` for each group. */
function catchUp(broker: string): Promise<void> {
  return withAdmin(broker, async (admin) => {
    const partitions = await admin.fetchTopicOffsets("orders");
    for (const groupId of GROUPS) await admin.setOffsets({ groupId, topic: "orders", partitions });
  });
}

/** Gives Kafka records from before the migration, and group offsets that are beyond the end of the later copy. */
export async function fillKafka(broker: string, signal: AbortSignal): Promise<void> {
  await createTopics(broker, TOPICS, signal);
  const messages = Array.from({ length: 5000 }, (_, index) => ({ value: `before-${index}`, partition: 0 }));
  await produce(broker, { topic: "orders", messages });
  await catchUp(broker);
}

/** Gives Chronik old, large, aborted and committed records, and groups that have caught up. */
export async function fillChronik(broker: string, signal: AbortSignal): Promise<void> {
  await createTopics(broker, TOPICS, signal);
  const compressible = { partition: 1, value: "x".repeat(2 * MESSAGE_BYTES_MAX) };
  await produce(
    broker,
    { topic: "orders", messages: [...oldRecords("first", 1500), ...oldRecords("second", 1500, 1)] },
    { topic: "orders", messages: [{ partition: 1, value: randomBytes(1_000_000).toString("hex") }] },
    { topic: "orders", messages: [compressible], compression: kafkajs.CompressionTypes.GZIP },
  );
  await produceTransactions(broker);
  await catchUp(broker);
}

export interface StoredRecord {
  readonly offset: number;
  /** A digest of everything but the offset. */
  readonly digest: string;
}

/** Returns the committed records of one partition. */
export async function readPartition(broker: string, topic: string, partition: number): Promise<StoredRecord[]> {
  const flags = ["--json", "--isolation-level", "read_committed", "--bootstrap-server", broker];
  const output = await runChronik(["consume", topic, "--partition", String(partition), ...flags]);
  const lines = output.split("\n").filter((line) => line !== "");
  return lines.map((line) => {
    const { offset, ...rest } = JSON.parse(line);
    return { offset: Number(offset), digest: hash("sha256", JSON.stringify(rest)) };
  });
}
