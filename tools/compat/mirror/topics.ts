/** The topics of the source that no application uses. Each has a feature that a copy could get wrong. */
import { randomBytes } from "node:crypto";
import { statSync, truncateSync } from "node:fs";
import { join } from "node:path";
import { removeTopics, trimPartitions } from "../../../packages/client/src/index.ts";
import { addTopic } from "../../servers/client.ts";
import { produce } from "../rollback/contents.ts";
import type { Source } from "./clusters.ts";

export const PRIVATE = "private-salaries";
export const STAMPED = "stamped";
export const TRUNCATED = "truncated";
export const RECREATED = "recreated";
/** The number of records that each topic has at the end. */
export const FINAL_COUNTS = { [PRIVATE]: 10, [STAMPED]: 10, [TRUNCATED]: 30, [RECREATED]: 30, trimmed: 3, large: 1 };

/** Writes one batch. */
function write({ openServer }: Source, topic: string, count: number): Promise<void> {
  const messages = Array.from({ length: count }, () => ({ value: randomBytes(8).toString("hex") }));
  return produce(openServer, { topic, messages });
}

async function addFilledTopic(source: Source, topic: string, count: number, settings = {}): Promise<void> {
  await addTopic(source.client, topic, 1, settings);
  await write(source, topic, count);
}

export async function fillTopics(source: Source): Promise<void> {
  for (const topic of [PRIVATE, TRUNCATED, RECREATED, "trimmed"]) await addFilledTopic(source, topic, 10);
  await write(source, TRUNCATED, 10);
  await trimPartitions(source.client, [{ topic: "trimmed", partition: 0, offset: 4 }]);
  await addTopic(source.client, "large", 1, { "max.message.bytes": "3000000" });
  await produce(source.openServer, { topic: "large", messages: [{ value: randomBytes(1e6).toString("hex") }] });
}

/** Adds a topic, and moves the start of a log further into its first batch. */
export async function changeTopics(source: Source): Promise<void> {
  await addFilledTopic(source, STAMPED, 10, { "message.timestamp.type": "LogAppendTime" });
  await trimPartitions(source.client, [{ topic: "trimmed", partition: 0, offset: 7 }]);
}

/** Cuts into the second of the two batches of {@link TRUNCATED}, as a power failure could. Kafka must be down. */
export function truncateLog({ dataDirectory }: Source): void {
  const segment = join(dataDirectory, `${TRUNCATED}-0`, `${"0".repeat(20)}.log`);
  truncateSync(segment, statSync(segment).size - 1);
}

/** Gives both topics more records than their copies have, so that their end offsets reveal nothing. */
export async function replaceRecords(source: Source): Promise<void> {
  await write(source, TRUNCATED, 20);
  const [removal] = await removeTopics(source.client, [RECREATED]);
  if (removal!.error !== null) throw removal!.error;
  await addFilledTopic(source, RECREATED, 30);
}
