/** @module-tag long */
import { expect, it } from "vitest";
import { ROUNDS_MS, TestRig, THREE_NODES } from "./testing/test-rig.ts";

it("the promotion of an application's output also copies its last offsets of the topics that stay mirrors", () => {
  const rig = new TestRig();
  rig.create("orders");
  rig.create("invoices");
  rig.write("orders", ["a", "b", "c"]);
  rig.mirror();
  rig.write("invoices", ["a", "b"]);
  rig.commit("billing", { topic: "orders", offset: 2 });
  rig.finishPromotion({ topics: ["invoices"] });
  expect(rig.offsets("billing")).toMatchObject([{ topic: "orders", offset: 2 }]);
  expect(rig.status("orders")).toMatchObject({ state: "following" });
});

it("a group that was tried here and continues at the source prevents the promotion, although it is ahead here", () => {
  const rig = new TestRig({ target: THREE_NODES });
  rig.create("orders");
  rig.write("orders", ["a", "b", "c"]);
  rig.commit("billing", { topic: "orders", offset: 1 });
  rig.mirror();
  rig.commit("billing", { topic: "orders", offset: 3 }, "target");
  rig.runFor(12 * ROUNDS_MS);
  expect(rig.describe().problems).toEqual([]);
  rig.commit("billing", { topic: "orders", offset: 2 });
  rig.failOver("target", rig.target.controller);
  rig.runFor(2 * ROUNDS_MS);
  expect(rig.findings()).toContain("incompleteMirror");
  expect(rig.promote().errorMessage).toContain("group billing has consumed orders in both clusters");
});
