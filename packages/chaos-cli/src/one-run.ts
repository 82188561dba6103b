/** What a run on a new cluster and a run on a running cluster have in common. */
import { isCausedBy, SetupError } from "./failure.ts";
import type { KafkaClient } from "./kafka-client.ts";
import { CorruptLogError } from "./log-reader.ts";
import type { RunResult } from "./report.ts";
import { failureOf } from "./report.ts";
import type { RunnerOptions } from "./runner-options.ts";
import type { Scenario } from "./scenario/scenario.ts";
import type { RunRecorder } from "./timeline/run-recorder.ts";
import { VerdictError } from "./verdict.ts";
import { abortable } from "./wait-for.ts";

/** Default time limit of one run. */
const MINUTES_MAX = 5;

export interface OneRun extends RunnerOptions {
  /** From 1. */
  readonly index: number;
  readonly directory: string;
  readonly recorder: RunRecorder | undefined;
}

export interface RunEnd {
  readonly result: RunResult;
  /** Whether the run failed only because the caller aborted it. */
  readonly isInterrupted: boolean;
  /** Whether the remaining runs are skipped. */
  readonly isLast?: boolean;
}

/** Runs a scenario once, and cleans up however it ends. */
export type RunOnce = (run: OneRun) => Promise<RunEnd>;

interface Attempt {
  readonly scenario: Scenario;
  readonly client: KafkaClient;
  /** Aborts `signal`. */
  readonly end: AbortController;
  readonly signal: AbortSignal;
  /** Multiplies the scenario's time limit. Default 1. */
  readonly timeFactor?: number;
}

/**
 * Does the work of a run within its time limit, and turns any error into a failed result. It then aborts the signal, so
 * that no part of the scenario continues.
 */
export async function attempt(
  { scenario, client, end, signal, timeFactor = 1 }: Attempt,
  work: () => Promise<RunResult>,
): Promise<RunEnd> {
  const minutesMax = (scenario.minutesMax ?? MINUTES_MAX) * timeFactor;
  const late = new Error(`timed out after ${minutesMax} minutes; --verbose shows what KafkaJS is waiting for`);
  // Node.js runs a timer at once if its delay exceeds 32 bits.
  const timer = setTimeout(() => end.abort(late), Math.min(minutesMax * 60_000, 2 ** 31 - 1));
  const result = await abortable(work(), signal).catch(resultOf);
  clearTimeout(timer);
  const { sequenceErrors, unresolvedError } = client;
  const isInterrupted = !result.passed && signal.aborted && !end.signal.aborted && sequenceErrors.length === 0;
  end.abort(new Error("the run has ended"));
  const isStuck = result.tookMs === null && !result.passed && !isInterrupted && unresolvedError !== undefined;
  const notes = [...sequenceErrors, ...(isStuck ? [`a producer was retrying after: ${unresolvedError}`] : [])];
  const summary = [result.summary, ...notes].join("; ");
  if (result.passed && sequenceErrors.length === 0) return { result, isInterrupted };
  let failure = sequenceErrors.length > 0 ? "data" : failureOf(result);
  if (isInterrupted && failure !== "data") failure = "interrupted";
  return { result: { ...result, passed: false, failure, summary }, isInterrupted };
}

function resultOf(error: unknown): RunResult {
  const message = error instanceof Error ? error.message : String(error);
  return {
    passed: false,
    ...(isCausedBy(error, SetupError) && { failure: "setup" }),
    ...(isCausedBy(error, CorruptLogError) && { failure: "data" }),
    summary: isFromKafkaJs(error) ? `no verdict, because KafkaJS stopped retrying: ${message}` : message,
    tookMs: null,
    details: error instanceof VerdictError ? { verdict: error.verdict } : {},
  };
}

function isFromKafkaJs(error: unknown): boolean {
  return error instanceof Error && (error.name.startsWith("KafkaJS") || isFromKafkaJs(error.cause));
}
