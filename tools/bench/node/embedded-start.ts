/** Child process of `embed.ts` that times one start. */
import { encodeBatch, metadata, produce } from "@chronik/kafka-protocol";
import { AdminClient, expectSuccess } from "../../../apps/server/test/admin-client.ts";
import { importServer } from "../../built-server.ts";

/** Both times are measured from the call of `startNode`. */
export interface EmbeddedStart {
  readonly readyMs: number;
  readonly recordMs: number;
}

const TOPIC = "first";

/** Like a real client, creates the topic by requesting its metadata. */
async function sendRecord(port: number): Promise<void> {
  const client = new AdminClient([{ host: "127.0.0.1", port }]);
  const request = { topics: [{ name: TOPIC }], allowAutoTopicCreation: true };
  let [topic] = (await client.ask(metadata, request)).topics;
  while ((topic?.partitions[0]?.leaderId ?? -1) < 0) [topic] = (await client.ask(metadata, request)).topics;
  const records = encodeBatch({ records: [{ timestamp: Date.now(), key: null, value: Buffer.from("a record") }] });
  const topicData = [{ name: TOPIC, topicId: topic!.topicId, partitionData: [{ index: 0, records }] }];
  const { responses } = await client.ask(produce, { acks: -1, timeoutMs: 30_000, topicData });
  expectSuccess(responses[0]!.partitionResponses[0]!);
}

const { startNode } = await importServer();
const startMs = performance.now();
const node = await startNode();
const readyMs = performance.now() - startMs;
await sendRecord(node.port);
const times: EmbeddedStart = { readyMs, recordMs: performance.now() - startMs };
await node.close();
console.log(JSON.stringify(times));
