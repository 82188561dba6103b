import { SeededRandom, SimScheduler } from "@chronik/wal/testing";
import { expect, it } from "vitest";
import {
  CONFIRMED_MAX,
  CONFIRMED_MS,
  NEW_PER_ROUND,
  NEW_QUEUED_MAX,
  PAUSE_MS,
  SchemaLookups,
  TIMEOUT_MS,
} from "./schema-lookups.ts";

/** The registry knows the positive ids, and responds after `delayMs`. */
function setUp(delayMs = 1) {
  const scheduler = new SimScheduler(new SeededRandom(1));
  const clock = { monotonicMs: () => scheduler.nowMs(), nowMs: () => 0 };
  const timers = { set: scheduler.timers.set.bind(scheduler.timers), defer: scheduler.defer.bind(scheduler) };
  const requested: (number | string)[] = [];
  const hasSchema = (_subject: string, id: number | string, done: (result: boolean) => void) => {
    requested.push(id);
    timers.set(delayMs, () => done(Number(id) > 0));
  };
  const lookups = new SchemaLookups({ hasSchema }, { clock, timers });
  const lookUp = (id: number) => {
    const results: (boolean | Error)[] = [];
    lookups.lookUp({ subject: "s", id }, (result) => results.push(result));
    return results;
  };
  return { scheduler, requested, lookUp, stateOf: (id: number) => lookups.stateOf({ subject: "s", id }) };
}

it("callers share a queued lookup, but not one that has started", () => {
  const { scheduler, requested, lookUp } = setUp(10);
  const results = [lookUp(-1), lookUp(-1)];
  scheduler.advance(5);
  results.push(lookUp(-1));
  scheduler.advance(1000);
  expect(results).toEqual([[false], [false], [false]]);
  expect(requested).toEqual([-1, -1]);
});

it("a flood of unknown ids is paced and bounded, and a known id does not queue behind it", () => {
  const { scheduler, requested, lookUp } = setUp();
  lookUp(1);
  scheduler.advance(CONFIRMED_MS + 1);
  const flood = Array.from({ length: NEW_QUEUED_MAX + 1 }, (_, index) => lookUp(-index));
  const renewal = lookUp(1);
  scheduler.advance(PAUSE_MS - 1);
  expect(renewal).toEqual([true]);
  expect(requested).toHaveLength(2 + NEW_PER_ROUND);
  expect(flood.pop()).toEqual([expect.any(Error)]);
  scheduler.advance(2000);
  expect(flood).toEqual(flood.map(() => [false]));
});

it("a timeout fails the queued lookups too, and a late response is ignored", () => {
  const { scheduler, lookUp, stateOf } = setUp(TIMEOUT_MS + 100);
  const results = Array.from({ length: NEW_PER_ROUND + 1 }, (_, index) => lookUp(index + 1));
  scheduler.advance(TIMEOUT_MS + 200);
  expect(results).toEqual(results.map(() => [expect.any(Error)]));
  expect(stateOf(1)).toBe("new");
});

it("evicts the oldest confirmation", () => {
  const { scheduler, lookUp, stateOf } = setUp();
  for (let id = 1; id <= CONFIRMED_MAX + 1; id++) {
    lookUp(id);
    if (id % NEW_PER_ROUND === 1) scheduler.advance(2);
  }
  expect([stateOf(1), stateOf(2)]).toEqual(["new", "confirmed"]);
});
