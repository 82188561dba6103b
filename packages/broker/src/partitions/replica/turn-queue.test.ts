import { expect, test } from "vitest";
import { ManualTurns } from "../../testing/turns.ts";
import { TurnQueue } from "./turn-queue.ts";

test("spreads a burst over event loop turns in order, and gives oversized work its own turn", () => {
  const turns = new ManualTurns();
  const queue = new TurnQueue(turns, 10);
  const done: string[][] = [];
  let turn: string[] = [];
  const send = (name: string, cost: number) => {
    if (queue.admits(cost)) turn.push(name);
    else queue.add(cost, () => turn.push(name));
  };
  const end = () => done.push(turn.splice(0));
  for (const [name, cost] of Object.entries({ a: 4, b: 6, c: 1, d: 50, e: 9, f: 1, g: 1 })) send(name, cost);
  end();
  while (turns.next()) end();
  expect(done).toEqual([["a", "b"], ["c"], ["d"], ["e", "f"], ["g"]]);
  send("later", 5);
  expect(turn).toEqual(["later"]);
  turn = [];
});
