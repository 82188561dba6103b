import { expect, test } from "vitest";
import { CounterMemory, SAMPLE_MS, SAMPLES_MAX } from "./counter-memory.ts";

const counts = (recordsIn: number) => ({ recordsIn, bytesIn: 100 * recordsIn, bytesOut: 0 });

test("counters become rates", () => {
  const memory = new CounterMemory(0);
  const add = (recordsIn: number | null, atS: number, measured = { delayMs: 0, syncMs: 0 }) => {
    const times = { atMs: atS * 1000, nowMs: atS * 1000 };
    memory.add(recordsIn === null ? null : counts(recordsIn), { ...times, ...measured });
  };
  add(null, 5);
  add(100, 10, { delayMs: 1, syncMs: 0 });
  add(600, 15, { delayMs: 12, syncMs: 3 });
  // A new broker in the same process starts counting from 0.
  add(10, 20);
  const series = memory.between(0, 25_000, 3);
  const at = (...values: readonly number[]) => values.map((value, index) => [5000 * (index + 2), value]);
  expect(
    series.filter(({ points }) => points.length > 0).map(({ name, node, points }) => [name, node, points]),
  ).toEqual([
    ["Records in", 3, at(20, 100, 2)],
    ["Bytes in", 3, at(2000, 10_000, 200)],
    ["Bytes out", 3, at(0, 0, 0)],
    ["Slowest sync", 3, at(0, 3, 0)],
    ["Event loop delay", 3, at(1, 12, 0)],
  ]);
});

test("current rates cover the last few seconds and are available from startup", () => {
  const memory = new CounterMemory(1000);
  expect(memory.ratesAt(1000, counts(0)).recordsInPerS).toBe(0);
  expect(memory.ratesAt(3000, counts(50))).toEqual({ recordsInPerS: 25, bytesInPerS: 2500, bytesOutPerS: 0 });
  for (const [atS, recordsIn] of [
    [6, 1000],
    [11, 1500],
    [16, 2000],
  ] as const) {
    memory.add(counts(recordsIn), { atMs: 0, nowMs: atS * 1000, delayMs: 0, syncMs: 0 });
  }
  expect(memory.ratesAt(20_000, counts(2400)).recordsInPerS).toBe(100);
  expect(memory.ratesAt(20_000, counts(90)).recordsInPerS).toBe(10);
});

test("downsamples long ranges and keeps their peaks", () => {
  const memory = new CounterMemory(-SAMPLE_MS);
  for (let index = 0; index < 2 * SAMPLES_MAX; index++) {
    const highMs = index === 2 * SAMPLES_MAX - 5 ? 700 : 1;
    const atMs = index * SAMPLE_MS;
    const measured = { delayMs: highMs, syncMs: 0, produceP50Ms: 0.25, produceP99Ms: highMs };
    memory.add(counts((index + 1) * 50), { atMs, nowMs: atMs, ...measured });
  }
  const series = memory.between(0, Number.POSITIVE_INFINITY, 1);
  const valuesOf = (name: string, curve?: string) =>
    series.find((one) => one.name === name && one.curve === curve)!.points.map(([, value]) => value);
  const { points } = series[0]!;
  expect(points.length).toBeLessThanOrEqual(600);
  expect(points[0]![0]).toBeGreaterThan(0.8 * SAMPLES_MAX * SAMPLE_MS);
  expect(new Set(valuesOf("Records in"))).toEqual(new Set([10]));
  expect(Math.max(...valuesOf("Event loop delay"))).toBe(700);
  expect(new Set(valuesOf("Produce latency", "p50"))).toEqual(new Set([0.25]));
  expect(Math.max(...valuesOf("Produce latency", "p99"))).toBe(700);
  expect(valuesOf("Fetch latency", "p99")).toEqual([]);
});
