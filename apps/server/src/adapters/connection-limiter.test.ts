import { ConnectionPace } from "@chronik/broker/internal";
import { expect, it } from "vitest";
import { type Arrival, ConnectionLimiter, type ConnectionLimiterOptions } from "./connection-limiter.ts";

const windows = { count: 11, sizeMs: 1000 };
const [A, B] = [
  { listener: "A", address: "10.0.0.1" },
  { listener: "B", address: "10.0.0.2" },
];

/** A clock that the test advances manually. */
class ManualTime {
  elapsedMs = 0;
  #timers: { readonly atMs: number; readonly callback: () => void }[] = [];

  set(delayMs: number, callback: () => void) {
    this.#timers.push({ atMs: this.elapsedMs + delayMs, callback });
    return { cancel: () => {} };
  }

  defer(callback: () => void): void {
    callback();
  }

  advance(durationMs: number): void {
    for (const endMs = this.elapsedMs + durationMs; this.elapsedMs < endMs; this.elapsedMs++) {
      const due = this.#timers.filter(({ atMs }) => atMs <= this.elapsedMs);
      this.#timers = this.#timers.filter((timer) => !due.includes(timer));
      for (const { callback } of due) callback();
    }
  }
}

/** Takes or waits for slots in the same way as a listener. */
function fixture(
  options: Partial<ConnectionLimiterOptions>,
  pace: { max: number; listenerMax?: ReadonlyMap<string, number> },
) {
  const time = new ManualTime();
  const clock = { monotonicMs: () => time.elapsedMs, nowMs: () => time.elapsedMs };
  const of = new ConnectionPace({
    clock,
    windows,
    ...pace,
    addressMax: (address) => (address === "slow" ? 1 : undefined),
  });
  const limiter = new ConnectionLimiter({ max: 1000, waitingMax: 1000, pace: { of, timers: time }, ...options });
  const entered = { A: 0, B: 0 };
  const come = (arrival: Arrival) => {
    const enter = () => void entered[arrival.listener as "A" | "B"]++;
    if (limiter.take(arrival)) enter();
    else limiter.wait({ ...arrival, enter, dismiss: () => {} }, time.elapsedMs);
  };
  return { time, limiter, entered, come };
}

it("admits connections at the configured rate and delays the rest", () => {
  const { time, entered, come, limiter } = fixture({}, { max: 5 });
  for (let count = 0; count < 200; count++) come(A);
  // The allowance for ten seconds can arrive as one burst.
  expect(entered.A).toBe(50);
  time.advance(20_000);
  expect(entered.A).toBeGreaterThan(100);
  expect(entered.A).toBeLessThan(155);
  time.advance(40_000);
  expect([entered.A, limiter.waiting]).toEqual([200, 0]);
});

it("does not block clients behind waiters of another listener", () => {
  const { time, entered, come, limiter } = fixture(
    { listenerMax: new Map([["B", 1]]) },
    { max: 1000, listenerMax: new Map([["A", 1]]) },
  );
  for (let count = 0; count < 11; count++) come(A);
  come(B);
  come(B);
  expect([entered, limiter.waiting]).toEqual([{ A: 10, B: 1 }, 2]);
  time.advance(2000);
  expect([entered, limiter.waiting]).toEqual([{ A: 11, B: 1 }, 1]);
  limiter.leave(B);
  expect([entered, limiter.waiting]).toEqual([{ A: 11, B: 2 }, 0]);
});

it("applies per-address overrides", () => {
  const { time, limiter } = fixture({ perAddressMax: 1, addressMax: new Map([["10.0.0.2", 2]]) }, { max: 1000 });
  for (const arrival of [A, B]) limiter.take(arrival);
  expect([limiter.hasTooManyFrom(A.address), limiter.hasTooManyFrom(B.address)]).toEqual([true, false]);
  const rejected = Array.from({ length: 11 }, () => limiter.rejectionDelayMs("slow"));
  expect(rejected).toEqual([...new Array(10).fill(0), 1000]);
  expect(limiter.rejectionDelayMs("other")).toBe(0);
  time.advance(11_000);
  expect(limiter.rejectionDelayMs("slow")).toBe(0);
});
