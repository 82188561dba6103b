/* Formats the results as a Markdown table that compares each ratio with its target. */
import { median } from "../../shared/statistics.ts";
import type { Case } from "./cases.ts";
import { BASELINE, CHRONIK, KAFKA, THREADED } from "./contenders.ts";
import { FIGURES, type Figure, type Line, type Target } from "./lines.ts";
import type { Results } from "./results.ts";
import { hasBacklog } from "./rules.ts";

const NOT_SETTLED = "not settled";
const MEMORY_TARGET: Target = ["≤", 1 / 3, KAFKA];

/** Each contender's figure in one row, by name. */
type Figures = ReadonlyMap<string, number | typeof NOT_SETTLED>;

interface Row {
  readonly name: string;
  readonly figure: string;
  readonly figures: Figures;
  readonly targets: readonly Target[];
  /** The contenders whose consumers had a backlog, so that their figures cannot support a verdict. */
  readonly backlogged: readonly string[];
}

/** Prints the median of each contender's turns. The baseline's figure is followed by Chronik's ratio to it. */
export function formatTable(cases: readonly Case[], groups: readonly Results[]): string {
  const rows = groups.flatMap((results) => [
    ...cases.flatMap(({ name, lines }) => lines.flatMap((line) => rowsOf(name, line, results))),
    memoryRow(results),
  ]);
  const columns = [CHRONIK, BASELINE, KAFKA].filter((name) => rows.some(({ figures }) => figures.has(name)));
  const head = ["Case", "Figure", ...columns, "Reference", "Target", "Result"];
  const body = rows.map((row) => [row.name, row.figure, ...cellsOf(row.figures, columns), ...verdictOf(row)]);
  return [head, head.map(() => "---"), ...body].map((cells) => `| ${cells.join(" | ")} |`).join("\n");
}

/** Returns the row of a line, or none if its case or the variant that it concerns did not run. */
function rowsOf(name: string, [figure, ...targets]: Line, results: Results): Row[] {
  const own = results.turns.filter((turn) => turn.case === name);
  const figures = new Map<string, number | typeof NOT_SETTLED>();
  const backlogged: string[] = [];
  for (const [contender, turns] of Map.groupBy(own, (turn) => turn.contender)) {
    const medianOf = (read: Figure) => median(turns.map((turn) => FIGURES[read](turn, results.nodes)));
    figures.set(contender, medianOf(figure));
    if (figure === "CPU s per GB delivered" && hasBacklog(medianOf("median, ms"))) backlogged.push(contender);
  }
  for (const warmUp of results.warmUps) {
    if (warmUp.case === name && !warmUp.isSettled) figures.set(warmUp.contender, NOT_SETTLED);
  }
  const lacksVariant = targets.some(([, , , subject = THREADED]) => subject !== THREADED && !figures.has(subject));
  return figures.size === 0 || lacksVariant ? [] : [{ name, figure, figures, targets, backlogged }];
}

function memoryRow({ name, memoryBytes }: Results): Row {
  return {
    name,
    figure: "peak memory, MB",
    figures: new Map(memoryBytes.entries().map(([contender, bytes]) => [contender, bytes / 1e6])),
    targets: memoryBytes.has(KAFKA) ? [MEMORY_TARGET] : [],
    backlogged: [],
  };
}

/** Returns a cell for each column, and one for all other contenders. */
function cellsOf(figures: Figures, columns: readonly string[]): string[] {
  const cells = columns.map((column) => {
    const ratio = column === BASELINE ? ratioOf(figures, CHRONIK, column) : undefined;
    return `${format(figures.get(column))}${typeof ratio === "number" ? ` (ratio ${ratio.toFixed(2)})` : ""}`;
  });
  const references = [...figures]
    .filter(([contender, value]) => !columns.includes(contender) && !Number.isNaN(value))
    .map(([contender, value]) => `${contender}: ${format(value)}`);
  return [...cells, references.join("; ")];
}

/** Returns the ratio, or the reason why there is none. Without a reference, returns the subject's figure. */
function ratioOf(figures: Figures, subject: string, reference: string | undefined): number | string {
  const numerator = figures.get(subject) ?? Number.NaN;
  const denominator = reference === undefined ? 1 : (figures.get(reference) ?? Number.NaN);
  if (numerator === NOT_SETTLED || denominator === NOT_SETTLED) return NOT_SETTLED;
  return Number.isNaN(numerator / denominator) ? "not measured" : numerator / denominator;
}

interface Comparison {
  readonly goal: string;
  /** The ratio, or the reason why there is none. */
  readonly text: string;
  readonly isMet?: boolean;
}

function verdictOf(row: Row): [target: string, result: string] {
  if (row.targets.length === 0) return ["", ""];
  const comparisons = row.targets.map((target) => compare(row, target));
  const goals = comparisons.map(({ goal }) => goal).join(" or ");
  const texts = comparisons.map(({ text }) => text).join(" or ");
  if (comparisons.some(({ isMet }) => isMet)) return [goals, `${texts}, met`];
  return [goals, comparisons.every(({ isMet }) => isMet === false) ? `${texts}, missed` : texts];
}

function compare({ figures, backlogged }: Row, [relation, bound, reference, subject]: Target): Comparison {
  const limit = `${relation} ${Number(bound.toFixed(3))}`;
  const goal = `${subject ? `${subject} ` : ""}${limit}${reference ? ` × ${reference}` : ""}`;
  const value = ratioOf(figures, subject ?? CHRONIK, reference);
  if (typeof value === "string") return { goal, text: value };
  const doubtful = backlogged.filter((name) => name === (subject ?? CHRONIK) || name === reference);
  if (doubtful.length > 0)
    return { goal, text: `no verdict: the consumers of ${doubtful.join(" and ")} had a backlog` };
  const meets = (ratio: number) => (relation === "≤" ? ratio <= bound : ratio >= bound);
  // Adds digits if rounding would contradict the verdict, as in "1.00, missed".
  let text = format(value);
  for (let digits = 3; meets(Number(text)) !== meets(value); digits++) text = value.toFixed(digits);
  return { goal, text, isMet: meets(value) };
}

/** Keeps about three significant digits. */
function format(value: number | string = ""): string {
  if (typeof value === "string") return value;
  if (Number.isNaN(value)) return "";
  return value.toFixed(value < 10 ? 2 : value < 20 ? 1 : 0);
}
