import { cancelMoves, drainMembers } from "@chronik/cli/client-commands";
import { Cluster, MoveThrottle, startReassignments } from "@chronik/client";
import { createAcls, createTopics } from "@chronik/kafka-protocol";
import { afterAll, beforeAll, expect, onTestFinished, test, vi } from "vitest";
import { startCluster } from "../../src/embedded/start.ts";
import type { RunningCluster } from "../../src/embedded/types.ts";
import { RecordedOutput } from "../storage-directory.ts";
import { Browser } from "./browser.ts";
import { configOf, type ServedConsole, serveConsole } from "./serve-console.ts";

/** Kafka's code of the operation that is denied on each topic: All, DescribeConfigs and AlterConfigs. */
const DENIED = { hidden: 2, unreadable: 10, unalterable: 11 };
const TOPICS = ["hidden", "open", "unalterable", "unreadable"];

let kafka: RunningCluster;
let served: ServedConsole;
let browser: Browser;
let client: Cluster;
let bootstrapServer: { host: string; port: number }[];

const moveOf = (topic: string) => ({ topic, partition: 0, from: [1], to: [3] });

beforeAll(async () => {
  const configs = {
    "authorizer.class.name": "org.apache.kafka.metadata.authorizer.StandardAuthorizer",
    "allow.everyone.if.no.acl.found": true,
  };
  kafka = await startCluster({ memory: true, configs });
  const { port } = kafka.nodes[0]!;
  bootstrapServer = [{ host: "127.0.0.1", port }];
  client = new Cluster(bootstrapServer);
  const assignments = [{ partitionIndex: 0, brokerIds: [1] }];
  const topics = TOPICS.map((name) => ({ name, numPartitions: -1, replicationFactor: -1, assignments }));
  await client.request("any", createTopics, { topics, timeoutMs: 30_000 });
  // A reassignment to a stopped node stays in progress.
  await kafka.nodes[2]!.stop();
  await vi.waitFor(async () => expect(await client.brokers()).toEqual([1, 2]), { timeout: 30_000 });
  await new MoveThrottle(client).apply(TOPICS.map(moveOf), 1000);
  await startReassignments(client, TOPICS.map(moveOf));
  const creations = Object.entries(DENIED).flatMap(([resourceName, operation]) => {
    const acl = { resourceType: 2, resourceName, resourcePatternType: 3, principal: "User:ANONYMOUS", host: "*" };
    return [
      { ...acl, operation: 2, permissionType: 3 },
      { ...acl, operation, permissionType: 2 },
    ];
  });
  await client.request("any", createAcls, { creations });
  const config = configOf({ listeners: `PLAINTEXT://127.0.0.1:${port},CONTROLLER://127.0.0.1:0` });
  served = await serveConsole({ config, ports: { PLAINTEXT: port }, broker: () => undefined });
  browser = new Browser(served.url);
  await browser.open();
});
afterAll(async () => {
  client.close();
  await served.close();
  await kafka.close();
});

test("lists only the reassignments of topics that the viewer may describe", async () => {
  await vi.waitFor(async () => {
    const { reassignments } = (await browser.get("/api/reassignments")).body;
    expect(reassignments).toMatchObject([{ topic: "open" }, { topic: "unalterable" }, { topic: "unreadable" }]);
  });
});

test("chronik partitions cancel warns of a throttle that the user may not see", async () => {
  const stderr = vi.spyOn(process.stderr, "write").mockReturnValue(true);
  onTestFinished(() => stderr.mockRestore());
  expect(await cancelMoves("unreadable", [], { bootstrapServer, yes: true }, new RecordedOutput())).toBe(0);
  expect(stderr).toHaveBeenCalledWith(expect.stringContaining("cannot check whether a throttle is set"));
  await startReassignments(client, [moveOf("unreadable")]);
});

test.each([1, 3])("chronik member drain %i fails if the node, up or down, may have a hidden topic", async (nodeId) => {
  const drained = drainMembers([nodeId], { bootstrapServer, yes: true }, new RecordedOutput());
  await expect(drained).rejects.toThrow("cannot move the replicas of 1 topic that you may not describe");
});

test.each([
  ["open", null],
  ["unreadable", expect.stringMatching(/^cannot check whether a throttle is set: .*may not describe the config/)],
  ["unalterable", expect.stringContaining("may not alter the configurations")],
])("a cancellation reports whether the throttle of topic %s may remain", async (topic, throttleProblem) => {
  const { body } = await browser.send("DELETE", "/api/reassignments", { partitions: [{ topic, partition: 0 }] });
  expect(body).toEqual({ canceled: 1, throttleProblem });
});
