/* Formats the headline cases as a Markdown table that compares each ratio with its target. */
import { megabytes } from "../../../../packages/chaos-cli/src/process-usage.ts";
import { median } from "../../shared/statistics.ts";
import { DISK, FLOOR, TMPFS_JOURNAL } from "./ceilings.ts";
import { PACED_RECORD_BYTES } from "./paced.ts";
import type { Started, Turn } from "./summary.ts";

const KAFKA = "Apache Kafka";

const FIGURES = {
  "MB/s": ({ value }) => value,
  "CPU s/GB": ({ cpuSPerGb }) => cpuSPerGb,
  "median, ms": ({ latency }) => latency!.p50,
  "p99, ms": ({ latency }) => latency!.p99,
  "CPU ms per request": ({ cpuSPerGb }) => (cpuSPerGb * PACED_RECORD_BYTES) / 1e6,
  "% of a core": ({ value }) => value,
} satisfies Record<string, (turn: Turn) => number>;

/** A bound on the figure of the subject, by default Chronik, divided by that of the reference if there is one. */
type Target = readonly [relation: "≤" | "≥", bound: number, reference?: string, subject?: string];
type Targets = { readonly [Figure in keyof typeof FIGURES]?: Target | null };

const floor = (bound: number): Target => ["≤", bound, FLOOR];

/** The figures of each headline case, in the order of the table. */
const ROWS: Readonly<Record<string, Targets>> = {
  "1 node, requests of one 1 MB batch": { "MB/s": ["≥", 0.95, DISK] },
  "1 node, requests of 12 x 64 KB": { "MB/s": ["≥", 0.9, DISK], "CPU s/GB": ["≤", 4] },
  "1 node, requests of 12 x 16 KB": { "MB/s": ["≥", 1.5, "Chronik", TMPFS_JOURNAL] },
  "1 node, requests of 12 x 64 KB fetched, just written": { "MB/s": null },
  "3 nodes, one request at a time": { "median, ms": floor(1.7), "CPU ms per request": floor(1.7) },
  "3 nodes, 500 requests/s": { "median, ms": floor(1.5), "p99, ms": floor(1.5), "CPU ms per request": floor(1.5) },
  "3 nodes, 2,000 requests/s": { "median, ms": floor(2.5), "p99, ms": floor(2.5) },
  "3 nodes, open loop, 10,000 records/s": { "p99, ms": ["≤", 0.5, KAFKA] },
  "3 nodes, idle": { "% of a core": ["≤", 2] },
};

export const HEADLINE: ReadonlySet<string> = new Set(Object.keys(ROWS));

/** Prints the median of each contender's turns. Chronik must be the first. */
export function formatHeadline(turns: readonly Turn[], clusters: readonly Started[]): string {
  const names = [...new Set(turns.map(({ contender }) => contender))];
  const head = ["Case", "Figure", ...names, "Target", "Result"];
  const body = Object.entries(ROWS).flatMap(([name, targets]) => {
    const own = turns.filter((turn) => turn.case === name);
    if (own.length === 0) return [];
    return Object.entries(targets).map(([figure, target]) => {
      const read = FIGURES[figure as keyof Targets];
      const values = names.map((each) => median(own.filter(({ contender }) => contender === each).map(read)));
      return [name, figure, ...values.map(format), ...(target ? verdictOf(target, names, values) : ["", ""])];
    });
  });
  const table = [head, head.map(() => "---"), ...body].map((cells) => `| ${cells.join(" | ")} |`);
  return [...table, "", ...memoryLines(clusters)].join("\n");
}

function verdictOf(
  [relation, bound, reference, subject]: Target,
  names: readonly string[],
  values: readonly number[],
): string[] {
  const figureOf = (prefix: string) => values[names.findIndex((name) => name.startsWith(prefix))] ?? Number.NaN;
  const value = (subject ? figureOf(subject) : values[0]!) / (reference ? figureOf(reference) : 1);
  const isMet = relation === "≤" ? value <= bound : value >= bound;
  return [
    `${subject ? `${subject} ` : ""}${relation} ${bound}${reference ? ` × ${reference}` : ""}`,
    Number.isNaN(value) ? "not measured" : `${format(value)}, ${isMet ? "met" : "missed"}`,
  ];
}

function format(value: number): string {
  return Number.isNaN(value) ? "" : value.toFixed(value < 10 ? 2 : 0);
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
