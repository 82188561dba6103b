/** @module-tag long */
import { electLeaders } from "@chronik/kafka-protocol";
import { defaultOptions, hostOf, KAFKA_PORT } from "@chronik/simulator/internal";
import { expect, it } from "vitest";
import { recoverFrom } from "../scenario/operator.ts";
import { ROUNDS_MS, TestRig, THREE_NODES } from "./testing/test-rig.ts";

const ORDERS = { topic: "orders", partition: 0 };
const stopped = (cause: string) => ({ state: "stopped", reason: expect.stringContaining(cause) });

/** The source acknowledges a record that only its leader has. `lose` elects the other replica. */
function withUnreplicatedRecord({ isCopied }: { isCopied: boolean }) {
  const rig = new TestRig({ source: THREE_NODES, target: THREE_NODES });
  rig.create("orders", { "min.insync.replicas": "1" }, { replicationFactor: 2 });
  rig.write("orders", ["a"]);
  rig.mirror();
  const [leader, follower] = rig.source
    .topic("orders")!
    .partitions[0]!.replicas.map((id) => rig.source.cluster.machine(id));
  if (!isCopied) rig.stop();
  follower!.kill();
  rig.write("orders", ["lost"]);
  rig.until(() => !isCopied || rig.values("orders").length === 2);
  rig.stop();
  leader!.kill();
  follower!.start();
  rig.until(() => {
    rig.run(
      rig.source.control(electLeaders, {
        electionType: 1,
        topicPartitions: [{ topic: "orders", partitions: [0] }],
        timeoutMs: 1000,
      }),
    );
    return rig.source.leaderOf(ORDERS) === follower!.id;
  });
  return rig.boot();
}

it("a topic stops if the source has replaced copied records, even under a new local leader", () => {
  const rig = withUnreplicatedRecord({ isCopied: true });
  rig.write("orders", ["replacement"]);
  rig.write("orders", ["next"]);
  rig.failOver("target", rig.target.leaderOf(ORDERS));
  rig.mirror();
  expect(rig.status("orders")).toMatchObject(stopped("lost or replaced records before offset 2"));
  expect(rig.values("orders")).toEqual(["a", "lost"]);
});

it("a topic stops if the source's log has become shorter than the copy", () => {
  const rig = withUnreplicatedRecord({ isCopied: true });
  rig.mirror();
  expect(rig.status("orders")).toMatchObject(stopped("lost or replaced"));
});

it("a topic continues if the source has lost only records that were not copied", () => {
  const rig = withUnreplicatedRecord({ isCopied: false });
  rig.write("orders", ["replacement"]);
  rig.mirror();
  expect(rig.values("orders")).toEqual(["a", "replacement"]);
});

it.each([false, true])("a deleted topic stops alone, and keeps its records (created again: %s)", (isCreatedAgain) => {
  const rig = new TestRig();
  for (const topic of ["orders", "other"]) rig.create(topic);
  rig.write("orders", ["a"]);
  rig.mirror();
  rig.succeed(() => rig.source.deleteTopic("orders"));
  if (isCreatedAgain) {
    rig.create("orders");
    for (const value of ["x", "y"]) rig.write("orders", [value]);
  }
  rig.write("other", ["b"]);
  rig.commit("billing", { topic: "other", offset: 1 });
  rig.runFor(2 * ROUNDS_MS);
  expect(rig.status("orders")).toMatchObject(stopped("deleted"));
  expect([rig.values("orders"), rig.values("other")]).toEqual([["a"], ["b"]]);
  expect(rig.offsets("billing")).toMatchObject([{ offset: 1 }]);
  expect(rig.promote().errorMessage).toContain("the mirror of orders has stopped");
});

it("nothing is copied from another cluster at the source's address", () => {
  let clusterId = "source";
  const rig = new TestRig({ source: { brokerOf: () => ({ clusterId }) } });
  rig.create("orders");
  rig.write("orders", ["a"]);
  rig.mirror();
  rig.source.cluster.machine(1).wipe();
  clusterId = "other";
  rig.boot();
  for (const topic of ["orders", "foreign"]) rig.create(topic);
  for (const value of ["x", "y"]) rig.write("orders", [value]);
  rig.runFor(2 * ROUNDS_MS);
  const reason = expect.stringContaining(`${hostOf(1)}:${KAFKA_PORT} belongs to cluster other`);
  expect(rig.describe().topics).toMatchObject([{ name: "orders", state: "failing", reason }]);
  expect(rig.values("orders")).toEqual(["a"]);
});

it.each([
  { pauseMs: 3000, state: "following" },
  { pauseMs: 60_000, state: "stopped" },
])("a compacted topic is $state after a pause of $pauseMs ms, if tombstones last 30 s", ({ pauseMs, state }) => {
  const topicDefaults = { ...defaultOptions(1).topicDefaults, segmentBytes: 1024 };
  const rig = new TestRig({ source: { broker: { topicDefaults } } });
  rig.create("table", {
    "cleanup.policy": "compact",
    "delete.retention.ms": "30000",
    "min.cleanable.dirty.ratio": "0",
  });
  rig.write("table", [{ key: "deleted", value: "old" }]);
  rig.mirror();
  const reconnect = rig.disconnect();
  rig.write("table", [{ key: "deleted", value: null }]);
  for (let count = 0; count < 10; count++) {
    rig.write("table", [{ key: "filler", value: "new", bytesMin: 600 }]);
    rig.runFor(pauseMs / 10);
  }
  const hasTombstone = () => rig.values("table", "source").includes("");
  expect(hasTombstone()).toBe(state === "following");
  reconnect();
  rig.runFor(2 * ROUNDS_MS);
  expect(rig.status("table")).toMatchObject(state === "stopped" ? stopped("tombstones") : { state });
  expect(rig.values("table").includes("")).toBe(state === "following");
});

it("a topic stops if the source began to compact it during an outage, and has removed a tombstone", () => {
  const topicDefaults = { ...defaultOptions(1).topicDefaults, segmentBytes: 1024 };
  const rig = new TestRig({ source: { broker: { topicDefaults } } });
  rig.create("table", { "delete.retention.ms": "3000", "min.cleanable.dirty.ratio": "0" });
  rig.write("table", [{ key: "deleted", value: "old" }]);
  rig.mirror();
  rig.stop();
  rig.succeed(() => rig.source.configure("table", "cleanup.policy", "compact"));
  rig.write("table", [{ key: "deleted", value: null }]);
  for (let count = 0; count < 10; count++) {
    rig.write("table", [{ key: "filler", value: "new", bytesMin: 600 }]);
    rig.runFor(2000);
  }
  expect(rig.values("table", "source")).not.toContain("");
  rig.mirror();
  expect(rig.status("table")).toMatchObject(stopped("tombstones"));
});

it("a recovered quorum stops its mirror topics, which its lost part may have promoted", () => {
  const rig = new TestRig({ target: THREE_NODES });
  rig.create("orders");
  rig.write("orders", ["a"]);
  rig.mirror();
  const [survivor, ...lost] = rig.target.cluster.machines;
  for (const machine of lost) machine.wipe();
  recoverFrom([survivor!], rig.worlds.target.streams.stream("operator"));
  rig.boot();
  rig.write("orders", ["b"]);
  rig.runFor(ROUNDS_MS);
  expect(rig.status("orders")).toMatchObject(stopped("recovered"));
  expect(rig.values("orders")).toEqual(["a"]);
});
