/*
 * Model-checks the specification, validates traces of the code against it, and then tests the validation itself with
 * mutated traces. See `--help` for the options.
 */
import { parseArgs } from "node:util";
import { SeededRandom } from "@chronik/testkit";
import type { TraceEvent } from "../../../packages/raft-core/src/index.ts";
import { INJECTED_NAMES, recordInjected } from "./injected-bugs.ts";
import { findJar, findJava, MissingTool } from "./java.ts";
import { MUTATIONS, mutate } from "./mutations.ts";
import { record, SCENARIOS } from "./scenarios.ts";
import { checkModel, type Tools, validate } from "./tlc.ts";
import type { TraceData } from "./trace-module.ts";

const MODELS = ["elections.cfg", "restarts.cfg", "membership.cfg"];
/** Not every trace has a snapshot in it. */
const SEEDS_FOR_MUTATIONS = 20;
const SEEDS_AT_A_TIME = 2;
const HELP = `npm run verify raft:tla -- [options]

  --seeds N    Record N traces of each kind (default 6; up to 40 with --bugs)
  --seed S     Start at seed S (default 1)
  --traces     Skip model checking
  --bugs       Check only that traces of code with injected bugs are rejected
  --keep       Keep TLC's working directories, with the traces as TLA+ modules
  --jar PATH   Use this tla2tools.jar instead of the pinned one
  --help       Show this help`;

const { values } = parseArgs({
  options: {
    seeds: { type: "string" },
    seed: { type: "string", default: "1" },
    traces: { type: "boolean", default: false },
    bugs: { type: "boolean", default: false },
    keep: { type: "boolean", default: false },
    jar: { type: "string" },
    help: { type: "boolean", default: false },
  },
});
const injectsBugs = values.bugs;
const seeds = Number(values.seeds ?? (injectsBugs ? 40 : 6));
const firstSeed = Number(values.seed);

if (values.help) console.log(HELP);
else if (!Number.isSafeInteger(seeds) || seeds < 1 || !Number.isSafeInteger(firstSeed)) fail(HELP);
else await main();

async function main(): Promise<void> {
  try {
    const tools = { java: findJava(), jar: findJar(values.jar), keep: values.keep };
    const failures = injectsBugs
      ? await validateInjected(tools)
      : (values.traces ? 0 : await checkModels(tools)) +
        (await validateTraces(tools)) +
        (await validateMutations(tools));
    console.log(failures === 0 ? "\nall checks passed" : `\n${failures} checks failed`);
    process.exitCode = failures === 0 ? 0 : 1;
  } catch (error) {
    if (!(error instanceof MissingTool)) throw error;
    fail(error.message);
  }
}

function fail(message: string): void {
  console.error(message);
  process.exitCode = 2;
}

async function checkModels(tools: Tools): Promise<number> {
  console.log("model checking: all states of the specification within bounds");
  let failures = 0;
  for (const config of MODELS) {
    const since = performance.now();
    const { ok, statesFound, output } = await checkModel(tools, config);
    row(config, `${statesFound} states`, seconds(since), ok ? "safe" : "NOT SAFE");
    if (ok) continue;
    failures++;
    console.log(output);
  }
  return failures;
}

async function validateTraces(tools: Tools): Promise<number> {
  console.log(`\ntrace validation: traces of the code, starting at seed ${firstSeed}`);
  const since = performance.now();
  const runs = SCENARIOS.flatMap((scenario) =>
    Array.from({ length: seeds }, (_, at) => ({
      name: scenario.name,
      seed: firstSeed + at,
      events: record(scenario, firstSeed + at),
    })),
  );
  const consumed = await validate(
    tools,
    runs.map(({ events }) => completeTrace(events)),
  );
  let failures = 0;
  for (const { name } of SCENARIOS) {
    const mine = [...runs.entries()].filter(([, run]) => run.name === name);
    const rejected = mine.filter(([at, { events }]) => consumed[at]! < events.length);
    const lines = mine.reduce((sum, [, { events }]) => sum + events.length, 0);
    row(
      name,
      `${lines} lines`,
      `${mine.length - rejected.length} of ${mine.length} accepted`,
      marks(mine.map(([, run]) => run.events)),
    );
    failures += rejected.length;
    for (const [at, { seed, events }] of rejected) {
      console.log(`  seed ${seed}: rejected at line ${consumed[at]! + 1}: ${JSON.stringify(events[consumed[at]!])}`);
    }
  }
  console.log(seconds(since));
  return failures;
}

async function validateMutations(tools: Tools): Promise<number> {
  console.log("\nmutation testing: a trace that is changed at one line must be rejected");
  const since = performance.now();
  const { traces, untouched, changed } = changedTraces();
  const consumed = await validate(tools, traces);
  const isAccepted = (trace: number) => consumed[trace]! >= traces[trace]!.start - 1 + traces[trace]!.events.length;
  const stillAccepted = untouched.filter(isAccepted).length;
  row("without a change", `${stillAccepted} of ${untouched.length} accepted`);
  let failures = untouched.length - stillAccepted;
  for (const { name } of MUTATIONS) {
    const mine = changed.filter(({ mutation }) => mutation === name);
    const accepted = mine.filter(({ trace }) => isAccepted(trace));
    const latest = Math.max(0, ...mine.map(({ trace }) => consumed[trace]! + 1 - traces[trace]!.start));
    row(name, `${mine.length - accepted.length} of ${mine.length} rejected`, `within ${latest} lines`);
    failures += accepted.length + (mine.length === 0 ? 1 : 0);
    for (const { run, trace } of accepted) console.log(`  ACCEPTED: ${run}, changed at line ${traces[trace]!.start}`);
  }
  console.log(seconds(since));
  return failures;
}

interface ChangedTraces {
  readonly traces: TraceData[];
  /** Indexes of the unmodified traces. They must be accepted, or a rejection would say nothing about the mutation. */
  readonly untouched: number[];
  readonly changed: { readonly mutation: string; readonly run: string; readonly trace: number }[];
}

/**
 * Applies every applicable mutation to the first trace of each kind, and tries more seeds for the remaining mutations.
 */
function changedTraces(): ChangedTraces {
  const random = new SeededRandom(firstSeed);
  const found: ChangedTraces = { traces: [], untouched: [], changed: [] };
  const missing = () => MUTATIONS.filter(({ name }) => !found.changed.some(({ mutation }) => mutation === name));
  for (let seed = firstSeed; seed < firstSeed + SEEDS_FOR_MUTATIONS && missing().length > 0; seed++) {
    for (const scenario of SCENARIOS) {
      const events = record(scenario, seed);
      const ends = (seed === firstSeed ? MUTATIONS : missing()).map((mutation) => ({
        mutation: mutation.name,
        end: mutate(events, mutation, random),
      }));
      if (ends.every(({ end }) => end === undefined)) continue;
      const base = found.traces.push(completeTrace(events));
      const middle = events.length >> 1;
      const rest = found.traces.push({ base, start: middle + 1, events: events.slice(middle) });
      found.untouched.push(base - 1, rest - 1);
      for (const { mutation, end } of ends) {
        if (end === undefined) continue;
        const trace = found.traces.push({ base, start: end.at + 1, events: end.events }) - 1;
        found.changed.push({ mutation, run: `${scenario.name}, seed ${seed}`, trace });
      }
    }
  }
  return found;
}

async function validateInjected(tools: Tools): Promise<number> {
  console.log("code with an injected bug: some trace must be rejected");
  let failures = 0;
  for (const name of INJECTED_NAMES) {
    const since = performance.now();
    const outcome = await firstRejected(tools, name);
    if (outcome === undefined) failures++;
    row(name, outcome === undefined ? `MISSED in ${seeds} seeds` : "rejected", seconds(since));
    if (outcome !== undefined) console.log(`    ${outcome}`);
  }
  return failures;
}

/**
 * Describes the first rejected trace of the code with this bug. Tries a few seeds at a time, since most bugs show
 * early.
 */
async function firstRejected(tools: Tools, name: string): Promise<string | undefined> {
  for (let seed = firstSeed; seed < firstSeed + seeds; seed += SEEDS_AT_A_TIME) {
    const runs = await recordInjected(name, {
      firstSeed: seed,
      seeds: Math.min(SEEDS_AT_A_TIME, firstSeed + seeds - seed),
    });
    const traces = runs.map(({ events }) => completeTrace(events));
    const consumed = await validate(tools, traces);
    for (const [at, { run, seed: rejected, events }] of runs.entries()) {
      if (consumed[at]! < events.length) {
        return `${run}, seed ${rejected}, line ${consumed[at]! + 1}: ${JSON.stringify(events[consumed[at]!])}`;
      }
    }
  }
  return undefined;
}

function completeTrace(events: readonly TraceEvent[]): TraceData {
  return { base: 0, start: 1, events };
}

/** Counts key events, to show that the traces are not trivial. */
function marks(traces: readonly (readonly TraceEvent[])[]): string {
  const names = ["BecomeLeader", "Commit", "InitState", "ChangeConf", "ReceiveSnapshot"] as const;
  return names.map((name) => `${name} ${traces.flat().filter((event) => event.name === name).length}`).join(", ");
}

function row(name: string, ...cells: string[]): void {
  console.log(`  ${name.padEnd(44)} ${cells.map((cell) => cell.padEnd(20)).join(" ")}`.trimEnd());
}

function seconds(since: number): string {
  return `  ${((performance.now() - since) / 1000).toFixed(0)} s`;
}
