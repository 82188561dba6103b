import { expect, it } from "vitest";
import { RetentionTime } from "./retention-time.ts";

const HOUR_MS = 3_600_000;
const START_MS = 1000 * 24 * HOUR_MS;

function started() {
  const time = { wallMs: START_MS, monotonicMs: 5.5 };
  const clock = { nowMs: () => time.wallMs, monotonicMs: () => time.monotonicMs, isTrusted: true };
  const retention = new RetentionTime(clock);
  /** Advances time, reading it every five minutes. Returns the retention time elapsed since the start. */
  const pass = (ms: number) => {
    for (let left = ms; left > 0; left -= 300_000) {
      const step = Math.min(left, 300_000);
      time.wallMs += step;
      time.monotonicMs += step;
      retention.nowMs();
    }
    return Math.round(retention.nowMs() - START_MS);
  };
  return { time, clock, pass };
}

it("follows the wall clock through small corrections", () => {
  const { time, pass } = started();
  for (let hour = 1; hour <= 10; hour++) {
    time.wallMs += 30_000;
    expect(pass(HOUR_MS)).toBe(hour * (HOUR_MS + 30_000));
  }
});

it("ignores a forward jump that is reverted", () => {
  const { time, pass } = started();
  time.wallMs += 8760 * HOUR_MS;
  expect(pass(HOUR_MS / 2)).toBe(HOUR_MS / 2);
  time.wallMs -= 8760 * HOUR_MS;
  expect(pass(HOUR_MS)).toBe(1.5 * HOUR_MS);
});

it("accepts a forward jump after an hour, since the clock may have been wrong before", () => {
  const { time, pass } = started();
  time.wallMs += 100 * HOUR_MS;
  expect(pass(0.9 * HOUR_MS)).toBe(0.9 * HOUR_MS);
  expect(pass(0.2 * HOUR_MS)).toBe(101.1 * HOUR_MS);
});

it("restarts the wait if the clock jumps again", () => {
  const { time, pass } = started();
  time.wallMs += 100 * HOUR_MS;
  pass(0.9 * HOUR_MS);
  time.wallMs += 100 * HOUR_MS;
  expect(pass(0.9 * HOUR_MS)).toBe(1.8 * HOUR_MS);
  expect(pass(0.2 * HOUR_MS)).toBe(202 * HOUR_MS);
});

it("follows a backward jump immediately, and is never later than the wall clock", () => {
  const { time, pass } = started();
  time.wallMs -= 10 * HOUR_MS;
  expect(pass(HOUR_MS)).toBe(-9 * HOUR_MS);
});

it("expires nothing while the clock is not trusted", () => {
  const { clock, pass } = started();
  clock.isTrusted = false;
  expect(pass(HOUR_MS)).toBe(Number.NEGATIVE_INFINITY);
  clock.isTrusted = true;
  expect(pass(HOUR_MS)).toBe(2 * HOUR_MS);
});
