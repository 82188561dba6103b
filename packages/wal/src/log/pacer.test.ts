import { expect, test } from "vitest";
import { Pacer } from "./pacer.ts";

function makePacer(perTurn: number) {
  const turns: (() => void)[] = [];
  const ran: number[] = [];
  const pacer = new Pacer((callback) => turns.push(callback), perTurn);
  const enqueue = (...names: number[]) => {
    for (const name of names) pacer.run(() => ran.push(name));
  };
  const turn = () => {
    turns.shift()!();
    return ran.splice(0);
  };
  return { turns, pacer, ran, enqueue, turn };
}

test("runs a fixed number of tasks per turn, in order", () => {
  const { turns, ran, enqueue, turn } = makePacer(2);
  enqueue(1, 2, 3);
  expect(ran).toEqual([]);
  expect(turn()).toEqual([1, 2]);
  enqueue(4);
  expect([turn(), turns.length]).toEqual([[3, 4], 0]);
  enqueue(5);
  expect([turn(), turns.length]).toEqual([[5], 0]);
});

test("work queued by a task runs after all other tasks", () => {
  const { pacer, ran, enqueue, turn } = makePacer(5);
  pacer.run(() => enqueue(3));
  enqueue(1, 2);
  expect(ran).toEqual([]);
  expect(turn()).toEqual([1, 2, 3]);
});

test("close drops queued work", () => {
  const { pacer, enqueue, turn } = makePacer(1);
  enqueue(1, 2, 3);
  expect(turn()).toEqual([1]);
  pacer.close();
  expect(turn()).toEqual([]);
});
