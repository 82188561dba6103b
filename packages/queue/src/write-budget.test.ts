import { setImmediate as nextTurn } from "node:timers/promises";
import { expect, it } from "vitest";
import { WriteBudget } from "./write-budget.ts";

/** Has space for four writes. */
function openBudget(deadlineMs = 60_000) {
  const fullError = () => new Error("full");
  const budget = new WriteBudget({ limitBytes: 40, callBytes: 10, acceptsBursts: true, deadlineMs, fullError });
  const inFlight: (() => void)[] = [];
  const write = () =>
    budget.run(0, () => new Promise<string>((resolve) => inFlight.push(() => resolve("written")))).catch(String);
  return { inFlight, write };
}

it("lets the calls of one turn wait, and leaves space for later calls", async () => {
  const { inFlight, write } = openBudget();
  const burst = Array.from({ length: 10 }, write);
  expect(inFlight).toHaveLength(4);
  await nextTurn();
  expect(await write()).toBe("Error: full");
  for (const confirm of inFlight.splice(0)) confirm();
  await nextTurn();
  expect(inFlight).toHaveLength(2);
  const later = Array.from({ length: 3 }, write);
  for (; inFlight.length > 0; await nextTurn()) inFlight.shift()!();
  expect(await Promise.all(burst)).toEqual(Array(10).fill("written"));
  expect(await Promise.all(later)).toEqual(["written", "written", "Error: full"]);
});

it("rejects the waiting calls without starting them if no write is confirmed", async () => {
  const { inFlight, write } = openBudget(5);
  const burst = Array.from({ length: 6 }, write);
  expect(await Promise.all(burst.slice(4))).toEqual(["Error: full", "Error: full"]);
  expect(inFlight).toHaveLength(4);
});
