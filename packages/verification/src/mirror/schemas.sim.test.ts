/** @module-tag long */
import { expect, it } from "vitest";
import { SchemaLogCalls } from "../cluster/testing/schema-log-calls.ts";
import { TestRig } from "./testing/test-rig.ts";

it("a registry that has read the log before the promotion must read it again, and then skips ids", () => {
  const rig = new TestRig();
  const [source, target] = [new SchemaLogCalls(rig.worlds.source), new SchemaLogCalls(rig.worlds.target)];
  expect(source.append(1, ['{"id":250000}'])).toBe(true);
  rig.mirror();
  const node = rig.worlds.target.cluster.ids[0]!;
  const before = target.end(node);
  expect(target.read(node)).toMatchObject({ isReadOnly: true, highestId: 0 });
  expect(() => target.append(node, ["early"], before)).toThrow(expect.objectContaining({ code: "readOnly" }));
  rig.finishPromotion();
  expect(target.append(node, ["outdated"], before)).toBe(false);
  expect(target.read(node).highestId).toBe(350_000);
  expect(target.append(node, ["own"])).toBe(true);
  expect(target.texts(node)).toEqual(['{"id":250000}', "own"]);
});
