import { counted, escapeLine } from "@chronik/common";
import { expect, isList, isObject } from "../service/option-checks.ts";
import type { Simulation } from "../service/run.ts";
import type { SimulatedRegistry } from "../service/schema-registry.ts";
import { type Prepare, simulateWith } from "../service/search.ts";
import type { RunResult, SimulationSummary } from "../service/types.ts";
import { requireAwait } from "../service/unawaited.ts";
import { type Baseline, baselineOf } from "./baseline.ts";
import { Comparison } from "./comparison.ts";
import { EnvValues } from "./env-values.ts";
import { decoderOf } from "./schema-decoder.ts";
import { fullNamesOf, hasName, snapshotOf, without } from "./snapshot.ts";
import { StandIns } from "./stand-ins.ts";
import type { ComparisonOptions, ComparisonSummary } from "./types.ts";
import { isMasked } from "./values.ts";
import { seedWarningsOf } from "./warnings.ts";

/**
 * Runs a service without faults and then with them, and requires the same final rows, output records and requests to
 * fixed responses. Generated ids, current times and the order of rows and records may differ, and records may be
 * repeated. This is the comparison that the command `chronik-simulate` runs.
 *
 * @throws SimulationError for the first seed that differs, or if the runs without faults crash, fail, have no output,
 *   or have varying data that `ignore` does not list.
 * @throws Error if a seed is inconclusive. With `allowInconclusive`, only if every seed is.
 * @throws TypeError if the options or the environment variables are invalid.
 * @example
 * ```js
 * import { readInput, simulateAndCompare } from "@chronik/simulator";
 *
 * await simulateAndCompare({
 *   ...readInput("orders.jsonl"),
 *   processes: { billing: { entry: "dist/main.js" } },
 *   postgres: {},
 *   seeds: 30,
 * });
 * ```
 */
export async function simulateAndCompare(options: ComparisonOptions): Promise<ComparisonSummary> {
  expect(isObject(options), "the options", "an object with processes and topics", options);
  const {
    ignore = [],
    responses = [],
    compareGet,
    allowErrors = false,
    allowInconclusive = false,
    onProgress: report = () => {},
    ...rest
  } = options;
  const isNames = isList(ignore) && ignore.every((name) => typeof name === "string");
  expect(isNames, "ignore", 'an array such as ["outbox.attempts"]', ignore);
  expect(typeof report === "function", "onProgress", "a function", report);
  expect(typeof allowErrors === "boolean", "allowErrors", "true or false", allowErrors);
  expect(typeof allowInconclusive === "boolean", "allowInconclusive", "true or false", allowInconclusive);
  if ("check" in rest) throw new TypeError("simulateAndCompare() has no option check; pass a check to simulate()");
  for (const [name, topic] of Object.entries(rest.topics ?? {})) {
    const expected = "an array, because all runs need the same input";
    expect(typeof topic?.input !== "function", `topics.${name}.input`, expected, topic?.input);
  }
  const standIns = new StandIns(responses, compareGet);
  for (const name of ignore) standIns.checkIgnored(name);
  const shared = Object.keys(standIns.handlers).find((origin) => origin in Object(rest.http));
  if (shared !== undefined) throw new TypeError(`${shared} is in both http and responses; remove one`);
  const http = responses.length === 0 ? {} : { http: { ...rest.http, ...standIns.handlers } };
  let envValues: EnvValues | undefined;
  let comparison!: Comparison;
  let ignored: string[] = [];
  let warningsOf!: () => string[];
  const prepare: Prepare = async (given, reporter, isReplay) => {
    envValues = new EnvValues(rest);
    const { redact } = envValues;
    reporter.redact = redact;
    const onProgress = (line: string, kind: "run" | "note") => report(redact(line), kind);
    let registry: SimulatedRegistry | undefined;
    const settings: Simulation = {
      ...given,
      onWorld(world) {
        registry = world.schemaRegistry;
        standIns.reset();
      },
    };
    const unmatched = new Set(ignore);
    const constants: string[] = [];
    const read = async (result: RunResult) => {
      const decode = registry?.log && (await decoderOf(registry.log));
      const snapshot = await snapshotOf(result, settings, ignore, decode, standIns.received, constants);
      for (const name of unmatched) if (hasName(snapshot, name)) unmatched.delete(name);
      return without(snapshot, ignore);
    };
    const context = { settings, reporter, isReplay, allowErrors, envValues, read, constants, onProgress };
    const baseline = await baselineOf(context);
    const patient = { ...settings, settleMs: baseline.settleMs };
    comparison = new Comparison({ ...context, settings: patient, read: baseline.read }, baseline);
    ignored = ignoredOf(baseline);
    onProgress(escapeLine(`Comparing: ${comparedOf(baseline).join(", ")}`), "note");
    warningsOf = () => [...baseline.warnings.map(redact), ...seedWarningsOf(comparison, reporter)].map(escapeLine);
    const generated = ignored.join(", ");
    if (generated !== "")
      onProgress(escapeLine(`Generated, so compared only by what they refer to: ${generated}`), "note");
    const masked = maskedOf(baseline).join(", ");
    if (masked !== "") onProgress(escapeLine(`Compared without UUIDs and current times: ${masked}`), "note");
    for (const note of [...baseline.notes, ...warningsOf()]) onProgress(note, "note");
    // Not an error, because a dead-letter topic or a field for errors may appear only with faults.
    for (const name of unmatched) {
      const fullNames = fullNamesOf(baseline.reference, name).join(" or ");
      const hint = fullNames === "" ? "" : `; did you mean ${fullNames}?`;
      onProgress(
        escapeLine(`Warning: the ignored name ${name} matches nothing in the runs without faults${hint}`),
        "note",
      );
    }
    let previous: number | undefined;
    return async (seed, plan, onEntry) => {
      const position = isReplay ? "" : ` (${settings.seeds.indexOf(seed) + 1} of ${settings.seeds.length})`;
      onProgress(
        `${seed === previous ? "Repeating" : "Running"} seed ${seed}${position} with ${counted(plan.length, "fault")}`,
        "run",
      );
      previous = seed;
      const run = await comparison.run(
        seed,
        plan,
        onEntry && ((entry) => onEntry(context.envValues.redactEntry(entry))),
      );
      return context.envValues.redactRun(run);
    };
  };
  const simulation = simulateWith({ ...rest, ...http, check: () => {} }, prepare, { hasOutages: responses.length > 0 });
  return requireAwait(
    simulation.then(
      (summary) => summaryOf(summary, comparison, ignored, warningsOf(), allowInconclusive),
      (error: unknown) => Promise.reject(envValues?.redactError(error) ?? error),
    ),
  );
}

function summaryOf(
  { runs }: SimulationSummary,
  comparison: Comparison,
  ignored: string[],
  warnings: string[],
  allowInconclusive: boolean,
): ComparisonSummary {
  if (runs.every(({ seed }) => comparison.inconclusive.has(seed))) {
    throw new Error(
      "nothing was compared, because in every seed too many requests failed, or serial ids that the input names " +
        `shifted; use fewer requests or more seeds\n${warnings.join("\n")}`,
    );
  }
  if (comparison.inconclusive.size > 0 && !allowInconclusive) {
    throw new Error(
      `the result is inconclusive, because ${comparison.inconclusive.size} of ${runs.length} seeds could not be ` +
        "compared. Use fewer requests, or name rows by ids from the input. To accept the other seeds, pass " +
        `--allow-inconclusive, or the option allowInconclusive.\n${warnings.join("\n")}`,
    );
  }
  const bySeed = [...comparison.repeated];
  const repeated = [...new Set(bySeed.flatMap(([, topics]) => topics))].map((topic) => ({
    topic,
    seeds: bySeed.filter(([, topics]) => topics.includes(topic)).map(([seed]) => seed),
  }));
  return { runs, repeated, ignored, inconclusive: [...comparison.inconclusive], warnings };
}

function comparedOf({ reference }: Baseline): string[] {
  return [...reference.collections]
    .filter(([, { kind, items }]) => kind === "table" || kind === "topic" || items.length > 0)
    .map(([title, { items }]) => `${title} (${items.length})`);
}

function ignoredOf({ model, reference }: Baseline): string[] {
  return [...model].flatMap(([title, rule]) =>
    [...rule!.relaxed.keys()].map((path) => `${reference.collections.get(title)!.name}.${path}`),
  );
}

function maskedOf({ model, reference }: Baseline): string[] {
  return [...reference.collections].flatMap(([title, { name, items }]) => {
    const paths = items.flatMap(({ fields }) =>
      [...fields].filter(([, values]) => values.some(isMasked)).map(([path]) => path),
    );
    return [...new Set(paths)]
      .filter((path) => model.get(title)?.relaxed.has(path) === false && !model.get(title)!.unmasked?.includes(path))
      .map((path) => `${name}.${path}`);
  });
}
