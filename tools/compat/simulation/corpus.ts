// Checks that the simulator finds the bug of each service in project/corpus, and does not blame its corrected twin.
import assert from "node:assert/strict";
import { readdirSync } from "node:fs";
import { basename, join } from "node:path";
import { runCommand, type Steps } from "../../docs/examples/steps.ts";
import { inParallel } from "./project.ts";

const BUG_SEEDS = 100;
/** Number of seeds that run again in a fresh process. */
const REPEATED_SEEDS = 5;
/** The default of chronik-simulate. */
const COMPARISON_SEEDS = 30;
const COMPARISON_BUGS_MIN = 8;

/** What `project/corpus/run.mjs` prints. Each mode has only some of these. */
interface Outcome {
  /** The seed that found the bug. */
  readonly seed?: number;
  readonly traces: string[];
  /** Milliseconds per seed. */
  readonly times: number[];
}

interface Corpus {
  readonly names: readonly string[];
  run(...args: (string | number)[]): Promise<Outcome>;
}

function corpusOf(project: string): Corpus {
  const names = readdirSync(join(project, "corpus/services")).map((file) => basename(file, ".mjs"));
  const run: Corpus["run"] = async (...args) =>
    JSON.parse((await runCommand(`node corpus/run.mjs ${args.join(" ")}`, project)).split("\n")[0]!);
  return { names, run };
}

export async function checkCorpus(steps: Steps, project: string, count: number): Promise<void> {
  const { names, run } = corpusOf(project);
  const rows: Record<string, Record<string, number | undefined>> = {};
  const job = (name: string) => () =>
    steps.try(`${name}: the bug is found, and the twin passes ${count} seeds`, async () => {
      const twin = await run(name, "twin", count);
      const { seed, traces } = await run(name, "bug", BUG_SEEDS, Math.min(count, REPEATED_SEEDS));
      assert.deepEqual(traces, twin.traces.slice(0, traces.length), "the twin's traces differ in a fresh process");
      const times = twin.times.sort((one, other) => one - other);
      const at = (share: number) => times[Math.floor(share * (times.length - 1))];
      rows[name] = { "fails at seed": seed, "median ms per seed": at(0.5), "p95 ms": at(0.95), "maximum ms": at(1) };
    });
  await inParallel(names.map(job));
  console.table(rows);
}

/** Measures what the comparison with runs without faults finds, in place of the services' own checks. */
export async function checkComparison(steps: Steps, project: string, count: number): Promise<void> {
  const { names, run } = corpusOf(project);
  const rows: Record<string, { "fails at seed": number | "missed" }> = {};
  const job = (name: string) => () =>
    steps.try(`${name}: the twin passes the comparison in ${count} seeds`, async () => {
      const { seed } = await run(name, "compare", count, COMPARISON_SEEDS);
      rows[name] = { "fails at seed": seed ?? "missed" };
    });
  await inParallel(names.map(job));
  console.table(rows);
  const found = Object.values(rows).filter((row) => row["fails at seed"] !== "missed").length;
  const passed = Object.keys(rows).length;
  const result = `finds ${found} of ${names.length} bugs in ${COMPARISON_SEEDS} seeds, and passes ${passed} twins`;
  await steps.try(`the comparison ${result}`, () => assert.ok(found >= COMPARISON_BUGS_MIN, "it finds too few bugs"));
}
