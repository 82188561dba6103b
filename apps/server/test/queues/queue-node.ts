import { addTopics, Cluster, changeConfigs, RecordSender, type SentRecord } from "@chronik/client";
import { onTestFinished } from "vitest";
import { startNode } from "../../src/embedded/start.ts";
import type { NodeOptions, RunningNode } from "../../src/embedded/types.ts";

export interface QueueNode {
  readonly kafka: RunningNode;
  readonly client: Cluster;
}

export interface LetterInput {
  readonly value: string | null;
  readonly key?: string;
  readonly topic?: string;
  readonly group?: string;
  readonly headers?: Readonly<Record<string, string>>;
}

/** Starts a node with the queue `jobs`, and closes it after the test. */
export async function openQueueNode(
  configs: NodeOptions["configs"] = {},
  deadLetterPartitions = 1,
): Promise<QueueNode> {
  const kafka = await startNode({ memory: true, configs });
  onTestFinished(() => kafka.close());
  const client = new Cluster([{ host: "127.0.0.1", port: kafka.port }]);
  onTestFinished(() => client.close());
  await setUpQueue(client, deadLetterPartitions);
  return { kafka, client };
}

/** Creates `jobs` and `dlq.jobs`, which the groups `jobs` and `audit` share. */
export async function setUpQueue(client: Cluster, partitions = 1): Promise<void> {
  const configs = [{ name: "errors.deadletterqueue.group.enable", value: "true" }];
  await addTopics(client, [
    { name: "jobs", partitions: 1, replicationFactor: 1, configs: [] },
    { name: "dlq.jobs", partitions, replicationFactor: 1, configs },
  ]);
  for (const name of ["jobs", "audit"]) {
    await changeConfigs(client, { type: "group", name }, [
      { name: "share.auto.offset.reset", value: "earliest" },
      { name: "errors.deadletterqueue.topic.name", value: "dlq.jobs" },
      { name: "errors.deadletterqueue.copy.record.enable", value: "true" },
    ]);
  }
}

export function recordOf({ key, value, headers = {} }: LetterInput): SentRecord {
  return {
    key: key === undefined ? null : Buffer.from(key),
    value: value === null ? null : Buffer.from(value),
    headers: Object.entries(headers).map(([name, text]) => ({ key: name, value: Buffer.from(text) })),
  };
}

/** Writes dead letters as a worker does. A string is the value of a job of the queue `jobs`. */
export async function addLetters(client: Cluster, letters: readonly (string | LetterInput)[]): Promise<void> {
  const sender = new RecordSender(client, "dlq.jobs", "none");
  const records = letters.map((each) => {
    const letter: LetterInput = typeof each === "string" ? { value: each } : each;
    const headers = {
      "__dlq.errors.topic": letter.topic ?? "jobs",
      "__dlq.errors.group": letter.group ?? "jobs",
      "__dlq.errors.delivery.count": "3",
      "__dlq.errors.message": "mailbox is full",
      ...letter.headers,
    };
    return recordOf({ ...letter, headers });
  });
  await Promise.all(records.map((record) => sender.send(record)));
}
