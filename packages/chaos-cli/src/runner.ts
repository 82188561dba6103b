/**
 * Runs a scenario one or more times. Each run gets a new cluster, directory and time limit, and all its processes are
 * killed however it ends. The data of a failed run is kept for diagnosis.
 */
import { existsSync, mkdirSync, mkdtempSync, rmSync, statfsSync } from "node:fs";
import { tmpdir } from "node:os";
import { join, resolve } from "node:path";
import { ReportFile } from "@chronik/console/timeline/report-file";
import { findChronik } from "./chronik-command.ts";
import { Cluster } from "./cluster.ts";
import { KafkaClient } from "./kafka-client.ts";
import { formatReport, makeReport, type Report, type RunResult, Steps } from "./report.ts";
import type { Scenario } from "./scenario/scenario.ts";
import { RunRecorder } from "./timeline/run-recorder.ts";
import { VerdictError } from "./verdict.ts";
import { abortable } from "./wait-for.ts";

/** Default time limit of one run. */
const MINUTES_MAX = 5;

export interface RunnerOptions {
  readonly runs: number;
  readonly basePort: number | undefined;
  /** Parent directory for the runs' data. Undefined uses a temporary directory. */
  readonly data: string | undefined;
  /** Also keeps the data of passing runs. */
  readonly keep: boolean;
  readonly chronik: string | undefined;
  readonly verbose: boolean;
  /** Whether to use mutual TLS between nodes, and TLS with SASL for clients. Default false. */
  readonly secure?: boolean | undefined;
  /** Path of an HTML timeline of all runs. By default none is written. */
  readonly report?: string | undefined;
  readonly print: (line: string) => void;
  /** Aborts the current run and skips the remaining ones. */
  readonly signal: AbortSignal;
}

/**
 * Runs a scenario the requested number of times, each with a new cluster. No process is left when it resolves.
 *
 * @throws {Error} Before anything runs, if `chronik` is not found or the report cannot be written.
 */
export async function runScenario(scenario: Scenario, options: RunnerOptions): Promise<Report> {
  const chronik = findChronik(options.chronik);
  const page = options.report === undefined ? undefined : new ReportFile(options.report);
  const recorder = page && new RunRecorder(scenario.name);
  const runs: RunResult[] = [];
  for (let index = 1; index <= options.runs && !options.signal.aborted; index++) {
    if (options.runs > 1) options.print(`run ${index} of ${options.runs}`);
    const directory = createRunDir(options.data, `${scenario.name}-${index}`);
    requireFreeSpace(directory, scenario);
    const result = await runOnce(scenario, {
      ...options,
      chronik,
      directory,
      recorder,
      run: `${process.pid}-${index}`,
    });
    recorder?.runEnded(directory, result.passed || options.signal.aborted ? null : result.summary);
    options.print(`${result.passed ? "passed" : "FAILED"}: ${result.summary}`);
    // The data of an aborted run is not useful for diagnosis.
    const worthKeeping = options.keep || !(result.passed || options.signal.aborted);
    if (worthKeeping) options.print(`data and logs are in ${directory}`);
    else rmSync(directory, { recursive: true });
    runs.push(result);
  }
  const report = makeReport(scenario.name, scenario.measure, runs);
  if (options.runs > 1) options.print(formatReport(report));
  if (page && recorder) {
    page.write(recorder.timeline(report));
    options.print(`report: ${page.path}`);
  }
  return report;
}

interface OneRun extends Pick<RunnerOptions, "basePort" | "verbose" | "secure" | "print" | "signal"> {
  readonly chronik: ReturnType<typeof findChronik>;
  readonly directory: string;
  readonly recorder: RunRecorder | undefined;
  readonly run: string;
}

/** Runs the scenario once, and fails it if it exceeds its time limit. */
async function runOnce(scenario: Scenario, options: OneRun): Promise<RunResult> {
  const { chronik, directory, basePort, verbose, secure, run, print, recorder } = options;
  const { nodeCount, overrides = [], minutesMax = MINUTES_MAX } = scenario;
  const limit = new AbortController();
  const signal = AbortSignal.any([options.signal, limit.signal]);
  const { onNodeAction, onAcked, onRead } = recorder ?? {};
  const setup = { chronik, directory, basePort, nodeCount, overrides: () => overrides, secure, onNodeAction, signal };
  const cluster = await Cluster.prepare(setup);
  const { bootstrapServers, clientSecurity: security } = cluster;
  const client = new KafkaClient({ bootstrapServers, verbose, security, onAcked, onRead, signal });
  const late = new Error(`timed out after ${minutesMax} minutes; --verbose shows what KafkaJS is waiting for`);
  const timer = setTimeout(() => limit.abort(late), minutesMax * 60_000);
  try {
    const steps = new Steps({ count: scenario.stepCount, print });
    const result = await abortable(scenario.run({ cluster, client, steps, run, signal }), signal);
    await abortable(client.close(), signal);
    const unclean = await cluster.stop();
    return unclean.length === 0 ? result : { ...result, passed: false, summary: notStopped(result, unclean) };
  } catch (error) {
    const summary = error instanceof Error ? error.message : String(error);
    return {
      passed: false,
      summary,
      tookMs: null,
      details: error instanceof VerdictError ? { verdict: error.verdict } : {},
    };
  } finally {
    clearTimeout(timer);
    await cluster.killAll();
  }
}

function notStopped(result: RunResult, unclean: readonly string[]): string {
  return `${result.summary}; did not stop cleanly at the end: ${unclean.join(", ")}`;
}

/** @throws {Error} If the scenario would fill the disk. */
function requireFreeSpace(directory: string, { name, diskBytes = 0 }: Scenario): void {
  const { bavail, bsize } = statfsSync(directory);
  if (bavail * bsize >= diskBytes) return;
  rmSync(directory, { recursive: true });
  const [needed, free] = [diskBytes, bavail * bsize].map((bytes) => `${Math.floor(bytes / 1e9)} GB`);
  throw new Error(
    `${name} needs about ${needed}, but only ${free} are free at ${directory}: use a smaller ` +
      "size, or choose another --data",
  );
}

function createRunDir(parent: string | undefined, name: string): string {
  if (parent === undefined) return mkdtempSync(join(tmpdir(), `chronik-chaos-${name}-`));
  const directory = resolve(parent, name);
  if (existsSync(directory)) throw new Error(`${directory} already exists; choose another --data, or remove it`);
  mkdirSync(directory, { recursive: true });
  return directory;
}
