/** @module-tag long */
import { expect, it } from "vitest";
import { ROUNDS_MS, TestRig } from "./testing/test-rig.ts";
import { TransactionWriter } from "./transaction-writer.ts";

function setup() {
  const rig = new TestRig();
  rig.create("input");
  rig.write("input", ["a", "b", "c"]);
  return rig;
}

it.each(["billing", "connect-sink", "console-consumer-1"])(
  "group %s gets its offset, without the leader epoch",
  (group) => {
    const rig = setup();
    rig.commit(group, { topic: "input", offset: 2, leaderEpoch: 7, metadata: "note" });
    rig.mirror();
    expect(rig.offsets(group)).toEqual([
      { topic: "input", partition: 0, offset: 2, leaderEpoch: -1, metadata: "note" },
    ]);
  },
);

it("an offset that is rewound at the source is rewound here", () => {
  const rig = setup();
  rig.commit("billing", { topic: "input", offset: 3 });
  rig.mirror();
  rig.commit("billing", { topic: "input", offset: 1 });
  rig.runFor(ROUNDS_MS);
  expect(rig.offsets("billing")).toMatchObject([{ offset: 1 }]);
});

it("an input offset waits for the output that was written before it", () => {
  const rig = setup();
  rig.create("output");
  // An open transaction holds the copy of the output back.
  const writer = new TransactionWriter(rig.source, "other");
  rig.run(writer.init());
  rig.run(writer.send({ topic: "output", partition: 0 }, [{ value: "open" }], rig.nowMs));
  rig.write("output", ["result"]);
  rig.commit("billing", { topic: "input", offset: 3 });
  rig.mirror();
  rig.runFor(ROUNDS_MS);
  expect([rig.values("input"), rig.values("output"), rig.offsets("billing")]).toEqual([["a", "b", "c"], [], []]);
  expect(rig.describe().problems).toMatchObject([{ topic: "output", message: expect.stringContaining("output-0") }]);
  rig.run(writer.end("abort"));
  rig.runFor(ROUNDS_MS);
  expect([rig.values("output"), rig.offsets("billing")]).toMatchObject([["result"], [{ offset: 3 }]]);
});

it("a group that has moved is never overwritten, although it has no members", () => {
  const rig = setup();
  rig.commit("billing", { topic: "input", offset: 1 });
  rig.mirror();
  rig.commit("billing", { topic: "input", offset: 2 }, "target");
  // The controller and the coordinator forget what they had in memory.
  rig.failOver("target", rig.target.controller);
  rig.runFor(ROUNDS_MS);
  expect([rig.offsets("billing"), rig.describe().problems]).toMatchObject([[{ offset: 2 }], []]);
  rig.commit("billing", { topic: "input", offset: 3 });
  rig.runFor(ROUNDS_MS);
  expect(rig.offsets("billing")).toMatchObject([{ offset: 2 }]);
  expect(rig.promote().errorMessage).toContain("group billing");
});
