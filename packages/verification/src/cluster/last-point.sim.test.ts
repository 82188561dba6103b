/** @module-tag long */

import { Bucket, backupScope, describeTopic, planRestore } from "@chronik/backup";
import { errorCodes, produce } from "@chronik/kafka-protocol";
import { expect, it } from "vitest";
import { BackedUpCluster } from "./testing/backed-up-cluster.ts";
import { type PendingResponse, produceBody } from "./testing/test-client.ts";

const TOPIC = "orders";

/** Sends SIGTERM to the nodes at these times, while a producer writes to all of them every 20 ms. */
function stop(timesMs: Record<number, number>, { acks = -1, replicas = [1, 2, 3], isStoreDown = false } = {}) {
  const rig = new BackedUpCluster();
  const { world, client } = rig;
  const { cluster, queue } = world;
  rig.create(TOPIC, replicas);
  rig.storePoint();
  const directory = rig.image.backupHead!.replace(/points\/.*/, "");
  rig.isStoreDown = isStoreDown;
  const stopped = Object.keys(timesMs).map(Number);
  for (const node of stopped) queue.after(100 + timesMs[node]!, () => cluster.machine(node).terminate());
  const sent: PendingResponse<typeof produce>[] = [];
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
    errors: rig.log.filter(({ level }) => level === "error").map(({ node }) => node),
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

it("the last node logs an error if it has acknowledged records without a quorum", () => {
  expect(stop({ 1: 0, 2: 1000, 3: 5000 }, { acks: 1 })).toMatchObject({ lacksRecords: true, errors: [3] });
});

it("a cluster that stops while the store is down logs an error", () => {
  const { lacksRecords, errors } = stop({ 1: 0, 2: 0, 3: 0 }, { isStoreDown: true });
  expect([lacksRecords, errors.sort()]).toEqual([true, [1, 2, 3]]);
});

it.each([false, true])("a node that stops alone accepts writes and logs no error (store down: %s)", (isStoreDown) => {
  const { errors, codes } = stop({ 1: 0 }, { isStoreDown });
  expect(errors).toEqual([]);
  expect(codes).not.toContain(errorCodes.NOT_ENOUGH_REPLICAS);
});

it("a node that stops alone stores every record of a partition that has no other replica", () => {
  expect(stop({ 1: 0 }, { replicas: [1] })).toMatchObject({ lacksRecords: false, errors: [] });
});
