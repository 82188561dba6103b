/** Lists and finds the jobs of a queue in any state. */

import { ClientError } from "../client-error.ts";
import { type Cluster, isRetriableError } from "../cluster.ts";
import { isUnsupported } from "../unsupported.ts";
import { checkUnambiguous } from "./ambiguous-ids.ts";
import { type DeadSearch, fillWithDeadJobs, findDeadJob } from "./dead-jobs.ts";
import { checkLimit, isDeadLetterId } from "./dead-letter-log.ts";
import { fillWithDelayedJobs, findDelayedJob } from "./delayed-jobs.ts";
import { isDenied } from "./inspection.ts";
import { checkJobId, JOB_STATES, type JobEntry, type JobState } from "./job-entry.ts";
import { formatCursor, type JobPage, PageBuilder, type PagePosition, parseCursor } from "./job-page.ts";
import type { QueueName } from "./names.ts";
import { fillWithUnfinishedJobs } from "./unfinished-jobs.ts";
import { findUnfinishedJob, type UnfinishedSearch } from "./unfinished-search.ts";

export interface ListJobsOptions {
  readonly state: JobState;
  /** Maximum number of jobs. Default 100. */
  readonly limit?: number | undefined;
  /** The cursor of the previous page. */
  readonly cursor?: string | null | undefined;
  /** The page ends with the job that takes it to this size. Default 16 MiB. */
  readonly bytesMax?: number | undefined;
}

export interface FindJobOptions extends UnfinishedSearch, DeadSearch {
  /** Limits the search. Default: all states. */
  readonly states?: readonly JobState[] | undefined;
}

interface Search {
  readonly covers: readonly JobState[];
  readonly find: (cluster: Cluster, queue: QueueName, id: string, options: FindJobOptions) => Promise<JobEntry | null>;
}

const PAGE_BYTES_DEFAULT = 16 * 1024 * 1024;
const DELAYED: Search = { covers: ["delayed"], find: findDelayedJob };
const UNFINISHED: Search = { covers: ["waiting", "active"], find: findUnfinishedJob };
const DEAD: Search = { covers: ["dead"], find: findDeadJob };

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
  const { missing } = page.partitions;
  return {
    jobs: page.jobs,
    cursor: next && formatCursor(state, next),
    ...(missing.length > 0 && { missingPartitions: missing }),
  };
}

/**
 * Finds a job in any state. A dead job is also found by the id of its dead letter. Delayed jobs and dead letters' ids
 * are looked up; for others, the search reads the queue.
 *
 * @throws ClientError, also if the id names several jobs, or if the job was not found and may be in a state or
 * partition that cannot be read.
 */
export async function findJob(
  cluster: Cluster,
  queue: QueueName,
  id: string,
  options: FindJobOptions = {},
): Promise<JobEntry | null> {
  checkJobId(id);
  const { states = JOB_STATES, timeMs, signal } = options;
  if (timeMs === undefined && states.some((state) => state !== "dead")) {
    // The searches report an obstacle if it keeps them from finding the job.
    await checkUnambiguous(cluster, queue, id).catch((error) => isObstacle(error) || Promise.reject(error));
  }
  // In the order in which a job passes through the states: one that fails during the scan is delayed again, or dead.
  const searches = isDeadLetterId(id) ? [DELAYED, DEAD, UNFINISHED, DELAYED] : [DELAYED, UNFINISHED, DELAYED, DEAD];
  const wanted = searches.filter(({ covers }) => covers.some((state) => states.includes(state)));
  const obstacles = new Map<Search, unknown>();
  for (const [index, search] of wanted.entries()) {
    if (search === wanted[index - 1] || obstacles.has(search)) continue;
    signal?.throwIfAborted();
    try {
      const job = await search.find(cluster, queue, id, options);
      if (job !== null && states.includes(job.state) && job.time === (timeMs ?? job.time)) return job;
    } catch (error) {
      if (!isObstacle(error)) throw error;
      obstacles.set(search, error);
    }
  }
  // An outage comes first, because a retry may find the job once it is over.
  const errors = [...obstacles.values()];
  if (errors.length > 0) throw errors.find(isRetriableError) ?? errors[0];
  return null;
}

function isObstacle(error: unknown): boolean {
  return isDenied(error) || isUnsupported(error) || isRetriableError(error);
}
