/** @module-tag long */

import { acknowledgeLoss, showStatus } from "@chronik/cli/client-commands";
import { acknowledgeListedLosses, Cluster, listLosses } from "@chronik/client";
import { createTopics } from "@chronik/kafka-protocol";
import { expect, onTestFinished, test } from "vitest";
import { startCluster } from "../../src/embedded/start.ts";
import type { RunningCluster } from "../../src/embedded/types.ts";
import { RecordedOutput } from "../storage-directory.ts";

const TIMEOUT = { timeout: 120_000 };
const WAIT = { timeout: 30_000, interval: 200 };

/** Starts a cluster whose topics have two partitions on nodes 3 and 2. */
async function start(names: readonly string[]) {
  const changes: unknown[] = [];
  const ignore = () => {};
  const info = (message: string, fields?: object) => void (message === "admin change" && changes.push(fields));
  const kafka = await startCluster({
    memory: true,
    configs: {
      "authorizer.class.name": "org.apache.kafka.metadata.authorizer.StandardAuthorizer",
      "super.users": "User:ANONYMOUS",
      // The topics are unsafe on purpose, so that they can lose records.
      "health.accepted.risks": "unsafeReplication,unsafeMinIsr,unsafeElections",
    },
    logger: { debug: ignore, info, warn: ignore, error: ignore },
  });
  onTestFinished(() => kafka.close());
  const client = new Cluster(flagsOf(kafka).bootstrapServer);
  onTestFinished(() => client.close());
  const assignments = [0, 1].map((partitionIndex) => ({ partitionIndex, brokerIds: [3, 2] }));
  const configs = [
    { name: "unclean.leader.election.enable", value: "true" },
    { name: "min.insync.replicas", value: "1" },
  ];
  const topics = names.map((name) => ({ name, numPartitions: -1, replicationFactor: -1, assignments, configs }));
  await client.request("any", createTopics, { topics, timeoutMs: 30_000 });
  /** Loses one record of the first topic. All partitions have an unclean election. */
  const lose = async (): Promise<void> => {
    await expect.poll(() => status(kafka), WAIT).toMatchObject({ text: expect.stringContaining("all in sync") });
    await kafka.produce(names[0]!, [{ value: "kept", partition: 0 }]);
    await kafka.nodes[1]!.stop();
    await kafka.produce(names[0]!, [{ value: "lost", partition: 0 }]);
    await kafka.nodes[2]!.stop();
    await kafka.nodes[1]!.start();
    await expect.poll(async () => (await status(kafka)).text, WAIT).toMatch(/partitions: +\d+, \d+ under-replicated /);
    await kafka.nodes[2]!.start();
    await expect.poll(() => status(kafka), WAIT).toMatchObject({ text: expect.stringContaining("all in sync") });
  };
  return { kafka, client, changes, lose };
}

function flagsOf({ nodes }: RunningCluster) {
  return { bootstrapServer: [{ host: "127.0.0.1", port: nodes[0]!.port }] };
}

async function status(kafka: RunningCluster): Promise<{ code: unknown; text: string }> {
  const output = new RecordedOutput();
  const code = await showStatus(flagsOf(kafka), output);
  return { code, text: output.lines.join("\n") };
}

async function acknowledge(kafka: RunningCluster, args: readonly [string?, ...number[]], flags = {}) {
  const [topic, ...numbers] = args;
  const output = new RecordedOutput();
  expect(await acknowledgeLoss(topic, numbers as number[], { ...flagsOf(kafka), ...flags }, output)).toBe(0);
  return output;
}

test("a loss makes status fail, also in a fork, until it is acknowledged", TIMEOUT, async () => {
  const { kafka, client, changes, lose } = await start(["orders"]);
  await lose();
  const message = "topic orders may have lost records in partitions 0 from offset 1, 1 from offset 0";
  expect(await status(kafka)).toEqual({ code: 1, text: expect.stringContaining(`PROBLEM: ${message}`) });
  await expect(acknowledge(kafka, [])).rejects.toThrow("either a topic or --all");
  await expect(acknowledge(kafka, ["orders"], { all: true })).rejects.toThrow("either a topic or --all");
  await expect(acknowledge(kafka, ["orders", 2])).rejects.toThrow("has no partition 2");
  expect((await acknowledge(kafka, ["orders"], { dryRun: true })).lines).toHaveLength(2);

  const outdated = await listLosses(client);
  await lose();
  const results: string[] = [];
  for await (const { result } of acknowledgeListedLosses(client, outdated)) results.push(result);
  expect(results).toEqual(["superseded", "superseded"]);

  const { lines } = await acknowledge(kafka, ["orders", 0]);
  expect(lines).toEqual(["acknowledged the possible loss in orders-0 from offset 1"]);
  const fork = await kafka.fork();
  onTestFinished(() => fork.close());
  expect((await acknowledge(kafka, [], { all: true, json: true })).objects).toEqual([
    { topic: "orders", partition: 1, firstOffset: 0, leaderEpoch: expect.any(Number), result: "acknowledged" },
  ]);
  await expect.poll(() => status(kafka), WAIT).toEqual({ code: 0, text: expect.stringMatching(/findings: +none/) });
  expect((await acknowledge(kafka, ["orders"])).lines).toEqual([]);
  expect(await status(fork)).toEqual({ code: 1, text: expect.stringContaining("in partition 1 from offset 0") });
  expect(changes.slice(1)).toMatchObject([
    { request: "AcknowledgeLosses", changed: "orders-0 from offset 1" },
    { request: "AcknowledgeLosses", changed: "orders-1 from offset 0" },
  ]);
});

test("losses in many topics share their advice, and --all acknowledges them", TIMEOUT, async () => {
  const { kafka, lose } = await start(Array.from({ length: 12 }, (_, index) => `t${index}`));
  await lose();
  const { text } = await status(kafka);
  expect(text.match(/chronik log dump/g)).toHaveLength(1);
  expect(text).toMatch(/2 more of kind lostRecords\n.*\n +chronik partitions acknowledge-loss --all --dry-run/);
  expect((await acknowledge(kafka, [], { all: true })).lines).toHaveLength(24);
  await expect.poll(() => status(kafka), WAIT).toMatchObject({ code: 0 });
});
