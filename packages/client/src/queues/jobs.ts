/** Lists and finds the jobs of a queue in any state. */
import { ClientError } from "../client-error.ts";
import type { Cluster } from "../cluster.ts";
import { fillWithDeadJobs, findDeadJob } from "./dead-jobs.ts";
import { checkLimit } from "./dead-letter-log.ts";
import { fillWithDelayedJobs, findDelayedJob } from "./delayed-jobs.ts";
import { isDenied, isUnsupported } from "./inspection.ts";
import { checkJobId, JOB_STATES, type JobEntry, type JobState } from "./job-entry.ts";
import { formatCursor, type JobPage, PageBuilder, type PagePosition, parseCursor } from "./job-page.ts";
import type { QueueName } from "./names.ts";
import { fillWithUnfinishedJobs, findUnfinishedJob } from "./unfinished-jobs.ts";

export interface ListJobsOptions {
  readonly state: JobState;
  /** Maximum number of jobs. Default 100. */
  readonly limit?: number | undefined;
  /** The cursor of the previous page. */
  readonly cursor?: string | null | undefined;
  /** The page ends with the job that takes it to this size. Default 16 MiB. */
  readonly bytesMax?: number | undefined;
}

const PAGE_BYTES_DEFAULT = 16 * 1024 * 1024;
/** In the order in which a failing job passes through the states, so that it is not missed while it moves on. */
const SEARCHES = [
  { covers: ["waiting", "active"], find: findUnfinishedJob },
  { covers: ["delayed"], find: findDelayedJob },
  { covers: ["dead"], find: findDeadJob },
] as const;

/**
 * Returns a page of jobs: delayed ones by due time, and the others by partition and offset.
 *
 * @throws ClientError
 */
export async function listJobs(
  cluster: Cluster,
  queue: QueueName,
  { state, limit = 100, cursor = null, bytesMax = PAGE_BYTES_DEFAULT }: ListJobsOptions,
): Promise<JobPage> {
  if (!JOB_STATES.includes(state)) {
    throw new ClientError("REFUSED", `state must be one of ${JOB_STATES.join(", ")}, but is ${String(state)}`);
  }
  checkLimit(limit);
  if (!(bytesMax > 0)) throw new ClientError("REFUSED", `bytesMax must be positive, but is ${String(bytesMax)}`);
  const from = cursor === null ? undefined : parseCursor(state, cursor);
  const page = new PageBuilder(limit, bytesMax);
  let next: PagePosition | null;
  if (state === "delayed") next = await fillWithDelayedJobs(cluster, queue, page, from);
  else if (state === "dead") next = await fillWithDeadJobs(cluster, queue, page, from);
  else next = await fillWithUnfinishedJobs(cluster, queue, state, page, from);
  return { jobs: page.jobs, cursor: next && formatCursor(state, next) };
}

/**
 * Finds a job that is delayed, waits for a retry, or is dead. A dead job is also found by the id of its dead letter. A
 * waiting or active job is found only if its id is its position, `<partition>:<offset>`.
 *
 * @param states Limits the search.
 * @throws ClientError, also if the job was not found and may be in a state that this client cannot read.
 */
export async function findJob(
  cluster: Cluster,
  queue: QueueName,
  id: string,
  states: readonly JobState[] = JOB_STATES,
): Promise<JobEntry | null> {
  checkJobId(id);
  const obstacles: unknown[] = [];
  for (const { covers, find } of SEARCHES) {
    if (!covers.some((state) => states.includes(state))) continue;
    try {
      const job = await find(cluster, queue, id);
      if (job !== null && states.includes(job.state)) return job;
    } catch (error) {
      if (!isDenied(error) && !isUnsupported(error)) throw error;
      obstacles.push(error);
    }
  }
  if (obstacles.length > 0) throw obstacles[0];
  return null;
}
