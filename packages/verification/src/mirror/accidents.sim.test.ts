/** @module-tag long */
import { createAcls, createPartitions, deleteAcls, deleteTopics, stampTimestamps } from "@chronik/kafka-protocol";
import { defaultOptions } from "@chronik/simulator/internal";
import { noteDropped } from "@chronik/wal/internal";
import { expect, it } from "vitest";
import { topicAcl, topicAclFilter } from "./acls.ts";
import { textBatch } from "./records.ts";
import { ROUNDS_MS, TestRig } from "./testing/test-rig.ts";

const SUPER_USERS = new Set(["User:ANONYMOUS"]);
const WITH_ACLS = { broker: { acls: { superUsers: SUPER_USERS, allowsEveryoneWithoutAcl: false } } };

function withAcl(topics: readonly string[]): TestRig {
  const rig = new TestRig({ source: WITH_ACLS, target: WITH_ACLS });
  for (const topic of topics) rig.create(topic);
  rig.run(rig.source.control(createAcls, { creations: topics.map((topic) => topicAcl("User:app", "allow", topic)) }));
  rig.mirror();
  return rig;
}

it("a source that has lost all of its topics does not take the copied ACLs with it", () => {
  const rig = withAcl(["orders"]);
  rig.stop();
  rig.run(rig.source.control(deleteTopics, { topics: [{ name: "orders" }], timeoutMs: 1000 }));
  rig.run(rig.source.control(deleteAcls, { filters: [topicAclFilter(null)] }));
  expect(rig.start()).toMatchObject({
    isStarted: false,
    obstacles: [expect.stringContaining("may have been replaced")],
  });
  rig.promote({ topics: ["*"], force: true });
  expect(rig.start()).toMatchObject({ isStarted: false });
  expect(rig.target.image!.access.acls.size).toBe(1);
});

it("an ACL that the mirror would bring back cannot be deleted here, unless its topic was promoted", () => {
  const rig = withAcl(["orders"]);
  const remove = () => rig.run(rig.target.control(deleteAcls, { filters: [topicAclFilter(null)] }))!.filterResults[0];
  expect(remove()).toMatchObject({ errorMessage: expect.stringContaining("the mirror would undo this") });
  rig.finishPromotion({ topics: ["orders"] });
  expect(remove()).toMatchObject({ errorCode: 0 });
  rig.runFor(ROUNDS_MS);
  expect(rig.target.image!.access.acls.size).toBe(0);
});

it("closing a promoted topic at the source does not close it here", () => {
  const rig = withAcl(["orders", "clicks"]);
  rig.finishPromotion({ topics: ["orders"] });
  rig.run(rig.source.control(deleteAcls, { filters: [topicAclFilter(null)] }));
  rig.run(rig.source.control(createAcls, { creations: [topicAcl("User:app", "deny", "orders")] }));
  rig.runFor(ROUNDS_MS);
  expect([...rig.target.image!.access.acls.keys()]).toEqual(['[2,3,"orders","User:app","*",3,3]']);
});

it("a grant for all topics reaches a promoted one only with its denial", () => {
  const rig = withAcl(["payroll", "clicks"]);
  rig.finishPromotion({ topics: ["payroll"] });
  const creations = [topicAcl("User:intern", "allow", "*"), topicAcl("User:intern", "deny", "payroll")];
  rig.run(rig.source.control(createAcls, { creations }));
  rig.runFor(ROUNDS_MS);
  expect([...rig.target.image!.access.acls.keys()].filter((key) => key.includes("intern"))).toHaveLength(2);
});

it("a copy from which a repair has dropped records is not promoted as complete", () => {
  const rig = new TestRig();
  rig.create("orders");
  rig.mirror();
  const { disk } = rig.target.cluster.machines[0]!;
  noteDropped({ disk, directory: "/data" }, "orders-0", [{ firstOffset: 0, lastOffset: 9 }]);
  expect(rig.promote().errorMessage).toContain("the copy of orders is corrupt or lacks records");
});

it("a topic continues if the source has compacted its last batch, a tombstone, during a pause", () => {
  const topicDefaults = { ...defaultOptions(1).topicDefaults, segmentBytes: 1024 };
  const rig = new TestRig({ source: { broker: { topicDefaults } } });
  rig.create("table", { "cleanup.policy": "compact", "min.cleanable.dirty.ratio": "0" });
  rig.write("table", [{ key: "deleted", value: null }]);
  rig.mirror();
  rig.stop();
  for (let count = 0; count < 5; count++) {
    rig.write("table", [{ key: `filler ${count}`, value: "new", bytesMin: 600 }]);
    rig.runFor(2000);
  }
  rig.mirror();
  expect(rig.status("table")).toMatchObject({ state: "following", lagOffsets: 0 });
});

it("a topic without ACLs is not copied to a cluster that would let everyone read it", () => {
  const open = { broker: { acls: { superUsers: SUPER_USERS, allowsEveryoneWithoutAcl: true } } };
  const rig = new TestRig({ source: WITH_ACLS, target: open });
  rig.create("secret");
  expect(rig.start()).toMatchObject({ isStarted: false, obstacles: [expect.stringContaining("anyone could read")] });
});

it("a topic stops if the source has another batch at its last offset, in the same leader epoch", () => {
  const rig = new TestRig();
  rig.create("orders");
  rig.write("orders", ["a"]);
  rig.mirror();
  rig.stop();
  rig.write("orders", ["b"]);
  // The source of a restored snapshot differs only in its records, here in the batch's timestamp.
  rig.onFetched = ({ responses }) => {
    const records = responses[0]?.partitions[0]?.records;
    if (records?.length) stampTimestamps(records, 0, { maxTimestamp: 1, logAppendTime: true });
  };
  rig.mirror();
  expect(rig.status("orders")).toMatchObject({ state: "stopped", reason: expect.stringContaining("replaced") });
  expect(rig.values("orders")).toEqual(["a"]);
});

it("resuming with keepsRecords keeps what the source has deleted during the pause", () => {
  const rig = new TestRig();
  const topics = Array.from({ length: 40 }, (_, at) => `orders-${at}`);
  for (const topic of topics) rig.create(topic);
  for (const topic of topics) rig.write(topic, ["a"]);
  rig.mirror();
  rig.stop();
  for (const topic of topics) rig.succeed(() => rig.source.deleteRecords({ topic, partition: 0 }, 1));
  rig.mirror({ keepsRecords: 1 });
  expect(topics.flatMap((topic) => rig.values(topic))).toHaveLength(topics.length);
});

it("a protected mirror topic keeps the records that the source deletes", () => {
  const rig = new TestRig();
  rig.create("orders");
  rig.write("orders", ["a", "b"]);
  rig.mirror();
  rig.succeed(() => rig.target.configure("orders", "deletion.protection.enable", "true"));
  rig.succeed(() => rig.source.deleteRecords({ topic: "orders", partition: 0 }, 2));
  rig.runFor(ROUNDS_MS);
  expect([rig.values("orders", "source"), rig.values("orders")]).toEqual([[], ["a", "b"]]);
  rig.succeed(() => rig.source.configure("orders", "retention.ms", "1000"));
  rig.run(
    rig.source.control(createPartitions, {
      topics: [{ name: "orders", count: 2, assignments: null }],
      timeoutMs: 1000,
    }),
  );
  rig.runFor(ROUNDS_MS);
  expect([rig.describe().problems, rig.target.topic("orders")!.partitions.length]).toEqual([[], 2]);
});

it("a promotion that has seen a producer does not succeed between two of its writes", () => {
  const rig = new TestRig();
  rig.create("orders");
  rig.mirror();
  const batch = textBatch([{ value: "a" }], rig.nowMs);
  const attempts = [0, 1, 2].map((attempt) => {
    if (attempt > 0) return rig.promote().waitsFor.join();
    rig.onFetched = () => {
      rig.onFetched = () => {};
      rig.lifecycle.tasks.run(rig.source.produce({ topic: "orders", partition: 0 }, batch));
    };
    return rig.promote().waitsFor.join();
  });
  expect(attempts).toEqual([
    expect.stringContaining("still write"),
    ...Array(2).fill(expect.stringContaining("within")),
  ]);
  rig.finishPromotion();
  expect(rig.values("orders")).toEqual(["a"]);
});
