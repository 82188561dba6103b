import { ManualTime } from "@chronik/testkit";
import { expect, test } from "vitest";
import { TurnBudget } from "./turn-budget.ts";

test("spreads a burst over event loop turns in order, and gives oversized work its own turn", () => {
  const turns = new ManualTime();
  const queue = new TurnBudget(turns, 10);
  const done: string[][] = [];
  const turn: string[] = [];
  const send = (name: string, cost: number) => {
    if (queue.admits(cost)) turn.push(name);
    else {
      queue.add(cost, () => turn.push(name));
      queue.runLater();
    }
  };
  const end = () => done.push(turn.splice(0));
  for (const [name, cost] of Object.entries({ a: 4, b: 6, c: 1, d: 50, e: 9, f: 1, g: 1 })) send(name, cost);
  end();
  while (turns.next()) end();
  expect(done).toEqual([["a", "b"], ["c"], ["d"], ["e", "f"], ["g"]]);
  send("later", 5);
  expect(turn).toEqual(["later"]);
});

test("runs a little work synchronously and the rest over several event loop turns, in order", () => {
  const turns = new ManualTime();
  const work = new TurnBudget(turns, 3);
  const done: number[] = [];
  const add = (...numbers: number[]) => {
    for (const number of numbers) work.add(1, () => done.push(number));
    work.runNow();
    return done.length;
  };
  expect(add(1, 2, 3)).toBe(3);
  expect(add(4, 5, 6, 7)).toBe(6);
  // New work does not overtake queued work.
  expect(add(8, 9, 10)).toBe(6);
  turns.next();
  expect(done).toHaveLength(9);
  turns.next();
  expect(done).toEqual([1, 2, 3, 4, 5, 6, 7, 8, 9, 10]);
  expect(add(11)).toBe(11);
});

test("ends a turn when the work has charged the rest of the budget, and drops canceled work", () => {
  const turns = new ManualTime();
  const budget = new TurnBudget(turns, 10);
  let count = 0;
  for (let index = 0; index < 10; index++) {
    budget.add(1, () => {
      count++;
      budget.charge(4);
    });
  }
  budget.runNow();
  expect(count).toBe(2);
  budget.cancel();
  turns.endTurn();
  expect(count).toBe(2);
});
