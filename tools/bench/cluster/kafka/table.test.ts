import { expect, test } from "vitest";
import { CASES } from "./cases.ts";
import { listCaveats } from "./caveats.ts";
import { KAFKA, THREADED } from "./contenders.ts";
import { plotLatency } from "./latency-plot.ts";
import type { Turn, WarmUp } from "./results.ts";
import { formatTable } from "./table.ts";

const LATENCY = "3 nodes, open loop, 10,000 records/s";
const ZSTD = "1 node, requests of 4 x 500 JSON events in zstd";
const THROUGHPUT = "1 node, requests of one 1 MB batch";
const RATE_TARGET = `≥ 1 × ${KAFKA} or ≥ 0.95 × disk`;

function turn(name: string, contender: string, value: number, rest: Partial<Turn> = {}): Turn {
  return { case: name, contender, value, cpuSPerGb: 1, stolen: 0, ...rest };
}

function format(turns: readonly Turn[], warmUps: readonly WarmUp[] = []): string[] {
  const names = [...new Set(turns.map(({ contender }) => contender))];
  const memoryBytes = new Map(names.slice(0, 2).map((name, index) => [name, 4 ** index * 1e8]));
  return formatTable(CASES, [{ name: "3 nodes, shared clusters", nodes: 3, turns, warmUps, memoryBytes }]).split("\n");
}

const TURNS = [
  turn(THROUGHPUT, "Chronik", 140, { collectorShare: 0.06, eventLoopShare: 0.5 }),
  turn(THROUGHPUT, KAFKA, 100),
  turn(THROUGHPUT, "disk", 200, { cpuSPerGb: Number.NaN }),
  turn(LATENCY, "Chronik", 25, { latency: { p50: 10, p99: 25, p99BySecond: [1, 10] } }),
  turn(LATENCY, KAFKA, 100, { latency: { p50: 5, p99: 100, p99BySecond: [100, 100] } }),
];

test("the table compares each ratio with its target", () => {
  const threaded = turn(THROUGHPUT, THREADED, 130, { eventLoopShare: 0.2 });
  expect(format([...TURNS, threaded])).toEqual([
    `| Case | Figure | Chronik | ${KAFKA} | Reference | Target | Result |`,
    "| --- | --- | --- | --- | --- | --- | --- |",
    `| ${THROUGHPUT} | MB/s | 140 | 100 | disk: 200; two threads: 130 | ${RATE_TARGET} | 1.40 or 0.70, met |`,
    `| ${THROUGHPUT} | CPU s/GB | 1.00 | 1.00 | two threads: 1.00 | ≤ 0.5 × ${KAFKA} | 1.00, missed |`,
    `| ${THROUGHPUT} | event loop, % of CPU | 50 |  | two threads: 20 | two threads ≤ 15 | 20, missed |`,
    `| ${THROUGHPUT} | calculated ceiling on 8 cores, MB/s | 6000 | 24000 | two threads: 15000 |  |  |`,
    `| ${THROUGHPUT} | collector, % of CPU | 6.00 |  |  | ≤ 5 | 6.00, missed |`,
    `| ${LATENCY} | p99, ms | 25 | 100 |  | ≤ 0.5 × ${KAFKA} | 0.25, met |`,
    `| ${LATENCY} | collector, % of CPU |  |  |  | ≤ 5 | not measured |`,
    `| 3 nodes, shared clusters | peak memory, MB | 100 | 400 |  | ≤ 0.333 × ${KAFKA} | 0.25, met |`,
  ]);
});

test("the event loop's share is still shown without the node that has threads", () => {
  const row = `| ${THROUGHPUT} | event loop, % of CPU | 50 |  |  | two threads ≤ 15 | not measured |`;
  expect(format(TURNS)).toContain(row);
});

test("a baseline build does not stand in for a missing reference", () => {
  const lines = format([turn(THROUGHPUT, "Chronik", 140), turn(THROUGHPUT, "baseline", 70)]);
  expect(lines[2]).toBe(
    `| ${THROUGHPUT} | MB/s | 140 | 70 (ratio 2.00) |  | ${RATE_TARGET} | not measured or not measured |`,
  );
});

test.each([
  [{ [KAFKA]: 200, disk: 100 }, "0.50 or 1.00, met"],
  [{ [KAFKA]: 200, disk: 400 }, "0.50 or 0.25, missed"],
  [{ [KAFKA]: 200 }, "0.50 or not measured"],
])("a rate of 100 with two targets, against %j: %s", (others, result) => {
  const turns = Object.entries({ Chronik: 100, ...others }).map(([name, rate]) => turn(THROUGHPUT, name, rate));
  expect(format(turns)[2]).toContain(`| ${result} |`);
});

test("the calculated ceiling is limited by the cores if the event loop's share is small", () => {
  const lines = format([turn(THROUGHPUT, "Chronik", 1, { cpuSPerGb: 2, eventLoopShare: 0.05 })]);
  expect(lines).toContain(`| ${THROUGHPUT} | calculated ceiling on 8 cores, MB/s | 12000 |  |  |  |`);
});

test.each([
  [KAFKA, "25 | not settled"],
  ["Chronik", "not settled | 100"],
])("if %s has not settled, it has no figure and the row has no ratio", (contender, cells) => {
  const turns = TURNS.filter((each) => each.case === LATENCY && each.contender !== contender);
  const lines = format(turns, [{ case: LATENCY, contender, results: [], isSettled: false }]);
  expect(lines[2]).toBe(`| ${LATENCY} | p99, ms | ${cells} |  | ≤ 0.5 × ${KAFKA} | not settled |`);
});

test.each([
  [0.7996, "0.7996, missed"],
  [0.8004, "0.80, met"],
])("a ratio of %f is printed as %s", (ratio, result) => {
  const name = "1 node, requests of 12 x 64 KB fetched, just written";
  const turns = [turn(name, "Chronik", ratio), turn(name, KAFKA, 1)];
  expect(format(turns)[2]).toContain(`| ${result} |`);
});

test.each([
  [100, 100, "1.00, met"],
  [101, 1, "no verdict: the consumers of Chronik had a backlog"],
  [1, 101, `no verdict: the consumers of ${KAFKA} had a backlog`],
])("fan-out with median latencies of %i and %i ms: %s", (ours, theirs, result) => {
  const side = (name: string, p50: number) =>
    turn("1 node, fan-out to 5 consumers, plaintext", name, 1, { latency: { p50, p99: 0, p99BySecond: [] } });
  expect(format([side("Chronik", ours), side(KAFKA, theirs)])[2]).toContain(`| ${result} |`);
});

test("the zstd row compares the rate and the CPU time with those of Kafka", () => {
  const rates = { Chronik: 200, baseline: 100, [KAFKA]: 100 };
  const turns = Object.entries(rates).map(([name, rate]) => turn(ZSTD, name, rate, { cpuSPerGb: 100 / rate }));
  expect(format(turns)).toEqual(
    expect.arrayContaining([
      `| ${ZSTD} | MB/s | 200 | 100 (ratio 2.00) | 100 |  | ${RATE_TARGET} | 2.00 or not measured, met |`,
      `| ${ZSTD} | CPU s/GB | 0.50 | 1.00 (ratio 0.50) | 1.00 |  | ≤ 0.9 × ${KAFKA} | 0.50, met |`,
    ]),
  );
});

test("a variant is compared with the same build without it", () => {
  const name = "1 node, requests of 12 x 64 KB";
  const idle = "with 5,000 idle partitions";
  expect(format([turn(name, "Chronik", 200), turn(name, idle, 170)])).toContain(
    `| ${name} | MB/s | 200 | ${idle}: 170 | ${idle} ≥ 0.9 × Chronik | 0.85, missed |`,
  );
});

test("a busy load generator is reported", () => {
  const turns = [turn("a", "ours", 1, { generatorCores: 0.89 }), turn("a", "theirs", 1, { generatorCores: 0.95 })];
  const warmUps = turns.map(({ contender }) => ({ case: "a", contender, results: [], isSettled: true }));
  expect(listCaveats(turns, warmUps)).toEqual(["a: the load generator used 95% of a core for theirs"]);
});

test("the latency plot has a logarithmic scale", () => {
  const points = Array.from(
    plotLatency(TURNS.filter((each) => each.case === LATENCY)).matchAll(/points="([^"]+)"/g),
    ([, each]) => each,
  );
  expect(points).toEqual(["255,230 645,170", "255,110 645,110"]);
});

test("an unsettled warm-up, CPU steal and a busy idle server are reported", () => {
  const turns = [
    turn("a", "ours", 1, { stolen: 0.2, idleCores: { theirs: 0.3 } }),
    turn("a", "theirs", 1, { idleCores: { ours: 0.01 } }),
  ];
  const warmUps = [
    { case: "a", contender: "ours", results: [], isSettled: true },
    { case: "a", contender: "theirs", results: [1, 2, 4].map((value) => ({ figures: [value] })), isSettled: false },
  ];
  expect(listCaveats(turns, warmUps)).toEqual([
    "a: theirs had not settled after 3 warm-up turns",
    "a: 20% CPU steal for ours after 2 repeats",
    "a: theirs used 30% of a core while idle",
  ]);
});
