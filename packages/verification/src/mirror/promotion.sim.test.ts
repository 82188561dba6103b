/** @module-tag long */
import { expect, it } from "vitest";
import { TestRig } from "./testing/test-rig.ts";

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
