import type { BrokerOptions } from "@chronik/broker";
import { describe, expect, it } from "vitest";
import { TestClient } from "./testing/test-client.ts";
import { TestCluster } from "./testing/test-cluster.ts";

type Policy = NonNullable<BrokerOptions["bootstrapPolicy"]>;

function setup(bootstrapPolicy: Policy | undefined, nodeCount = 3) {
  /** Nodes read this at each start. */
  const broker = { ...(bootstrapPolicy && { bootstrapPolicy }) };
  const world = new TestCluster({ seed: 1, knobs: { nodeCount, broker } });
  const { cluster } = world;
  const start = (...ids: number[]) => {
    for (const id of ids) cluster.machine(id).start();
    world.queue.runFor(20_000);
  };
  const stop = (...ids: number[]) => {
    for (const id of ids) cluster.machine(id).kill();
  };
  return { world, cluster, broker, start, stop };
}

/** A stopped cluster with a record. Its nodes use the policy from now on, and some have empty data directories. */
function unmounted(policy: Policy, nodeCount: number, ids: readonly number[]) {
  const scene = setup("all", nodeCount);
  const { world, cluster, broker, stop } = scene;
  world.startAll();
  const client = new TestClient(world);
  client.createTopic("t");
  client.produceAcked("t", ["a"]);
  stop(...cluster.ids);
  broker.bootstrapPolicy = policy;
  const disks = ids.map((id) => ({ id, disk: cluster.machine(id).takeSnapshot() }));
  for (const id of ids) cluster.machine(id).wipe();
  const mount = () => {
    for (const { id, disk } of disks) cluster.machine(id).rollBackTo(disk);
  };
  return { ...scene, client, mount };
}

describe("the first start", () => {
  it("waits while one voter has an open listener and the others require credentials", () => {
    const { cluster, broker, start, stop } = setup(undefined);
    Object.assign(broker, { openListeners: [] });
    start(1, 2);
    Object.assign(broker, { openListeners: ["SSL"] });
    start(3);
    expect(cluster.readyNodes).toEqual([]);
    expect(cluster.node(3)!.bootstrapBlocker).toContain("differ in whether their clients need credentials");
    stop(3);
    Object.assign(broker, { openListeners: [] });
    start(3);
    expect(cluster.readyNodes).toEqual([1, 2, 3]);
  });

  it("needs two of three voters with the policy majority", () => {
    const { cluster, start } = setup("majority");
    start(1, 2);
    expect(cluster.readyNodes).toEqual([1, 2]);
  });

  it("waits for the last voter by default", () => {
    const { cluster, start } = setup(undefined);
    start(1, 2);
    expect(cluster.readyNodes).toEqual([]);
    expect(cluster.node(1)!.bootstrapBlocker).toMatch(/no response from node 3\b.*start the missing nodes/);
    start(3);
    expect(cluster.readyNodes).toEqual([1, 2, 3]);
    expect(cluster.node(1)!.bootstrapBlocker).toBeNull();
  });

  it("includes a voter with the policy never if the others bootstrap", () => {
    const { cluster, broker, start } = setup("never");
    start(1);
    broker.bootstrapPolicy = "all";
    start(2, 3);
    expect(cluster.readyNodes).toEqual([1, 2, 3]);
  });
});

it.each<[Policy, number, number[]]>([
  ["all", 3, [1, 2]],
  ["never", 3, [1, 2]],
  ["never", 3, [1, 2, 3]],
  ["never", 1, [1]],
])("with the policy %s and %i nodes, empty voters %j start no second cluster", (policy, nodeCount, ids) => {
  const { cluster, client, start, stop, mount } = unmounted(policy, nodeCount, ids);
  start(...ids);
  expect(cluster.readyNodes).toEqual([]);
  expect(cluster.node(1)!.bootstrapBlocker).toContain("mount its disk");
  stop(...ids);
  mount();
  start(...cluster.ids);
  expect(client.consume("t")).toEqual(["a"]);
});

it.each<Policy>(["all", "never"])("with the policy %s, a voter that lost its disk rejoins", (policy) => {
  const { world, cluster, start } = unmounted(policy, 3, [1]);
  start(1);
  start(2, 3);
  expect(cluster.readyNodes).toEqual([1, 2, 3]);
  expect(world.isr("t", 2)).toHaveLength(3);
});
