import { expect, test } from "vitest";
import { LoopWatch } from "./loop-watch.ts";
import { ManualTimers } from "./testing/manual-timers.ts";

test("reports the event loop delay to all listeners at the shortest interval, and stops without listeners", () => {
  const time = new ManualTimers();
  const watch = new LoopWatch({ clock: time, timers: time });
  expect(time.isSet).toBe(false);
  const received: (readonly [string, number])[] = [];
  const seldom = watch.subscribe((lateMs) => received.push(["seldom", lateMs]), 250);
  time.pass(250);
  time.pass(600);
  expect(received.splice(0)).toEqual([
    ["seldom", 0],
    ["seldom", 350],
  ]);
  const often = watch.subscribe((lateMs) => received.push(["often", lateMs]), 50);
  // The timer that is already pending fires first.
  time.pass(250);
  time.pass(70);
  expect(received.splice(0)).toEqual([
    ["seldom", 0],
    ["often", 0],
    ["seldom", 20],
    ["often", 20],
  ]);
  often();
  time.pass(50);
  time.pass(250);
  expect(received).toEqual([
    ["seldom", 0],
    ["seldom", 0],
  ]);
  seldom();
  expect(time.isSet).toBe(false);
});
