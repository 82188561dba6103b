import { expect, it } from "vitest";
import { nodeLine } from "./node-line.ts";

it("adds the node id as a prefix or as a JSON field", () => {
  expect(nodeLine(2, "ready", "text")).toBe("[2] ready");
  expect(nodeLine(2, '{"level":"info","msg":"ready"}', "json")).toBe('{"nodeId":2,"level":"info","msg":"ready"}');
  expect(JSON.parse(nodeLine(2, 'no "port"', "json"))).toEqual({ nodeId: 2, msg: 'no "port"' });
});
