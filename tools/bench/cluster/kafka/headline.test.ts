import { expect, test } from "vitest";
import { CASES } from "./cases.ts";
import { listCaveats } from "./caveats.ts";
import { formatHeadline, HEADLINE } from "./headline.ts";
import { plotLatency } from "./latency-plot.ts";
import type { Turn } from "./summary.ts";

const KAFKA = "Apache Kafka 4.4.0";
const LATENCY = "3 nodes, open loop, 10,000 records/s";
const THROUGHPUT = "1 node, requests of one 1 MB batch";

function turn(name: string, contender: string, value: number, rest: Partial<Turn> = {}): Turn {
  return { case: name, contender, value, cpuSPerGb: 1, stolen: 0, ...rest };
}

function format(turns: readonly Turn[]): string[] {
  const cluster = { nodes: 3, partitions: 12, readyMs: 1 };
  const names = [...new Set(turns.map(({ contender }) => contender))];
  const clusters = names.slice(0, 2).map((name, index) => ({ ...cluster, name, memoryBytes: 4 ** index * 1e8 }));
  return formatHeadline(turns, clusters).split("\n");
}

const TURNS = [
  turn(THROUGHPUT, "Chronik", 140),
  turn(THROUGHPUT, KAFKA, 100),
  turn(THROUGHPUT, "disk", 200),
  turn(LATENCY, "Chronik", 25, { latency: { p50: 10, p99: 25, p999: 40, p99BySecond: [1, 10] } }),
  turn(LATENCY, KAFKA, 100, { latency: { p50: 5, p99: 100, p999: 200, p99BySecond: [100, 100] } }),
];

test("every headline row names a case", () => {
  expect(CASES.map(({ name }) => name)).toEqual(expect.arrayContaining([...HEADLINE.keys()]));
});

test("the table compares each ratio with its target", () => {
  expect(format(TURNS)).toEqual([
    `| Case | Figure | Chronik | ${KAFKA} | disk | Target | Result |`,
    "| --- | --- | --- | --- | --- | --- | --- |",
    `| ${THROUGHPUT} | MB/s | 140 | 100 | 200 | ≥ 0.95 × disk | 0.70, missed |`,
    `| ${LATENCY} | p99, ms | 25 | 100 |  | ≤ 0.5 × Apache Kafka | 0.25, met |`,
    "",
    `- Peak memory, 3 nodes: Chronik 100 MB, ${KAFKA} 400 MB (ratio 0.25)`,
  ]);
});

test("a baseline build does not stand in for a missing reference", () => {
  const lines = format([turn(THROUGHPUT, "Chronik", 140), turn(THROUGHPUT, "Chronik baseline", 70)]);
  expect(lines[2]).toBe(`| ${THROUGHPUT} | MB/s | 140 | 70 | ≥ 0.95 × disk | not measured |`);
});

test("the latency plot has a logarithmic scale", () => {
  const points = Array.from(plotLatency(TURNS).matchAll(/points="([^"]+)"/g), ([, each]) => each);
  expect(points).toEqual(["255,230 645,170", "255,110 645,110"]);
});

test("an unsettled warm-up, CPU steal and a busy idle server are reported", () => {
  const turns = [
    turn("a", "ours", 1, { stolen: 0.2, idleCores: { theirs: 0.3 } }),
    turn("a", "theirs", 1, { idleCores: { ours: 0.01 } }),
  ];
  const warmUps = [
    { case: "a", contender: "ours", results: [1, 1], isSettled: true },
    { case: "a", contender: "theirs", results: [1, 2, 4], isSettled: false },
  ];
  expect(listCaveats(turns, warmUps)).toEqual([
    "a: theirs had not settled after 3 warm-up rounds",
    "a: 20% CPU steal for ours after 2 repeats",
    "a: theirs used 30% of a core while idle",
  ]);
});
