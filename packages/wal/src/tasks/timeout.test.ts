import { ManualTime } from "@chronik/testkit";
import { expect, it } from "vitest";
import { Scope, waitAtMost } from "./index.ts";

/** Waits for 100 ms for an operation that the test completes. */
function setUp(immediate?: string) {
  const time = new ManualTime();
  const scope = new Scope(time);
  const events: string[] = [];
  const operation = { complete: (_result: string) => {} };
  const task = waitAtMost(100, "timed out", (done) => {
    operation.complete = done;
    if (immediate !== undefined) done(immediate);
    return () => events.push("canceled");
  });
  scope.run(task, (result) => events.push(result));
  return { time, scope, events, operation };
}

it("returns a result that arrives in time, and cancels the timer", () => {
  const { time, events, operation } = setUp();
  time.advance(99);
  operation.complete("result");
  expect([events, time.timerCount]).toEqual([["result"], 0]);
});

it("returns a synchronous result", () => {
  const { time, events } = setUp("result");
  expect([events, time.timerCount]).toEqual([["result"], 0]);
});

it("cancels the operation after the timeout, and ignores its late result", () => {
  const { time, events, operation } = setUp();
  time.advance(100);
  operation.complete("late");
  expect(events).toEqual(["canceled", "timed out"]);
});

it("cancels the timer and the operation with the scope", () => {
  const { time, scope, events } = setUp();
  scope.close();
  expect([events, time.timerCount]).toEqual([["canceled"], 0]);
});
