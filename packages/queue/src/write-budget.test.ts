import { setImmediate as nextTurn } from "node:timers/promises";
import { expect, it } from "vitest";
import { WriteBudget } from "./write-budget.ts";

/** Has space for four writes. */
function openBudget(deadlineMs = 60_000) {
  const fullError = () => new Error("full");
  const budget = new WriteBudget({ limitBytes: 40, callBytes: 10, acceptsBursts: true, deadlineMs, fullError });
  const inFlight: (() => void)[] = [];
  let offset = 0;
  const write = () =>
    budget.run(0, () => new Promise<number>((resolve) => inFlight.push(() => resolve(offset++)))).catch(String);
  return { inFlight, write };
}

it("lets the calls of one turn wait, and a bounded number of later ones behind them", async () => {
  const { inFlight, write } = openBudget();
  const burst = Array.from({ length: 10 }, write);
  await nextTurn();
  const later = Array.from({ length: 3 }, write);
  expect(inFlight).toHaveLength(4);
  for (; inFlight.length > 0; await nextTurn()) inFlight.shift()!();
  expect(await Promise.all([...burst, ...later])).toEqual([...Array(12).keys(), "Error: full"]);
});

it("rejects a call at once if earlier turns have filled the buffer", async () => {
  const { write } = openBudget();
  Array.from({ length: 4 }, write);
  await nextTurn();
  expect(await write()).toBe("Error: full");
});

it("rejects the waiting calls without starting them if no write is confirmed", async () => {
  const { inFlight, write } = openBudget(5);
  const burst = Array.from({ length: 6 }, write);
  expect(await Promise.all(burst.slice(4))).toEqual(["Error: full", "Error: full"]);
  expect(inFlight).toHaveLength(4);
});
