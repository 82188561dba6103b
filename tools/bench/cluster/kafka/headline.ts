/* Formats the headline cases as a Markdown table that compares each ratio with its target. */
import { megabytes } from "../../../../packages/chaos-cli/src/process-usage.ts";
import { median } from "../../shared/statistics.ts";
import { BACKUP_CASE } from "./backup-case.ts";
import { BACKUP_OFF, CHRONIK, DISK, FLOOR, KAFKA, NODE_RS, TMPFS_JOURNAL } from "./ceilings.ts";
import { CHECKSUM_CASES } from "./checksums.ts";
import type { Measured } from "./clusters.ts";
import { PACED_RECORD_BYTES } from "./paced.ts";
import { hasBacklog, isBackupBehind } from "./rules.ts";
import { formatFigure, NOT_SETTLED, type Started, type Turn, unsettledIn } from "./summary.ts";

/** In a target, this stands for the first baseline, as {@link KAFKA} does for Kafka of any version. */
const BASELINE = "baseline";

const FIGURES = {
  "MB/s": ({ value }) => value,
  "GB/s": ({ value }) => value,
  "CPU s per GB delivered": ({ value }) => value,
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
const fanOut = (bound: number): Targets => ({
  "CPU s per GB delivered": ["≤", bound, KAFKA],
  "median, ms": null,
  "p99, ms": null,
});

/** The figures of each headline case, in the order of the table. */
const ROWS: Readonly<Record<string, Targets>> = {
  [CHECKSUM_CASES.medium]: { "GB/s": ["≥", 2, NODE_RS] },
  [CHECKSUM_CASES.large]: { "GB/s": ["≥", 2, NODE_RS] },
  [CHECKSUM_CASES.worst]: { "GB/s": ["≥", 1, NODE_RS] },
  "1 node, requests of one 1 MB batch": { "MB/s": ["≥", 0.95, DISK] },
  "1 node, requests of 12 x 64 KB": { "MB/s": ["≥", 0.9, DISK], "CPU s/GB": ["≤", 4] },
  "1 node, requests of 12 x 16 KB": { "MB/s": ["≥", 1.5, CHRONIK, TMPFS_JOURNAL] },
  "1 node, requests of 12 LZ4 batches of 500 x 100 B": { "MB/s": null, "CPU s/GB": null },
  [BACKUP_CASE]: { "MB/s": ["≥", 0.85, BACKUP_OFF] },
  "1 node, requests of 12 x 64 KB fetched, just written": { "MB/s": ["≥", 1, BASELINE] },
  "1 node, fan-out to 5 consumers, plaintext": fanOut(1),
  "1 node, fan-out to 5 consumers, TLS": fanOut(0.7),
  "3 nodes, one request at a time": { "median, ms": floor(1.7), "CPU ms per request": floor(1.7) },
  "3 nodes, 500 requests/s": { "median, ms": floor(1.5), "p99, ms": floor(1.5), "CPU ms per request": floor(1.5) },
  "3 nodes, 2,000 requests/s": { "median, ms": floor(2), "p99, ms": floor(2) },
  "3 nodes, open loop, 10,000 records/s": { "p99, ms": ["≤", 0.5, KAFKA] },
  "3 nodes, idle": { "% of a core": ["≤", 2] },
};

export const HEADLINE: ReadonlySet<string> = new Set(Object.keys(ROWS));

/** Each contender's figure in one row, by name. */
type Figures = ReadonlyMap<string, number | typeof NOT_SETTLED>;

/** Prints the median of each contender's turns. A baseline's figure is followed by Chronik's ratio to it. */
export function formatHeadline({ turns, warmUps, clusters }: Measured, baselines: readonly string[]): string {
  const kafka = [...turns, ...warmUps].find(({ contender }) => contender.startsWith(KAFKA))?.contender;
  const columns = [CHRONIK, ...baselines, ...(kafka === undefined ? [] : [kafka])];
  const aliases = { [KAFKA]: kafka, [BASELINE]: baselines[0] };
  const head = ["Case", "Figure", ...columns, "Reference", "Target", "Result"];
  const body = Object.entries(ROWS).flatMap(([name, targets]) => {
    const own = turns.filter((turn) => turn.case === name);
    const unsettled = unsettledIn(name, warmUps);
    if (own.length + unsettled.length === 0) return [];
    return Object.entries(targets).map(([figure, target]) => {
      const figures = figuresOf(own, unsettled, FIGURES[figure as keyof Targets]);
      const cells = columns.map((column) => {
        const ratio = baselines.includes(column) ? ratioOf(figures, CHRONIK, column) : null;
        return `${format(figures.get(column))}${typeof ratio === "number" ? ` (ratio ${ratio.toFixed(2)})` : ""}`;
      });
      const references = [...figures]
        .filter(([contender, value]) => !columns.includes(contender) && !Number.isNaN(value))
        .map(([contender, value]) => `${contender}: ${format(value)}`);
      const findObstacle = (side: string) => obstacleOf(side, own, figure as keyof Targets);
      const verdict = target ? verdictOf(target, figures, aliases, findObstacle) : ["", ""];
      return [name, figure, ...cells, references.join("; "), ...verdict];
    });
  });
  const table = [head, head.map(() => "---"), ...body].map((cells) => `| ${cells.join(" | ")} |`);
  return [...table, "", ...memoryLines(clusters)].join("\n");
}

function figuresOf(turns: readonly Turn[], unsettled: readonly string[], read: (turn: Turn) => number): Figures {
  const figures = new Map<string, number | typeof NOT_SETTLED>();
  for (const name of new Set(turns.map(({ contender }) => contender))) {
    figures.set(name, median(turns.filter(({ contender }) => contender === name).map(read)));
  }
  for (const name of unsettled) figures.set(name, NOT_SETTLED);
  return figures;
}

/** Returns the ratio, or the reason why there is none. Without a reference, returns the subject's figure. */
function ratioOf(figures: Figures, subject: string, reference: string | undefined): number | string {
  const numerator = figures.get(subject) ?? Number.NaN;
  const denominator = reference === undefined ? 1 : (figures.get(reference) ?? Number.NaN);
  if (numerator === NOT_SETTLED || denominator === NOT_SETTLED) return NOT_SETTLED;
  return Number.isNaN(numerator / denominator) ? "not measured" : numerator / denominator;
}

/** Returns the reason why a contender's figure cannot support a verdict, if there is one. */
function obstacleOf(side: string, turns: readonly Turn[], figure: keyof Targets): string[] {
  const own = turns.filter(({ contender }) => contender === side);
  if (figure === "CPU s per GB delivered" && hasBacklog(median(own.map(FIGURES["median, ms"])))) {
    return [`the consumers of ${side} had a backlog`];
  }
  const isBehind = own.some(({ uploadRate, value }) => uploadRate !== undefined && isBackupBehind(uploadRate, value));
  return isBehind ? ["the backup did not keep up"] : [];
}

function verdictOf(
  [relation, bound, alias, subject]: Target,
  figures: Figures,
  aliases: Readonly<Record<string, string | undefined>>,
  findObstacle: (side: string) => string[],
): string[] {
  const reference = alias && (aliases[alias] ?? alias);
  const target = `${subject ? `${subject} ` : ""}${relation} ${bound}${reference ? ` × ${reference}` : ""}`;
  const value = ratioOf(figures, subject ?? CHRONIK, reference);
  if (typeof value === "string") return [target, value];
  const obstacles = [subject ?? CHRONIK, ...(reference ? [reference] : [])].flatMap(findObstacle);
  if (obstacles.length > 0) return [target, `no verdict: ${obstacles.join("; ")}`];
  const meets = (ratio: number) => (relation === "≤" ? ratio <= bound : ratio >= bound);
  // Adds digits if rounding would contradict the verdict, as in "1.00, missed".
  let text = format(value);
  for (let digits = 3; meets(Number(text)) !== meets(value); digits++) text = value.toFixed(digits);
  return [target, `${text}, ${meets(value) ? "met" : "missed"}`];
}

function format(value: number | string = ""): string {
  if (typeof value === "string") return value;
  return Number.isNaN(value) ? "" : formatFigure(value);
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
