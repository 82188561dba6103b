import type { Output } from "@chronik/cli";
import {
  alterTopic,
  cancelMoves,
  drainMembers,
  electLeadersCommand,
  listMoves,
  movePartitions,
  rebalance,
  removeMember,
} from "@chronik/cli/client-commands";
import {
  Cluster,
  changeConfigs,
  listReassignments,
  MoveThrottle,
  readConfigs,
  startReassignments,
} from "@chronik/client";
import { afterAll, beforeAll, describe, expect, it, vi } from "vitest";
import { startCluster } from "../../src/embedded/start.ts";
import type { RunningCluster } from "../../src/embedded/types.ts";
import { RecordedOutput } from "../storage-directory.ts";

const WAIT = { timeout: 60_000 };
const RATE = "leader.replication.throttled.rate";
const LIST = "leader.replication.throttled.replicas";

/** The tests share a cluster, and each builds on the ones before it. */
describe("moving replicas", { tags: ["long"], timeout: 120_000 }, () => {
  let running: RunningCluster;
  let client: Cluster;
  let flags: { bootstrapServer: { host: string; port: number }[]; json: true; yes: true; batchSize: number };
  beforeAll(async () => {
    running = await startCluster({ memory: true, nodes: 4 });
    const bootstrapServer = running.nodes.map(({ port }) => ({ host: "127.0.0.1", port }));
    flags = { bootstrapServer, json: true, yes: true, batchSize: 2 };
    client = new Cluster(bootstrapServer);
    await running.createTopic({ name: "orders", partitions: 8, replicationFactor: 1 });
    await running.produce(
      "orders",
      Array.from({ length: 80 }, (_, index) => ({ value: "x", partition: index % 8 })),
    );
  });
  afterAll(() => {
    client.close();
    return running.close();
  });

  async function result(command: (output: Output) => Promise<number>): Promise<object | undefined> {
    const output = new RecordedOutput();
    expect(await command(output)).toBe(0);
    return output.objects.at(-1);
  }
  const partitions = async () => (await client.describe(["orders"])).topics[0]!.partitions;
  const replicaCounts = (...counts: number[]) => ({ nodes: counts.map((replicas) => ({ replicas })) });
  const setFactor = (replicationFactor: number) =>
    result((output) => alterTopic("orders", { ...flags, config: [], deleteConfig: [], replicationFactor }, output));

  async function throttleSettings(): Promise<string[]> {
    const brokers = [...(await client.brokers())].sort().map((id) => ({ type: "broker", id }) as const);
    const all = await Promise.all(
      [...brokers, { type: "topic", name: "orders" } as const].map((each) => readConfigs(client, each)),
    );
    const own = all.flat().filter(({ name, source }) => name.includes("replication.throttled") && source !== "default");
    return own.map(({ name, value }) => `${name}=${value}`);
  }

  it("changes the replication factor", async () => {
    await expect(setFactor(5)).rejects.toThrow("it needs 5 nodes, but only 4 can host it");
    await setFactor(3);
    expect(await setFactor(2)).toEqual({ topic: "orders", result: "altered", replicationFactor: 2 });
    expect((await partitions()).map(({ isrNodes }) => isrNodes.length)).toEqual(Array(8).fill(2));
  });

  it("drains a node, and keeps an operator's throttle settings", async () => {
    await changeConfigs(client, { type: "broker", id: 1 }, [{ name: RATE, value: "99999999" }]);
    await changeConfigs(client, { type: "topic", name: "orders" }, [{ name: LIST, value: "0:4,1:4" }]);
    const drained = await result((output) => drainMembers([4], { ...flags, throttle: 2 ** 24 }, output));
    expect(drained).toMatchObject({ result: "drained", nodes: [{}, {}, {}, { state: "cordoned", replicas: 0 }] });
    await vi.waitFor(
      async () => expect(await throttleSettings()).toEqual([`${RATE}=99999999`, `${LIST}=0:4,1:4`]),
      WAIT,
    );
    await changeConfigs(client, { type: "broker", id: 1 }, [{ name: RATE, value: null }]);
    await changeConfigs(client, { type: "topic", name: "orders" }, [{ name: LIST, value: null }]);
  });

  it("places nothing on a drained node until the drain is canceled", async () => {
    await running.createTopic({ name: "later", partitions: 4, replicationFactor: 3 });
    expect(await result((output) => rebalance(flags, output))).toMatchObject({ nodes: [{}, {}, {}, { replicas: 0 }] });
    await running.deleteTopic("later");
    const move = { ...flags, to: [4, 1], wait: true };
    await expect(movePartitions("orders", 0, move, new RecordedOutput())).rejects.toThrow("node 4 is being drained");
    await result((output) => drainMembers([4], { ...flags, cancel: true }, output));
    expect(await result((output) => rebalance(flags, output))).toMatchObject(replicaCounts(4, 4, 4, 4));
    expect((await partitions()).map(({ leaderId }) => leaderId).sort()).toEqual([1, 1, 2, 2, 3, 3, 4, 4]);
    expect(await result((output) => rebalance({ ...flags, status: true }, output))).toMatchObject({ balanced: true });
  });

  it("moves a partition and elects its preferred leader", async () => {
    await result((output) => movePartitions("orders", 0, { ...flags, to: [1, 2], wait: true }, output));
    await result((output) => movePartitions("orders", 0, { ...flags, to: [2, 1], wait: false }, output));
    await result((output) => electLeadersCommand("orders", [0], flags, output));
    expect((await partitions())[0]).toMatchObject({ leaderId: 2, replicaNodes: [2, 1] });
  });

  it("reports a stalled move, keeps its throttle, and removes it when the move is canceled", async () => {
    await running.nodes[3]!.stop();
    await vi.waitFor(async () => expect(await client.brokers()).not.toContain(4), WAIT);
    const moves = [{ topic: "orders", partition: 0, from: [2, 1], to: [2, 4] }];
    await new MoveThrottle(client).apply(moves, 2 ** 24);
    await startReassignments(client, moves);
    expect(await result((output) => listMoves(flags, output))).toMatchObject({ stalled: "node 4 is down" });
    await expect(rebalance({ ...flags, stallTimeout: 1 }, new RecordedOutput())).rejects.toThrow(
      "orders-0: node 4 is down",
    );
    expect(await throttleSettings()).toContain(`${RATE}=${2 ** 24}`);
    expect(await result((output) => cancelMoves("orders", [0], flags, output))).toMatchObject({ result: "canceled" });
    await vi.waitFor(async () => expect(await throttleSettings()).toEqual([]), WAIT);
  });

  it("drains and removes a dead node without losing records", async () => {
    const remove = { ...flags, timeout: 60 };
    await expect(removeMember(4, remove, new RecordedOutput())).rejects.toThrow("still has replicas");
    expect(await result((output) => removeMember(4, { ...remove, drain: true }, output))).toMatchObject({
      result: "removed",
    });
    expect(await listReassignments(client)).toEqual([]);
    expect(await running.records("orders")).toHaveLength(80);
  });
});
