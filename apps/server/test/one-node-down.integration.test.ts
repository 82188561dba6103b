import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import {
  alterPartitionReassignments,
  createTopics,
  errorCodes,
  findCoordinator,
  metadata,
  offsetCommit,
  offsetFetch,
} from "@chronik/kafka-protocol";
import { afterEach, beforeEach, expect, it } from "vitest";
import { AdminClient } from "./admin-client.ts";
import { ChronikProcess, eventually, findBasePort } from "./chronik-process.ts";
import { SteadyProducer } from "./steady-producer.ts";

const RAFT_PORT_ABOVE = 100;
const OFFSETS_TOPIC = "__consumer_offsets";
const GROUP = "readers";
const LONG = { tags: "long" };

let cwd: string;
let basePort: number;
const nodes = new Map<number, ChronikProcess>();
beforeEach(async () => {
  cwd = mkdtempSync(join(tmpdir(), "chronik-one-down-"));
  basePort = await findBasePort();
});
afterEach(async () => {
  for (const node of nodes.values()) node.signal("SIGKILL");
  await Promise.all([...nodes.values()].map((node) => node.exited()));
  nodes.clear();
  rmSync(cwd, { recursive: true });
});

const portOf = (node: number) => basePort + node - 1;
const raftAddress = (node: number) => `127.0.0.1:${portOf(node) + RAFT_PORT_ABOVE}`;
const servers = (...ids: number[]) => ids.map((node) => ({ host: "127.0.0.1", port: portOf(node) }));
const VOTERS = () => ["--voters", [1, 2, 3].map((node) => `${node}@${raftAddress(node)}`).join(",")];

async function start(node: number, ...how: string[]): Promise<void> {
  const listeners = `listeners=PLAINTEXT://127.0.0.1:${portOf(node)},CONTROLLER://${raftAddress(node)}`;
  const identity = ["--node-id", String(node), "--cluster-id", "test", "--data", `node-${node}`, "--admin-port", "0"];
  const chronik = new ChronikProcess(["start", ...identity, "--override", listeners, ...how], { cwd });
  nodes.set(node, chronik);
  await chronik.prints("startup 7/7");
}

async function create(client: AdminClient, name: string, replicationFactor = -1) {
  const topics = [{ name, numPartitions: 2, replicationFactor }];
  const [topic] = (await client.ask(createTopics, { topics, timeoutMs: 30_000 })).topics;
  return topic;
}

/** Returns the replica count and ISR size of each partition. */
async function replicas(client: AdminClient, name: string): Promise<string> {
  const { topics } = await client.ask(metadata, { topics: [{ name }], allowAutoTopicCreation: false });
  const counts = topics[0]!.partitions.map(({ replicaNodes, isrNodes }) => `${replicaNodes.length}/${isrNodes.length}`);
  return [...new Set(counts)].join();
}

const becomes = (client: AdminClient, name: string, counts: string) =>
  eventually(`${name} with ${counts} replicas`, async () => (await replicas(client, name)) === counts);

/** The group's coordinator, once there is one. */
async function coordinator(client: AdminClient): Promise<AdminClient> {
  const find = async () => (await client.ask(findCoordinator, { coordinatorKeys: [GROUP] })).coordinators[0]!;
  await eventually("a coordinator", async () => (await find()).errorCode === errorCodes.NONE);
  return new AdminClient([await find()]);
}

async function commit(client: AdminClient, topicId: string, committedOffset: number): Promise<void> {
  const topics = [{ topicId, partitions: [{ partitionIndex: 0, committedOffset }] }];
  await eventually(`the commit of ${committedOffset}`, async () => {
    const response = await (await coordinator(client)).ask(offsetCommit, { groupId: GROUP, topics });
    return response.topics[0]!.partitions[0]!.errorCode === errorCodes.NONE;
  });
}

async function committed(client: AdminClient, topicId: string): Promise<number | undefined> {
  const topics = [{ topicId, partitionIndexes: [0] }];
  const { groups } = await (await coordinator(client)).ask(offsetFetch, { groups: [{ groupId: GROUP, topics }] });
  return groups[0]!.topics[0]?.partitions[0]?.committedOffset;
}

it(
  "serves topics and groups while one of three nodes has never appeared, and again while one is down",
  LONG,
  async () => {
    await Promise.all(
      [1, 2].map((node) => start(node, ...VOTERS(), "--override", "cluster.bootstrap.policy=majority")),
    );
    const client = new AdminClient(servers(2, 1));
    const orders = await create(client, "orders");
    expect(orders).toMatchObject({ errorCode: 0, replicationFactor: 2 });
    expect(await create(client, "three", 3)).toMatchObject({
      errorCode: errorCodes.INVALID_REPLICATION_FACTOR,
      errorMessage: expect.stringContaining("start more nodes"),
    });
    await commit(client, orders!.topicId, 7);
    expect(await replicas(client, OFFSETS_TOPIC)).toBe("2/2");

    await start(3, ...VOTERS());
    await becomes(client, "orders", "3/3");
    await becomes(client, OFFSETS_TOPIC, "3/3");

    nodes.get(1)!.signal("SIGKILL");
    await eventually("node 1 to be fenced", async () => (await replicas(client, "orders")) === "3/2");
    expect(await create(client, "three", 3)).toMatchObject({ errorCode: 0, replicationFactor: 3 });
    expect(await replicas(client, "three")).toBe("3/2");
    expect(await committed(client, orders!.topicId)).toBe(7);
    await commit(client, orders!.topicId, 8);
    const producer = new SteadyProducer(servers(2, 3), "placed");
    await producer.start([1, 2, 3]);
    await eventually("acknowledged records", async () => producer.acknowledged > 10);
    await producer.stop();
    await start(1, ...VOTERS());
    await becomes(client, "three", "3/3");
  },
);

it("replicates topics with the default factor three times after growing from one node to three", LONG, async () => {
  await start(1);
  const client = new AdminClient(servers(1));
  const before = await create(client, "before");
  expect(before).toMatchObject({ errorCode: 0, replicationFactor: 1 });
  await create(client, "single", 1);
  await commit(client, before!.topicId, 7);
  expect(await replicas(client, OFFSETS_TOPIC)).toBe("1/1");

  await Promise.all([2, 3].map((node) => start(node, "--join", raftAddress(1))));
  await becomes(client, OFFSETS_TOPIC, "3/3");
  expect(await create(client, "after")).toMatchObject({ errorCode: 0, replicationFactor: 3 });
  await becomes(client, "before", "3/3");
  expect(await replicas(client, "single")).toBe("1/1");
  expect(await committed(client, before!.topicId)).toBe(7);

  // A deliberate reduction of replicas is not undone.
  const partitions = [{ partitionIndex: 0, replicas: [2, 1] }];
  const topics = [{ name: OFFSETS_TOPIC, partitions }];
  await client.ask(alterPartitionReassignments, { topics, timeoutMs: 30_000 });
  // The check for such partitions runs every second.
  await sleep(3000);
  expect(await replicas(client, OFFSETS_TOPIC)).toBe("2/2,3/3");
});
