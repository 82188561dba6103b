import type { BrokerNode } from "@chronik/broker";
import { DurationHistogram } from "@chronik/broker/internal";
import { type AnyApi, fetch, produce } from "@chronik/kafka-protocol";
import { expect, test } from "vitest";
import { type Latencies, RequestLatencies } from "./request-latencies.ts";

/** A stub of the broker's request meter. */
function meterOf(histograms: ReadonlyMap<AnyApi, DurationHistogram>) {
  const of = (api: AnyApi) => histograms.has(api) && { latencies: histograms.get(api) };
  return { of } as unknown as BrokerNode["metrics"]["requests"];
}

function add(histogram: DurationHistogram, ...durationsMs: readonly number[]): void {
  for (const durationMs of durationsMs) histogram.add(durationMs, 0);
}

/** Rounds to powers of two, because a quantile may be off by an eighth. */
const powers = (latencies: Latencies) => Object.values(latencies).map((ms) => ms && Math.round(Math.log2(ms)));
const NOTHING = [undefined, undefined, undefined, undefined];

test("reports the requests since the last sample, or nothing if there were none", () => {
  const [produced, fetched] = [new DurationHistogram(), new DurationHistogram()];
  const meter = meterOf(
    new Map<AnyApi, DurationHistogram>([
      [produce, produced],
      [fetch, fetched],
    ]),
  );
  const latencies = new RequestLatencies();
  expect(powers(latencies.sample(undefined))).toEqual(NOTHING);
  add(produced, ...Array.from({ length: 100 }, (_, index) => (index < 98 ? 16 : 256)));
  expect(powers(latencies.sample(meter))).toEqual([4, 8, undefined, undefined]);
  expect(powers(latencies.sample(meter))).toEqual(NOTHING);
  add(produced, 4, 4, 4);
  add(fetched, 2, 2, 2);
  expect(powers(latencies.sample(meter))).toEqual([2, 2, 1, 1]);
});

test("resets for a new broker", () => {
  const latencies = new RequestLatencies();
  for (const power of [5, 1]) {
    const histogram = new DurationHistogram();
    add(histogram, 2 ** power);
    const [p50] = powers(latencies.sample(meterOf(new Map([[produce, histogram]]))));
    expect(p50).toBe(power);
  }
});
