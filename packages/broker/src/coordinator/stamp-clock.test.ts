import { expect, test } from "vitest";
import { StampClock } from "./stamp-clock.ts";

const DAY_MS = 24 * 3600 * 1000;

function setUp(newestStampMs: number) {
  const time = { wallMs: 1000 * DAY_MS, monotonicMs: 5.5 };
  const clock = { nowMs: () => time.wallMs, monotonicMs: () => time.monotonicMs };
  const pass = (ms: number) => {
    time.wallMs += ms;
    time.monotonicMs += ms;
  };
  return { time, pass, stamps: new StampClock(clock, newestStampMs) };
}

test("timestamps follow the wall clock", () => {
  for (const newestStampMs of [Number.NEGATIVE_INFINITY, 900 * DAY_MS]) {
    const { time, pass, stamps } = setUp(newestStampMs);
    expect(stamps.stampMs()).toBe(1000 * DAY_MS);
    pass(1000.25);
    time.wallMs = Math.floor(time.wallMs) + DAY_MS;
    expect(stamps.stampMs()).toBe(1001 * DAY_MS + 1000);
  }
});

test("timestamps keep advancing if the wall clock is set back, so records do not expire early", () => {
  const { time, pass, stamps } = setUp(1000 * DAY_MS);
  time.wallMs = 0;
  pass(10 * DAY_MS);
  expect(stamps.stampMs()).toBe(1010 * DAY_MS);
  const afterRestart = new StampClock({ nowMs: () => 0, monotonicMs: () => time.monotonicMs }, 1010 * DAY_MS);
  pass(DAY_MS);
  expect(afterRestart.stampMs()).toBe(1011 * DAY_MS);
});
