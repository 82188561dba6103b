import { setTimeout as sleep } from "node:timers/promises";
import { counted } from "@chronik/common";
import { SeededRandom } from "@chronik/testkit";
import { median, ms } from "../report.ts";
import { VerdictError } from "../verdict.ts";
import { chooseFault, type Fault, type FaultContext, SHORT_SESSION_MS } from "./faults.ts";
import type { PortableContext, PortableScenario } from "./scenario.ts";

/** New records are verified after this many kills. */
const KILLS_PER_AUDIT = 50;
const PROGRESS_MS = 10_000;
/** Average time limit per kill. An idle machine needs 2 s. */
export const MINUTES_PER_KILL_MAX = 0.25;

export interface FaultOptions {
  /** Minimum number of SIGKILLs. The last fault may kill several processes, and other faults do not count. */
  readonly kills: number;
  /** Seed for the choice of faults. */
  readonly seed: number;
}

/** The result of one injected fault. */
export interface FaultResult {
  readonly fault: string;
  /** Number of processes killed with SIGKILL. */
  readonly killed: number;
  /** The longest gap in the workload's progress. */
  readonly gapMs: number;
  /** Time from all nodes running again until all replicas are in sync, if the workload waits for that. */
  readonly syncMs?: number;
}

/** A running load and the faults to inject under it. */
export interface Workload<Context, Verdict> {
  readonly faults: readonly Fault<Context>[];
  /** A description of what `gapMs` measures. */
  readonly measure: string;
  /** Injects one fault, and resolves when the load makes progress again. */
  inject(fault: Fault<Context>, context: FaultContext): Promise<Omit<FaultResult, "fault">>;
  /** Verifies the new records. */
  audit(): Promise<Verdict>;
  formatVerdict(verdict: Verdict): string;
  formatProgress(): string;
}

/** Describes random faults to the operator of a cluster. */
export function randomFaultsOf({ kills }: FaultOptions): Pick<PortableScenario, "impact" | "commands"> {
  return {
    impact: `kills, suspends and restarts nodes at random, up to THREE AT ONCE, for at least ${counted(kills, "kill")}`,
    commands: ["kill", "stop", "start", "pause", "resume", "disconnect", "reconnect"],
  };
}

/** Injects random faults until enough processes have been killed, and prints the results as one step. */
export async function injectFaults<Context, Verdict extends { readonly passed: boolean }>(
  { cluster, steps, signal }: PortableContext,
  { kills, seed }: FaultOptions,
  workload: Workload<Context, Verdict>,
): Promise<{ results: FaultResult[]; killed: number; longestGapMs: number }> {
  const random = new SeededRandom(seed);
  const context: FaultContext = {
    cluster,
    random,
    sessionMs: cluster.external?.sessionTimeoutMs ?? SHORT_SESSION_MS,
    sleep: (durationMs) => sleep(durationMs, undefined, { signal }),
  };
  const faults = workload.faults.filter((fault) => fault.isPossible?.(cluster) ?? true);
  const results: FaultResult[] = [];
  let killed = 0;
  let audited = 0;
  let printedMs = performance.now();
  while (killed < kills) {
    await cluster.waitForHealth();
    const fault = chooseFault(random, faults);
    const result = await workload.inject(fault, context).catch((error: Error) => {
      throw new Error(`${killed} killed, then ${fault.name}: ${error.message}`, { cause: error });
    });
    results.push({ fault: fault.name, ...result });
    killed += result.killed;
    if (killed - audited >= KILLS_PER_AUDIT) {
      const verdict = await workload.audit();
      if (!verdict.passed) {
        throw new VerdictError(`${killed} killed; read back: ${workload.formatVerdict(verdict)}`, verdict);
      }
      audited = killed;
    }
    if (killed >= kills || performance.now() - printedMs < PROGRESS_MS) continue;
    printedMs = performance.now();
    steps.progress(`${killed} of ${kills} killed, ${workload.formatProgress()}`);
  }
  steps.step(`killed ${killed} ${killed === 1 ? "process" : "processes"}; ${workload.measure}, by fault:`);
  for (const line of formatFaultResults(faults, results)) steps.progress(line);
  return { results, killed, longestGapMs: Math.max(...results.map(({ gapMs }) => gapMs)) };
}

/** Returns one line per kind of fault. */
export function formatFaultResults(faults: readonly Fault<never>[], results: readonly FaultResult[]): string[] {
  return faults.map(({ name }) => {
    const gaps = results.filter(({ fault }) => fault === name).map(({ gapMs }) => gapMs);
    const middle = median(gaps);
    if (middle === null) return `${name}: none`;
    return `${name}: ${counted(gaps.length, "time")}, median ${ms(middle)}, worst ${ms(Math.max(...gaps))}`;
  });
}
