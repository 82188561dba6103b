/** @module-tag long */
import { decodeBackupImage, encodeBackupImage } from "@chronik/broker/internal";
import { createAcls, createPartitions, deleteAcls, describeAcls, errorCodes } from "@chronik/kafka-protocol";
import { SCHEDULE_SOURCE, SCHEDULE_TARGET } from "@chronik/kafka-protocol/internal";
import { defaultOptions } from "@chronik/simulator/internal";
import { expect, it } from "vitest";
import { topicAcl, topicAclFilter } from "./acls.ts";
import { textBatch } from "./records.ts";
import type { TaskClient } from "./task-client.ts";
import { ROUNDS_MS, TestRig, THREE_NODES } from "./testing/test-rig.ts";

const ORDERS = { topic: "orders", partition: 0 };
const DAY_MS = 86_400_000;
const WITH_ACLS = { broker: { acls: { superUsers: new Set(["User:ANONYMOUS"]), allowsEveryoneWithoutAcl: false } } };

function* grow(client: TaskClient, count: number) {
  const topics = [{ name: "orders", count, assignments: null }];
  return (yield* client.control(createPartitions, { topics, timeoutMs: 1000 }))?.results[0]?.errorCode;
}

it("a topic keeps the retention that it inherits at the source, also after the promotion", () => {
  const keeping = (retentionMs: number) => ({
    broker: { topicDefaults: { ...defaultOptions(1).topicDefaults, retentionMs }, retentionCheckIntervalMs: 500 },
  });
  const rig = new TestRig({ source: keeping(90 * DAY_MS), target: keeping(1000) });
  rig.create("orders");
  rig.write("orders", [{ value: "old", timestamp: Math.floor(rig.nowMs) - 30 * DAY_MS }]);
  rig.mirror();
  rig.finishPromotion();
  rig.runFor(ROUNDS_MS);
  expect(rig.target.topic("orders")!.configs.get("retention.ms")).toBe(`${90 * DAY_MS}`);
  expect(rig.values("orders")).toEqual(["old"]);
});

it("new topics, new partitions and changed settings arrive, and the replication factor is this cluster's", () => {
  const rig = new TestRig({ target: THREE_NODES });
  rig.create("orders");
  rig.mirror();
  rig.create("later");
  rig.succeed(() => grow(rig.source, 2));
  rig.succeed(() => rig.source.configure("orders", "retention.ms", "123456789"));
  rig.until(
    () =>
      rig.run(rig.source.produce({ ...ORDERS, partition: 1 }, textBatch([{ value: "a" }], rig.nowMs))).errorCode === 0,
  );
  rig.runFor(ROUNDS_MS);
  const { configs, partitions } = rig.target.topic("orders")!;
  expect([configs.get("retention.ms"), partitions.map(({ replicas }) => replicas.length)]).toEqual([
    "123456789",
    [3, 3],
  ]);
  rig.expectSame("orders", 1);
  expect(rig.status("later")).toMatchObject({ state: "following" });
});

it("a mirror topic rejects records, deletions, partitions and copied settings, also while the mirror is stopped", () => {
  const rig = new TestRig();
  const { target } = rig;
  rig.create("orders");
  rig.write("orders", ["a"]);
  rig.mirror();
  for (const _ of ["following", "stopped"]) {
    const errors = [
      rig.run(target.produce(ORDERS, textBatch([{ value: "local" }], rig.nowMs))).errorCode,
      rig.run(target.deleteRecords(ORDERS, 1)),
      rig.run(grow(target, 2)),
      rig.run(target.configure("orders", "cleanup.policy", "compact")),
    ];
    expect(errors).toEqual(errors.map(() => errorCodes.POLICY_VIOLATION));
    rig.stop();
  }
  expect(rig.run(target.configure("orders", "segment.ms", "60000"))).toBe(errorCodes.NONE);
  rig.expectSame("orders");
});

it("a topic that exists in both clusters prevents the start, or is reported if it appears later", () => {
  const rig = new TestRig();
  for (const name of ["orders", "later"]) rig.create(name, {}, { side: "target" });
  for (const name of ["orders", "other"]) rig.create(name);
  rig.write("orders", ["foreign"]);
  expect(rig.start()).toMatchObject({
    isStarted: false,
    obstacles: [expect.stringContaining("orders already exists")],
  });
  rig.mirror({ excludedTopics: ["orders"] });
  rig.create("later");
  rig.runFor(ROUNDS_MS);
  expect(rig.describe()).toMatchObject({ topics: [{ name: "other" }], problems: [{ topic: "later" }] });
  expect(rig.values("orders")).toEqual([]);
  expect(rig.promote().errorMessage).toContain("later already exists");
});

it("a schedule topic is left out, because its jobs would run twice", () => {
  const rig = new TestRig();
  rig.create("due", { [SCHEDULE_SOURCE]: "timers" });
  rig.create("timers", { "cleanup.policy": "compact", [SCHEDULE_TARGET]: "due" });
  expect(rig.start().notes).toContainEqual(expect.stringMatching(/^schedule topics are not copied.*timers$/));
  rig.runFor(ROUNDS_MS);
  expect(rig.describe().topics).toMatchObject([{ name: "due" }]);
  expect(rig.target.topic("timers")).toBeUndefined();
});

it("a grant arrives with the prefixed denial that limits it, and a removal leaves this cluster's own ACLs", () => {
  const rig = new TestRig({ source: WITH_ACLS, target: WITH_ACLS });
  const principals = () =>
    rig
      .run(rig.target.control(describeAcls, topicAclFilter(null)))!
      .resources.flatMap(({ resourceName, acls }) => acls.map(({ principal }) => `${principal} ${resourceName}`))
      .sort();
  rig.create("hr.salaries");
  const creations = [
    topicAcl("User:*", "allow", "hr.salaries"),
    topicAcl("User:contractor", "deny", "hr.", "prefixed"),
  ];
  rig.run(rig.source.control(createAcls, { creations }));
  rig.run(rig.target.control(createAcls, { creations: [topicAcl("User:local", "allow", "own")] }));
  rig.start();
  rig.worlds.target.until(() => rig.target.topic("hr.salaries") !== undefined);
  expect(rig.target.image!.access.acls.size).toBe(3);
  expect(principals()).toEqual(["User:* hr.salaries", "User:contractor hr.", "User:local own"]);
  rig.run(rig.source.control(deleteAcls, { filters: [topicAclFilter("User:*")] }));
  rig.runFor(ROUNDS_MS);
  expect(principals()).toEqual(["User:contractor hr.", "User:local own"]);
});

it("a source with ACLs is not copied to a cluster that enforces none", () => {
  const rig = new TestRig({ source: WITH_ACLS });
  rig.create("orders");
  expect(rig.start()).toMatchObject({ isStarted: false, obstacles: [expect.stringContaining("enforces ACLs")] });
});

it("the metadata in a backup has ordinary topics and no mirror", () => {
  const rig = new TestRig({ source: WITH_ACLS, target: WITH_ACLS });
  rig.create("orders");
  rig.run(rig.source.control(createAcls, { creations: [topicAcl("User:a", "allow", "orders")] }));
  rig.mirror();
  const { mirror, topics, topicIdByName, access } = decodeBackupImage(encodeBackupImage(rig.target.image!));
  expect([mirror, topics.get(topicIdByName.get("orders")!)!.mirror]).toEqual([undefined, undefined]);
  expect([access.acls.size, access.mirrored.size]).toEqual([1, 0]);
});
