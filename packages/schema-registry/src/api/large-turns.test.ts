import { expect, test } from "vitest";
import { isLarge, LargeTurns } from "./large-turns.ts";

test("the event loop runs between two turns", async () => {
  const turns = new LargeTurns();
  const events: string[] = [];
  setImmediate(() => events.push("lookup"));
  await Promise.all(["a", "b"].map((name) => turns.next({ destroyed: false }).then(() => events.push(name))));
  expect(events).toEqual(["a", "lookup", "b"]);
});

test("rejects requests beyond its limit, and those whose client has disconnected", async () => {
  const turns = new LargeTurns();
  const all = Array.from({ length: 513 }, () => turns.next({ destroyed: true }).catch(({ status }) => status));
  expect((await Promise.all(all)).slice(-2)).toEqual([400, 429]);
  await turns.next({ destroyed: false });
});

test("a long text and many short ones are large", () => {
  const values = [{ schema: "x".repeat(70_000) }, { metadata: { tags: Array(10_000).fill("x") } }, { schema: "x" }];
  expect(values.map(isLarge)).toEqual([true, true, false]);
});

test("the names of members count", () => {
  expect(isLarge({ properties: { ["x".repeat(70_000)]: "" } })).toBe(true);
});
