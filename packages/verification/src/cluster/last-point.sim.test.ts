/** @module-tag long */

import { Bucket, backupScope, describeTopic, planRestore } from "@chronik/backup";
import type { ProduceResponse } from "@chronik/kafka-protocol";
import { errorCodes, produce } from "@chronik/kafka-protocol";
import { expect, it } from "vitest";
import { BackedUpCluster } from "./testing/backed-up-cluster.ts";
import { type Pending, produceBody } from "./testing/test-client.ts";
import { TestProducer } from "./testing/test-producer.ts";

const TOPIC = "orders";

/** Collects the nodes whose shutdown fails because of the backup. */
function failuresOf({ world }: BackedUpCluster): number[] {
  const nodes: number[] = [];
  world.onStopped = (node, error) => {
    if (error === null) return;
    expect(error).toMatchObject({ code: "backupIncomplete" });
    nodes.push(node);
  };
  return nodes;
}

/** Sends SIGTERM to the nodes at these times, while a producer writes to all of them every 20 ms. */
function stop(timesMs: Record<number, number>, { acks = -1, replicas = [1, 2, 3], isStoreDown = false } = {}) {
  const rig = new BackedUpCluster();
  const { world, client } = rig;
  const { cluster, queue } = world;
  rig.create(TOPIC, replicas, { "leader.only.acks.enable": "true" });
  rig.storePoint();
  const directory = rig.image.backupHead!.replace(/points\/.*/, "");
  rig.isStoreDown = isStoreDown;
  const errors = failuresOf(rig);
  const stopped = Object.keys(timesMs).map(Number);
  for (const node of stopped) queue.after(100 + timesMs[node]!, () => cluster.machine(node).terminate());
  const sent: Pending<ProduceResponse>[] = [];
  while (stopped.some((node) => cluster.machine(node).isUp)) {
    for (const node of cluster.readyNodes)
      sent.push(client.send(node, produce, produceBody(TOPIC, ["x"], { acks }), { version: 9 }));
    queue.runFor(20);
  }
  const results = sent.flatMap(({ response }) => response?.responses[0]?.partitionResponses ?? []);
  const acknowledged = results.filter(({ errorCode }) => errorCode === 0).map(({ baseOffset }) => baseOffset + 1);
  const timers = { set: queue.after.bind(queue), defer: (callback: () => void) => void queue.after(0, callback) };
  let storedCount = -1;
  backupScope(timers).run(planRestore(new Bucket(rig.store.client(timers), directory), {}), (plan) => {
    storedCount = describeTopic(plan.point, plan.topics.find(({ name }) => name === TOPIC)!).offsets;
  });
  world.until(() => storedCount >= 0);
  expect(acknowledged.length).toBeGreaterThan(0);
  return {
    lacksRecords: storedCount < Math.max(...acknowledged),
    errors,
    lastLine: rig.log.at(-1)!,
    codes: new Set(results.map(({ errorCode }) => errorCode)),
  };
}

it.each([
  { gapMs: 0, acks: -1 },
  { gapMs: 0, acks: 1 },
  { gapMs: 150, acks: 1 },
  { gapMs: 400, acks: -1 },
  { gapMs: 3000, acks: -1 },
])("nodes that stop $gapMs ms apart store every record that they acknowledged with acks=$acks", ({ gapMs, acks }) => {
  expect(stop({ 1: 0, 2: gapMs, 3: 2 * gapMs }, { acks })).toMatchObject({ lacksRecords: false, errors: [] });
});

it("the last node does not warn if the one before it has stored its records", () => {
  expect(stop({ 1: 0, 2: 1000, 3: 2500 }).lastLine).toMatchObject({ node: 3, level: "info" });
});

it("the last node fails if it has acknowledged records without a quorum", () => {
  expect(stop({ 1: 0, 2: 1000, 3: 5000 }, { acks: 1 })).toMatchObject({ lacksRecords: true, errors: [3] });
});

it("a cluster that stops while the store is down fails", () => {
  const { lacksRecords, errors } = stop({ 1: 0, 2: 0, 3: 0 }, { isStoreDown: true });
  expect([lacksRecords, errors.sort()]).toEqual([true, [1, 2, 3]]);
});

it.each([false, true])("a node that stops alone accepts writes and does not fail (store down: %s)", (isStoreDown) => {
  const { errors, codes } = stop({ 1: 0 }, { isStoreDown });
  expect(errors).toEqual([]);
  expect(codes).not.toContain(errorCodes.NOT_ENOUGH_REPLICAS);
});

it("a node that stops alone stores every record of a partition that has no other replica", () => {
  expect(stop({ 1: 0 }, { replicas: [1] })).toMatchObject({ lacksRecords: false, errors: [] });
});

/** Returns a cluster without writes, whose backup has everything. */
function idleCluster(replicas: number[]) {
  const rig = new BackedUpCluster();
  const { world, client } = rig;
  rig.create(TOPIC, replicas);
  client.produceAcked(TOPIC, ["saved"]);
  world.queue.runFor(1000);
  rig.storePoint();
  const terminate = (...nodes: number[]) => {
    for (const node of nodes) world.cluster.machine(node).terminate();
    world.until(() => nodes.every((node) => !world.cluster.machine(node).isUp));
  };
  const errors = failuresOf(rig);
  return { rig, world, client, terminate, hasError: () => errors.length > 0 };
}

it.each([false, true])("a shutdown stores a deleted topic, or fails (store down: %s)", (isStoreDown) => {
  const { rig, client, terminate, hasError } = idleCluster([1, 2, 3]);
  client.produceAcked(TOPIC, ["unsaved"]);
  rig.isStoreDown = isStoreDown;
  rig.delete(TOPIC);
  terminate(1, 2, 3);
  const hasFinalPoint = [...rig.store.objects.keys()].some((key) => key.endsWith("-final"));
  expect([hasFinalPoint, hasError()]).toEqual([!isStoreDown, isStoreDown]);
});

it("a shutdown fails if an open transaction keeps a deleted topic from its final point", () => {
  const { rig, world, client, terminate, hasError } = idleCluster([1, 2, 3]);
  const producer = new TestProducer(world, client, 2);
  producer.init();
  producer.send(TOPIC, "open");
  client.produceAcked(TOPIC, ["unsaved"]);
  rig.delete(TOPIC);
  rig.storePoint();
  terminate(1, 2, 3);
  expect(hasError()).toBe(true);
});

it("a shutdown fails if the only node of a deleted topic has crashed", () => {
  const { rig, world, client, terminate, hasError } = idleCluster([3]);
  client.produceAcked(TOPIC, ["unsaved"]);
  world.cluster.machine(3).kill();
  world.until(() => rig.image.nodes.get(3)!.fenced);
  rig.delete(TOPIC);
  rig.storePoint();
  terminate(1, 2);
  expect(hasError()).toBe(true);
});

it("a rolling restart does not fail while a deleted topic waits for the store", () => {
  const { rig, world, client, terminate, hasError } = idleCluster([1, 2, 3]);
  client.produceAcked(TOPIC, ["unsaved"]);
  rig.isStoreDown = true;
  rig.delete(TOPIC);
  for (const node of [1, 2, 3]) {
    terminate(node);
    world.cluster.machine(node).start();
    world.until(() => world.cluster.readyNodes.length === 3);
    world.queue.runFor(3000);
  }
  expect([rig.image.deletedTopics!.size, hasError()]).toEqual([1, false]);
});

it.each([0, 20_000])("a shutdown fails if a partition's only node crashed %i ms before", (beforeMs) => {
  const { world, client, terminate, hasError } = idleCluster([3]);
  client.produceAcked(TOPIC, ["unsaved"]);
  world.cluster.machine(3).kill();
  world.queue.runFor(beforeMs);
  terminate(1, 2);
  expect(hasError()).toBe(true);
});

it("a shutdown does not fail for a partition whose only node has stopped cleanly before", () => {
  const { world, client, terminate, hasError } = idleCluster([3]);
  client.produceAcked(TOPIC, ["last"]);
  for (const node of [3, 1, 2]) {
    terminate(node);
    world.queue.runFor(5000);
  }
  expect(hasError()).toBe(false);
});

it("a shutdown fails if only the metadata has changed since the last point", () => {
  const { rig, terminate, hasError } = idleCluster([1, 2, 3]);
  rig.isStoreDown = true;
  rig.create("empty");
  terminate(1);
  expect(hasError()).toBe(false);
  terminate(2, 3);
  expect(hasError()).toBe(true);
});
