import type { Failure, RunResult } from "./report.ts";

/** From the most to the least serious. */
const FAILURES: readonly Failure[] = ["data", "other", "setup", "interrupted"];

/** A mistake in the cluster file or in one of its commands, which says nothing about the cluster. */
export class SetupError extends Error {}

/** Whether the error, or one that caused it, is of this type. */
export function isCausedBy(error: unknown, type: new (message: string) => Error): boolean {
  return error instanceof Error && (isCausedBy(error.cause, type) || error instanceof type);
}

/** Returns why a run failed. Unless its result says so, that is `data` if any verdict in its details has failed. */
export function failureOf({ failure, details }: RunResult): Failure {
  const isFailedVerdict = (value: unknown) => (value as { passed?: unknown } | null | undefined)?.passed === false;
  return failure ?? (Object.values(details ?? {}).some(isFailedVerdict) ? "data" : "other");
}

/** Returns the most serious failure of these runs, or undefined if none has failed. */
export function worstFailure(runs: readonly RunResult[]): Failure | undefined {
  const failures = runs.filter(({ passed }) => !passed).map(failureOf);
  return FAILURES.find((failure) => failures.includes(failure));
}
