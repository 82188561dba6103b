/** @module-tag long */
import { expect, it } from "vitest";
import { ROUNDS_MS, TestRig, THREE_NODES } from "./testing/test-rig.ts";

it("a promoted topic has the source's records and offsets, and accepts writes", () => {
  const rig = new TestRig();
  rig.create("orders");
  rig.write("orders", ["a", "b"]);
  rig.mirror();
  rig.write("orders", ["c"]);
  rig.commit("billing", { topic: "orders", offset: 3 });
  rig.finishPromotion();
  rig.expectSame("orders");
  expect(rig.offsets("billing")).toMatchObject([{ offset: 3 }]);
  rig.write("orders", ["local"], "target");
  expect(rig.values("orders")).toEqual(["a", "b", "c", "local"]);
});

it("a late write is reported and not copied, and the report outlives the controller and the source", () => {
  const rig = new TestRig({ target: THREE_NODES });
  rig.create("orders");
  rig.write("orders", ["a"]);
  rig.mirror();
  rig.finishPromotion();
  rig.runFor(ROUNDS_MS);
  expect(rig.status("orders")).toMatchObject({ state: "promoted", reason: null });
  rig.write("orders", ["late"]);
  rig.runFor(ROUNDS_MS);
  rig.disconnect();
  rig.failOver("target", rig.target.controller);
  expect(rig.status("orders")!.reason).toContain("missing here");
  expect(rig.findings()).toContain("lateMirrorWrite");
  expect(rig.values("orders")).toEqual(["a"]);
});

it("the check for late writes finds a topic that was never copied, and does not count while the source is down", () => {
  const rig = new TestRig();
  rig.create("orders");
  rig.mirror();
  const reconnect = rig.disconnect();
  rig.create("recent");
  rig.write("recent", ["a", "b"]);
  rig.promote({ force: true });
  rig.runFor(10 * ROUNDS_MS);
  expect(rig.describe()).toMatchObject({ completeAgeMs: -1, lateCheckFailure: expect.any(String) });
  reconnect();
  rig.until(() => rig.describe().completeAgeMs >= 0);
  expect(rig.status("recent")!.reason).toContain("--partition 0 --from 0 --until 2");
});

it("a forced promotion needs no source, and reports what it has missed once the source returns", () => {
  const rig = new TestRig();
  rig.create("orders");
  rig.write("orders", ["a"]);
  rig.mirror();
  const reconnect = rig.disconnect();
  rig.write("orders", ["missed"]);
  expect(rig.promote({ force: true })).toMatchObject({ errorMessage: null, topics: [{ name: "orders" }] });
  rig.write("orders", ["local"], "target");
  reconnect();
  rig.runFor(2 * ROUNDS_MS);
  expect(rig.values("orders")).toEqual(["a", "local"]);
  expect(rig.status("orders")!.reason).toContain("missing here");
});
