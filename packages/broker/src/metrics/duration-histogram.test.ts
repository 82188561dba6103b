import { expect, it } from "vitest";
import { DurationHistogram } from "./duration-histogram.ts";

function filled(durationsMs: readonly number[], nowMs = 0): DurationHistogram {
  const histogram = new DurationHistogram();
  for (const durationMs of durationsMs) histogram.add(durationMs, nowMs);
  return histogram;
}

it("estimates quantiles to within an eighth, from microseconds to minutes", () => {
  for (const unitMs of [0.01, 1, 100, 1500]) {
    const histogram = filled(Array.from({ length: 1000 }, (_, index) => (index + 1) * unitMs));
    for (const share of [0.01, 0.5, 0.9, 0.99, 1]) {
      const exactMs = share * 1000 * unitMs;
      expect(Math.abs(histogram.quantile(share)! - exactMs) / exactMs, `${share} of ${unitMs}`).toBeLessThan(0.13);
    }
  }
});

it("has no quantiles when empty, and accepts out-of-range durations", () => {
  expect(new DurationHistogram().quantile(0.5)).toBeUndefined();
  const histogram = filled([-1, 0, 1e12]);
  expect(histogram.count).toBe(3);
  expect(histogram.quantile(0)).toBe(0);
  expect(histogram.quantile(1)).toBeGreaterThan(1_000_000);
});

it("drops samples that are minutes old once there are new ones", () => {
  const histogram = filled([1000, 1000, 1000]);
  expect(histogram.quantile(0.5)).toBeGreaterThan(800);
  histogram.add(1, 61_000);
  expect(histogram.quantile(0.5)).toBeGreaterThan(800);
  histogram.add(1, 122_000);
  expect(histogram.quantile(1)).toBeLessThan(1.3);
  histogram.add(5, 1_000_000);
  expect(histogram.quantile(0)).toBeGreaterThan(3);
});

it("counts all samples in the Prometheus buckets", () => {
  const histogram = filled([0.1, 1, 1, 40_000]);
  const samples = [...histogram.samples({ request: "Produce" })];
  const bucket = (le: number | string) => samples.find(({ labels }) => labels.le === le)?.value;
  expect([bucket(0.000128), bucket(0.000512), bucket(0.001024), bucket(33.554432), bucket("+Inf")]).toEqual([
    1, 1, 3, 3, 4,
  ]);
  expect(samples.slice(-2)).toEqual([
    { suffix: "_sum", labels: { request: "Produce" }, value: 40.0021 },
    { suffix: "_count", labels: { request: "Produce" }, value: 4 },
  ]);
});

it("computes quantiles of the samples added since a snapshot", () => {
  const histogram = filled(Array.from({ length: 1000 }, () => 100));
  const before = histogram.counts();
  expect(histogram.quantileSince(before, 0.5)).toBeUndefined();
  for (let index = 0; index < 100; index++) histogram.add(index < 98 ? 1 : 10, 0);
  const [median, p99] = [0.5, 0.99].map((share) => histogram.quantileSince(before, share)!);
  expect(Math.abs(median! - 1)).toBeLessThan(0.13);
  expect(Math.abs(p99! - 10)).toBeLessThan(1.3);
});
