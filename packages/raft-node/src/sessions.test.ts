import { expect, test } from "vitest";
import { keepResult, Sessions } from "./sessions.ts";

test("a batch is admitted once, in order, and never after its caller gave up or its process ended", () => {
  const sessions = new Sessions();
  const admits = (session: number, sequence: number, floor: number) =>
    sessions.admit({ storage: 1, session, sequence, floor }) !== null;
  expect([admits(5, 2, 1), admits(5, 1, 1), admits(5, 1, 1), admits(5, 2, 1)]).toEqual([false, true, false, true]);
  expect([admits(5, 4, 4), admits(5, 3, 3)]).toEqual([true, false]);
  expect(sessions.get(1)?.batches.map(({ sequence }) => sequence)).toEqual([4]);
  expect([admits(6, 1, 1), admits(5, 5, 5)]).toEqual([true, false]);
});

test("a session keeps at most 1 MiB of results, and regains it as its batches are acknowledged", () => {
  const sessions = new Sessions();
  const kept = (sequence: number, floor: number) => {
    const batch = sessions.admit({ storage: 1, session: 1, sequence, floor })!;
    for (let count = 0; count < 600; count++) keepResult(batch, "a".repeat(1024));
    return batch.results.filter((result) => result !== null).length;
  };
  expect([kept(1, 1), kept(2, 1), kept(3, 3)]).toEqual([600, 424, 600]);
});
