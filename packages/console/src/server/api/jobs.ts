import { type Cluster, findJob, type JobEntry, listJobs } from "@chronik/client";
import type { JobList, JobSearch, JobState, QueueName } from "../../api.ts";
import { type ApiRequest, numberIn, RequestError, type StreamedResponse } from "./api-request.ts";
import { jobViewOf, LIST_BYTES_MAX } from "./job-view.ts";
import { sendFile } from "./send-file.ts";

const STATES: readonly JobState[] = ["waiting", "active", "delayed", "dead"];
const JOBS_MAX = 50;
/** Waiting and active jobs have no index by id, so a search reads this many of each. */
const SEARCHED_JOBS_MAX = 1000;

/** `GET queues/<topic>/<group>/jobs` */
export function readJobs(request: ApiRequest, [topic, group]: readonly string[]): Promise<JobList> {
  const { cluster, query, limits, signal } = request;
  const state = STATES.find((each) => each === query.get("state"));
  if (state === undefined) throw new RequestError(400, `state must be one of ${STATES.join(", ")}`);
  const limit = Math.min(numberIn(query, "limit") ?? JOBS_MAX, JOBS_MAX);
  if (limit === 0) throw new RequestError(400, "limit must be at least 1");
  const options = { state, limit, cursor: query.get("cursor") || undefined, bytesMax: LIST_BYTES_MAX };
  return limits.lists.during(async () => {
    const { jobs, cursor } = await listJobs(cluster, { topic: topic!, group: group! }, options);
    return { jobs: jobs.map(jobViewOf), cursor };
  }, signal);
}

/** `GET queues/<topic>/<group>/job` */
export function readJob(request: ApiRequest, [topic, group]: readonly string[]): Promise<JobSearch> {
  const { cluster, query, limits, signal } = request;
  const wanted = wantedIn(query);
  return limits.lists.during(async () => {
    const { job, isPartial } = await search(cluster, { topic: topic!, group: group! }, wanted);
    return { job: job && jobViewOf(job), ...(isPartial && { isPartial }) };
  }, signal);
}

/** `GET queues/<topic>/<group>/job/value`, or `/key` */
export function downloadJob(request: ApiRequest, [topic, group, part]: readonly string[]): Promise<StreamedResponse> {
  if (part !== "key" && part !== "value")
    throw new RequestError(404, "only the key or the value of a job can be downloaded");
  const wanted = wantedIn(request.query);
  return sendFile(request, async () => {
    const { job, isPartial } = await search(request.ownCluster(), { topic: topic!, group: group! }, wanted);
    if (job === null) {
      const cause = isPartial ? ", or be too far back in the queue; open its record on the topic's page" : "";
      throw new RequestError(404, `the job was not found; it may have finished or been replaced${cause}`);
    }
    const bytes = job[part];
    if (bytes === null) throw new RequestError(404, `the job has no ${part}`);
    return { bytes, name: `job-${job.id.replace(/[^\w.-]/g, "_").slice(0, 100)}-${part}` };
  });
}

interface Wanted {
  readonly id: string;
  /** Distinguishes jobs with the same id. Null accepts any of them. */
  readonly timeMs: number | null;
}

function wantedIn(query: URLSearchParams): Wanted {
  const id = query.get("id");
  if (!id) throw new RequestError(400, "the parameter id must have the id of a job or of a dead letter");
  return { id, timeMs: numberIn(query, "timeMs") };
}

async function search(
  cluster: Cluster,
  queue: QueueName,
  { id, timeMs }: Wanted,
): Promise<{ readonly job: JobEntry | null; readonly isPartial: boolean }> {
  const hasTime = ({ time }: JobEntry): boolean => timeMs === null || time === timeMs;
  const found = await findJob(cluster, queue, id);
  if (found !== null && hasTime(found)) return { job: found, isPartial: false };
  let isPartial = false;
  // Waiting jobs come first, so that one that a worker acquires between the two reads is in the second.
  for (const state of ["waiting", "active"] as const) {
    const page = await listJobs(cluster, queue, { state, limit: SEARCHED_JOBS_MAX, bytesMax: LIST_BYTES_MAX });
    const job = page.jobs.find((each) => each.id === id && hasTime(each));
    if (job !== undefined) return { job, isPartial: false };
    isPartial ||= page.cursor !== null;
  }
  return { job: null, isPartial };
}
