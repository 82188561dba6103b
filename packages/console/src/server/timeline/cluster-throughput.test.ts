import { expect, test } from "vitest";
import { ClusterThroughput } from "./cluster-throughput.ts";

test("adds up all nodes, without spikes when one joins, restarts or misses a reading", () => {
  const throughput = new ClusterThroughput(0);
  let nowMs = 0;
  const read = (...records: (number | null)[]) => {
    nowMs += 1000;
    const counts = records.map((count) => (count === null ? null : { recordsIn: count, bytesIn: count, bytesOut: 0 }));
    throughput.add(new Map(counts.map((each, at) => [at + 1, each])), { atMs: nowMs, nowMs });
    return [throughput.current.rates.recordsInPerS, throughput.current.missingNodes];
  };
  expect(read(0, 1_000_000)).toEqual([0, []]);
  expect(read(10, 1_000_020, 500)).toEqual([30, []]);
  expect(read(20, 5, null)).toEqual([15, [3]]);
  expect(read(30, 15, 9000)).toEqual([20, []]);
  expect(read(40, 25, 9010)).toEqual([30, []]);
  const series = throughput.between(0, nowMs + 1);
  expect(series.map(({ name, node }) => [name, node])).toEqual([
    ["Records in", null],
    ["Bytes in", null],
    ["Bytes out", null],
  ]);
  expect(series[0]!.points.map(([, value]) => value)).toEqual([0, 30, 15, 20, 30]);
});
