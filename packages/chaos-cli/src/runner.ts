/** Runs a scenario one or more times, each with a directory of its own. That of a failed run is kept for diagnosis. */

import { existsSync, mkdirSync, mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join, resolve } from "node:path";
import { ReportFile } from "@chronik/console/timeline/report-file";
import { readVolume } from "@chronik/wal/internal/node";
import { prepareExternalRuns } from "./external/external-runs.ts";
import { prepareLocalRuns } from "./local-runs.ts";
import { failureOf, formatReport, makeReport, type Report, type RunResult } from "./report.ts";
import { type RunnerOptions, withDefaults } from "./runner-options.ts";
import type { Scenario } from "./scenario/scenario.ts";
import { RunRecorder } from "./timeline/run-recorder.ts";

/**
 * Runs a scenario the requested number of times, and resolves to the report that `--json` prints. By then, no process
 * of a new cluster is left, and the nodes of a running cluster have been brought back. It installs no signal handlers,
 * so pass a `signal` that lets it clean up.
 *
 * Of the exported scenarios, only {@link failover} and {@link cold} accept the option `cluster`. `failover --stop`,
 * `rolling`, `soak` and `transactions` are not exported; run them with `chronik-chaos --json`.
 *
 * @example
 * ```js
 * import { failover, runScenario } from "@chronik/chaos-cli";
 *
 * const abort = new AbortController();
 * for (const name of ["SIGINT", "SIGTERM"]) process.once(name, () => abort.abort(new Error(name)));
 * const report = await runScenario(failover, { runs: 1, signal: abort.signal });
 * console.log(report.passed, report.medianMs);
 * ```
 *
 * @throws Error before anything runs, if `chronik` is not found, the report cannot be written, or a running cluster
 * cannot be tested.
 */
export async function runScenario(scenario: Scenario, given: Partial<RunnerOptions> = {}): Promise<Report> {
  if (typeof scenario?.run !== "function")
    throw new TypeError("runScenario needs a scenario, such as the export failover");
  const options = withDefaults(given);
  const page = options.report === undefined ? undefined : new ReportFile(options.report);
  const isExternal = options.cluster !== undefined;
  const runOnce = isExternal ? await prepareExternalRuns(scenario, options) : prepareLocalRuns(scenario, options);
  const recorder = page && new RunRecorder(scenario.name, options.acks);
  const runs: RunResult[] = [];
  for (let index = 1; index <= options.runs && !options.signal.aborted; index++) {
    if (options.runs > 1) options.print(`run ${index} of ${options.runs}`);
    const directory = createRunDir(options.data, `${scenario.name}-${index}`);
    requireFreeSpace(directory, scenario);
    const { isInterrupted, isLast, ...end } = await runOnce({ ...options, index, directory, recorder });
    const result: RunResult = {
      ...end.result,
      ...(!end.result.passed && { failure: failureOf(end.result) }),
      // The same loss means something else with acks=all, and a summary is often read without its command.
      summary: `${options.acks === 1 && end.result.failure !== "setup" ? "with acks=1, " : ""}${end.result.summary}`,
    };
    recorder?.runEnded(directory, result.passed || isInterrupted ? null : result.summary);
    options.print(`${result.passed ? "passed" : "FAILED"}: ${result.summary}`);
    // The data of an aborted run is not useful for diagnosis.
    const worthKeeping = options.keep || !(result.passed || isInterrupted);
    if (worthKeeping)
      options.print(`${isExternal ? "the output of the commands is" : "data and logs are"} in ${directory}`);
    else rmSync(directory, { recursive: true });
    runs.push(result);
    if (isLast) break;
  }
  const made = makeReport(scenario.name, scenario.measure, runs);
  const skipped = options.runs - runs.length;
  const report: Report = skipped > 0 ? { ...made, passed: false, failure: made.failure ?? "interrupted" } : made;
  const notes = [formatReport(report), ...(skipped > 0 ? [`${skipped} skipped`] : [])];
  if (report.failure === "interrupted") notes.push("interrupted");
  if (options.runs > 1) options.print(notes.join("; "));
  if (page && recorder) {
    page.write(recorder.timeline(report));
    options.print(`report: ${page.path}`);
  }
  return report;
}

/** @throws {Error} If the scenario would fill the disk. */
function requireFreeSpace(directory: string, { name, diskBytes = 0 }: Scenario): void {
  const { usableBytes } = readVolume(directory);
  if (usableBytes >= diskBytes) return;
  rmSync(directory, { recursive: true });
  const [needed, free] = [diskBytes, usableBytes].map((bytes) => `${Math.floor(bytes / 1e9)} GB`);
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
