import { expect, test } from "vitest";
import { isLarge, LargeTurns } from "./large-turns.ts";

test("the event loop runs between two turns", async () => {
  const turns = new LargeTurns();
  const events: string[] = [];
  const step = async (name: string) => {
    await turns.next();
    events.push(name);
    setImmediate(() => events.push("lookup"));
  };
  await Promise.all(["a", "b", "c"].map(step));
  expect(events).toEqual(["a", "lookup", "b", "lookup", "c"]);
});

test("a long text and many short ones are large", () => {
  const values = [{ schema: "x".repeat(70_000) }, { metadata: { tags: Array(10_000).fill("x") } }, { schema: "x" }];
  expect(values.map(isLarge)).toEqual([true, true, false]);
});
