/* Formats the headline cases as a Markdown table that compares each ratio with its target. */
import { megabytes } from "../../../../packages/chaos-cli/src/process-usage.ts";
import { formatNumber } from "../../shared/output.ts";
import type { Row, Started, Turn } from "./summary.ts";

/** A bound on Chronik's figure divided by Apache Kafka's. */
export type RatioTarget = { readonly atMost: number } | { readonly atLeast: number };

/** The headline cases by name, in the order of the table. */
export const HEADLINE: ReadonlyMap<string, RatioTarget> = new Map<string, RatioTarget>([
  ["3 nodes, open loop, 10,000 records/s", { atMost: 0.25 }],
  ["3 nodes, open loop, 2,000 records/s", { atMost: 0.25 }],
  ["3 nodes, open loop, 500 records/s, broker CPU", { atMost: 0.4 }],
  ["3 nodes, librdkafka, 1 KiB", { atLeast: 1.5 }],
  ["3 nodes, librdkafka, 100 B", { atLeast: 2 }],
  ["1 node, requests of one 1 MB batch", { atLeast: 1.2 }],
  ["1 node, requests of 12 x 64 KB", { atLeast: 1.2 }],
  ["1 node, requests of 12 x 16 KB", { atLeast: 1 }],
  ["1 node, requests of 12 x 64 KB fetched, just written", { atLeast: 1.2 }],
  ["1 node, requests of 12 x 64 KB fetched, from the disk", { atLeast: 1 }],
]);

interface Results {
  readonly rows: readonly Row[];
  readonly turns: readonly Turn[];
  readonly clusters: readonly Started[];
}

/** Each contender after the first gets a ratio column. The targets apply only to Apache Kafka. */
export function formatHeadline({ rows, turns, clusters }: Results): string {
  const [first = "", ...others] = rows[0]?.contenders.map(({ name }) => name) ?? [];
  const kafka = others.find((name) => name.startsWith("Apache Kafka"));
  const head = ["Case", first, ...others.flatMap((name) => [name, "Ratio"]), ...(kafka ? ["Target", "Result"] : [])];
  const body = [...HEADLINE].flatMap(([name, target]) => {
    const row = rows.find((each) => each.case === name);
    if (row === undefined) return [];
    const figures = row.contenders.flatMap(({ median, ratio }, index) => {
      return [`${formatNumber(median)} ${row.unit}`, ...(index === 0 ? [] : [ratio.toFixed(2)])];
    });
    const compared = row.contenders.find((contender) => contender.name === kafka);
    return [[name, ...figures, ...(compared === undefined ? [] : verdictOf(compared.ratio, target))]];
  });
  const table = [head, head.map(() => "---"), ...body].map((cells) => `| ${cells.join(" | ")} |`);
  return [...table, "", ...memoryLines(clusters), ...latencyLines(turns)].join("\n");
}

function verdictOf(ratio: number, target: RatioTarget): [target: string, result: string] {
  if ("atMost" in target) return [`≤ ${target.atMost}`, ratio <= target.atMost ? "met" : "missed"];
  return [`≥ ${target.atLeast}`, ratio >= target.atLeast ? "met" : "missed"];
}

function memoryLines(clusters: readonly Started[]): string[] {
  return Array.from(new Set(clusters.map(({ nodes }) => nodes)), (nodes) => {
    const own = clusters.filter((cluster) => cluster.nodes === nodes);
    const figures = own.map(({ name, memoryBytes }, index) => {
      const ratio = index === 0 ? "" : ` (ratio ${(own[0]!.memoryBytes / memoryBytes).toFixed(2)})`;
      return `${name} ${megabytes(memoryBytes)}${ratio}`;
    });
    return `- Peak memory, ${nodes === 1 ? "1 node" : `${nodes} nodes`}: ${figures.join(", ")}`;
  });
}

function latencyLines(turns: readonly Turn[]): string[] {
  return turns.flatMap(({ case: name, contender, latency }) => {
    if (latency === undefined) return [];
    const { p50, p99, p999 } = latency;
    const figures = [p50, p99, p999].map(formatNumber).join(" / ");
    return [`- ${name}, ${contender}: p50 / p99 / p99.9 = ${figures} ms, p99.9 ÷ p50 = ${(p999 / p50).toFixed(1)}`];
  });
}
