import * as fc from "fast-check";
import { expect, it } from "vitest";
import { RetentionTime } from "./retention-time.ts";

const HOUR_MS = 3_600_000;
const DAY_MS = 24 * HOUR_MS;
const WEEK_MS = 7 * DAY_MS;

/** A machine whose node stores its time when it stops. */
class Machine {
  wallMs = 1000 * DAY_MS;
  #monotonicMs = 5.5;
  readonly #clock = { nowMs: () => this.wallMs, monotonicMs: () => this.#monotonicMs };
  time = new RetentionTime(this.#clock);

  stamp(): number {
    return this.time.clock.nowMs();
  }

  run(ms: number): void {
    this.stamp();
    this.wallMs += ms;
    this.#monotonicMs += ms;
  }

  /** The wall clock changes by `gapMs` while the node is down. */
  restart(gapMs: number): void {
    const stored = JSON.parse(JSON.stringify(this.time.toStored()));
    this.wallMs += gapMs;
    this.#monotonicMs = 0;
    this.time = new RetentionTime(this.#clock, stored);
  }

  isOlderThan(ageMs: number, stampMs: number): boolean {
    return this.time.nowMs(ageMs) - stampMs > ageMs;
  }

  /** Returns after how many more hours of running time the timestamp is older than a week. */
  hoursUntilExpiry(stampMs: number): number {
    let hours = 0;
    for (; !this.isOlderThan(WEEK_MS, stampMs); hours++) this.run(HOUR_MS);
    return hours;
  }
}

it("is the wall clock once the node has run for the period, and unknown before", () => {
  const machine = new Machine();
  machine.run(DAY_MS);
  expect([machine.time.nowMs(DAY_MS), machine.time.nowMs(WEEK_MS)]).toEqual([machine.wallMs, -Infinity]);
});

it("does not count a forward jump, however long it lasts", () => {
  const machine = new Machine();
  machine.run(2 * WEEK_MS);
  const stampMs = machine.stamp();
  machine.run(DAY_MS);
  machine.wallMs += 400 * DAY_MS;
  expect(machine.hoursUntilExpiry(stampMs)).toBe(6 * 24 + 1);
});

it("expires a timestamp from after an outage on time", () => {
  const machine = new Machine();
  machine.run(2 * WEEK_MS);
  machine.restart(30 * DAY_MS);
  machine.run(HOUR_MS);
  expect(machine.hoursUntilExpiry(machine.stamp())).toBe(7 * 24 + 1);
});

it("keeps a timestamp that was taken while the clock was behind", () => {
  const machine = new Machine();
  machine.run(2 * WEEK_MS);
  machine.restart(-400 * DAY_MS);
  const stampMs = machine.stamp();
  machine.run(HOUR_MS);
  machine.restart(400 * DAY_MS);
  expect(machine.hoursUntilExpiry(stampMs)).toBe(7 * 24);
});

it("expires about on running time on a node that runs for three hours a day, for years", () => {
  const machine = new Machine();
  const day = () => {
    machine.run(3 * HOUR_MS);
    machine.restart(21 * HOUR_MS);
  };
  for (let days = 0; days < 1000; days++) day();
  const stampMs = machine.stamp();
  let days = 0;
  for (; !machine.isOlderThan(WEEK_MS, stampMs); days++) day();
  expect(days).toBeGreaterThanOrEqual(56);
  expect(days).toBeLessThan(70);
  expect(machine.time.toStored().periods.length).toBeLessThanOrEqual(64);
});

it("lets a new node continue another node's history", () => {
  const [old, added] = [new Machine(), new Machine()];
  const stampMs = old.stamp();
  old.run(6 * DAY_MS);
  added.wallMs = old.wallMs;
  added.time.inherit(old.time.history());
  expect(added.hoursUntilExpiry(stampMs)).toBe(25);
});

it("learns from another node that the clocks were behind while this one was down", () => {
  const [running, absent] = [new Machine(), new Machine()];
  for (const machine of [running, absent]) machine.run(2 * WEEK_MS);
  running.restart(-400 * DAY_MS);
  const stampMs = running.stamp();
  running.run(1000);
  running.restart(400 * DAY_MS);
  absent.time.inherit(running.time.history());
  expect(absent.hoursUntilExpiry(stampMs)).toBe(7 * 24);
});

it("counts from the latest timestamp in a directory without a stored time", () => {
  const machine = new Machine();
  const latestMs = machine.wallMs;
  machine.wallMs += 400 * DAY_MS;
  machine.time.assumeSteadyUntil(latestMs);
  expect(machine.hoursUntilExpiry(latestMs - 5 * DAY_MS)).toBe(2 * 24 + 1);
});

it("never reports a timestamp as older than the running time since it was taken", () => {
  const gap = fc.constantFrom(0, 1000, -1000, DAY_MS, -DAY_MS, 400 * DAY_MS, -400 * DAY_MS);
  const step = fc.record({ gapMs: gap, restarts: fc.boolean(), runMs: fc.nat(DAY_MS) });
  fc.assert(
    fc.property(fc.array(step, { maxLength: 150, size: "max" }), (steps) => {
      const machine = new Machine();
      const stamps = steps.map(({ gapMs, restarts, runMs }) => {
        if (restarts) machine.restart(gapMs);
        else machine.wallMs += gapMs;
        const stamp = { stampMs: machine.stamp(), atMs: machine.time.runningMs() };
        machine.run(runMs);
        return stamp;
      });
      const nowMs = machine.time.runningMs();
      expect(stamps.filter(({ stampMs, atMs }) => machine.isOlderThan(nowMs - atMs + 1, stampMs))).toEqual([]);
    }),
  );
});
