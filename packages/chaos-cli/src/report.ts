/** Prints what a scenario does, step by step. */
export class Steps {
  readonly #print: (line: string) => void;
  #count: number;
  #done = 0;

  constructor(options: { count: number; print: (line: string) => void }) {
    this.#count = options.count;
    this.#print = options.print;
  }

  /** Adds steps that depend on the size of the cluster. */
  extend(count: number): void {
    this.#count += count;
  }

  /** Prints the next step as `[2/7] …`. */
  step(line: string): void {
    this.#done++;
    this.#print(`[${this.#done}/${this.#count}] ${line}`);
  }

  /** Prints progress within the current step. */
  progress(line: string): void {
    this.#print(`      ${line}`);
  }
}

/**
 * Why a run failed:
 *
 * - `data`: records, committed offsets or topics were lost, or records were duplicated, reordered or changed.
 * - `setup`: the cluster could not be tested, or a command of the cluster file does not work.
 * - `interrupted`: a signal ended the run.
 * - `other`: anything else, such as a timeout, an exceeded limit, or a node that was not restored.
 */
export type Failure = "data" | "setup" | "interrupted" | "other";

/** From the most to the least serious. */
const FAILURES: readonly Failure[] = ["data", "other", "setup", "interrupted"];

/** The result of one run of a scenario. */
export interface RunResult {
  readonly passed: boolean;
  /** Why the run failed. Absent if it passed. A scenario may omit it. */
  readonly failure?: Failure;
  /** A one-sentence description of the result. */
  readonly summary: string;
  /** The scenario's main measurement in milliseconds, or null if the run failed before it. */
  readonly tookMs: number | null;
  /** Scenario-specific data for `--json`. */
  readonly details: Readonly<Record<string, unknown>>;
}

/** The combined result of all runs. */
export interface Report {
  /** The scenario's name. */
  readonly scenario: string;
  /** Whether every requested run took place and passed. */
  readonly passed: boolean;
  /** The most serious failure of any run, in the order `data`, `other`, `setup`, `interrupted`. Absent if it passed. */
  readonly failure?: Failure;
  /** With `--json`, the error that kept a run from starting. `runScenario` throws it instead. */
  readonly error?: string;
  /** A description of what `tookMs` measures. */
  readonly measure: string;
  /** The median of the runs' `tookMs`, or null if none has one. */
  readonly medianMs: number | null;
  /** The largest `tookMs` of any run, or null if none has one. */
  readonly worstMs: number | null;
  readonly runs: readonly RunResult[];
}

export function makeReport(scenario: string, measure: string, runs: readonly RunResult[]): Report {
  const times = runs.flatMap(({ tookMs }) => (tookMs === null ? [] : [tookMs]));
  const passed = runs.length > 0 && runs.every((run) => run.passed);
  const failure = worstFailure(runs);
  return {
    scenario,
    passed,
    ...(failure && { failure }),
    measure,
    medianMs: median(times),
    worstMs: times.length > 0 ? Math.max(...times) : null,
    runs,
  };
}

/** Summarizes all runs in one line. */
export function formatReport({ passed, runs, measure, medianMs, worstMs }: Report): string {
  const passes = runs.filter((run) => run.passed).length;
  const times =
    medianMs === null || worstMs === null ? "" : `; ${measure}: median ${ms(medianMs)}, worst ${ms(worstMs)}`;
  return `${passed ? "passed" : "FAILED"}: ${passes} of ${runs.length} runs${times}`;
}

export function ms(value: number): string {
  return `${Math.round(value)} ms`;
}

/** Returns the median, or null for an empty list. */
export function median(values: readonly number[]): number | null {
  const sorted = [...values].sort((a, b) => a - b);
  const upper = sorted[sorted.length >> 1];
  const lower = sorted[(sorted.length - 1) >> 1];
  return upper === undefined || lower === undefined ? null : (lower + upper) / 2;
}

/** Returns why a run failed. Unless its result says so, that is `data` if any verdict in its details has failed. */
export function failureOf({ failure, details }: RunResult): Failure {
  const isFailedVerdict = (value: unknown) => (value as { passed?: unknown } | null | undefined)?.passed === false;
  return failure ?? (Object.values(details ?? {}).some(isFailedVerdict) ? "data" : "other");
}

/** Returns the most serious failure of these runs, or undefined if none has failed. */
function worstFailure(runs: readonly RunResult[]): Failure | undefined {
  const failures = runs.filter(({ passed }) => !passed).map(failureOf);
  return FAILURES.find((failure) => failures.includes(failure));
}
