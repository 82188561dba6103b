/** The jobs of the `queue` scenario. A job's data is its number, which determines how its handler behaves. */

export type JobKind = "succeeds" | "failsOnce" | "alwaysFails" | "rejected" | "slow" | "blocks";

/** The data of every occurrence of the repeating job. */
export const REPEATING_JOB = -1;
export const LOCK_MS = 2000;
/** Duration of a `slow` job, whose lock the worker renews, and of a `blocks` job, whose lock expires. */
export const LONG_JOB_MS = 1.25 * LOCK_MS;

export function kindOf(job: number): JobKind {
  if (job % 1000 === 100) return "blocks";
  if (job % 100 === 1) return "slow";
  if (job % 50 === 2) return "alwaysFails";
  if (job % 50 === 3) return "rejected";
  return job % 10 === 4 ? "failsOnce" : "succeeds";
}

/** Whether no attempt of the job can succeed. */
export function mustBeDeadLettered(job: number): boolean {
  const kind = kindOf(job);
  return kind === "alwaysFails" || kind === "rejected";
}
