import {
  findJob,
  findJobOrOutcome,
  findOutcome,
  type JobEntry,
  listJobs,
  listOutcomes,
  OUTCOME_STATES,
} from "@chronik/client";
import type { HeaderList, JobList, JobSearch, JobState, OutcomeList } from "../../api.ts";
import { type ApiRequest, numberIn, RequestError, type StreamedResponse } from "./api-request.ts";
import { jobViewOf, LIST_BYTES_MAX, outcomeViewOf } from "./job-view.ts";
import { headerListOf, headerValueAt } from "./records/headers.ts";
import { sendFile } from "./send-file.ts";

const STATES: readonly JobState[] = ["waiting", "active", "delayed", "dead"];
const JOBS_MAX = 50;

/** `GET queues/<topic>/<group>/jobs` */
export function readJobs(request: ApiRequest, [topic, group]: readonly string[]): Promise<JobList> {
  const { cluster, query, limits, signal } = request;
  const state = STATES.find((each) => each === query.get("state"));
  if (state === undefined) throw new RequestError(400, `state must be one of ${STATES.join(", ")}`);
  const options = { state, ...rangeIn(query), bytesMax: LIST_BYTES_MAX };
  return limits.lists.during(async () => {
    const page = await listJobs(cluster, { topic: topic!, group: group! }, options);
    return { ...page, jobs: page.jobs.map(jobViewOf) };
  }, signal);
}

/** `GET queues/<topic>/<group>/job` */
export function readJob(request: ApiRequest, [topic, group]: readonly string[]): Promise<JobSearch> {
  const { query, limits, signal } = request;
  const { id, timeMs } = wantedIn(query);
  return limits.lists.during(async () => {
    // Reading a long queue takes longer than the shared client's timeout.
    const queue = { topic: topic!, group: group! };
    const { job, outcome, ...others } = await findJobOrOutcome(request.ownCluster(), queue, id, { timeMs, signal });
    return { job: job && jobViewOf(job), ...(outcome && { outcome: outcomeViewOf(outcome) }), ...others };
  }, signal);
}

/** `GET queues/<topic>/<group>/job/value`, or `/key` */
export function downloadJob(request: ApiRequest, names: readonly string[]): Promise<StreamedResponse> {
  const part = names[2];
  if (part !== "key" && part !== "value")
    throw new RequestError(404, "only the key, the value or a header of a job can be downloaded");
  return sendFile(request, async () => {
    const job = await readWantedJob(request, names);
    const bytes = job[part];
    if (bytes === null) throw new RequestError(404, `the job has no ${part}`);
    return { bytes, name: fileNameOf(job.id, part) };
  });
}

/** `GET queues/<topic>/<group>/job/headers` */
export function readJobHeaders(request: ApiRequest, names: readonly string[]): Promise<HeaderList> {
  const from = numberIn(request.query, "from") ?? 0;
  const read = async () => headerListOf((await readWantedJob(request, names)).headers, from);
  return request.limits.lists.during(read, request.signal);
}

/** `GET queues/<topic>/<group>/job/headers/<index>` */
export function downloadJobHeader(request: ApiRequest, names: readonly string[]): Promise<StreamedResponse> {
  return sendFile(request, async () => {
    const { id, headers } = await readWantedJob(request, names);
    return { bytes: headerValueAt(headers, names[2]!), name: fileNameOf(id, `header-${Number(names[2])}`) };
  });
}

async function readWantedJob(request: ApiRequest, [topic, group]: readonly string[]): Promise<JobEntry> {
  const { id, timeMs } = wantedIn(request.query);
  const job = await findJob(request.ownCluster(), { topic: topic!, group: group! }, id, {
    timeMs,
    signal: request.signal,
  });
  if (job === null) throw new RequestError(404, "the job was not found; it may have finished or been replaced");
  return job;
}

/** `GET queues/<topic>/<group>/outcomes` */
export function readOutcomes(request: ApiRequest, [topic, group]: readonly string[]): Promise<OutcomeList> {
  const { query, limits, signal } = request;
  const state = OUTCOME_STATES.find((each) => each === query.get("state"));
  if (state === undefined && query.get("state")) throw new RequestError(400, "state must be completed or failed");
  const options = { state, ...rangeIn(query) };
  return limits.lists.during(async () => {
    // Reading a large outcome topic takes longer than the shared client's timeout.
    const page = await listOutcomes(request.ownCluster(), { topic: topic!, group: group! }, options);
    return { ...page, outcomes: page.outcomes.map(outcomeViewOf) };
  }, signal);
}

/** `GET queues/<topic>/<group>/result` */
export function downloadResult(request: ApiRequest, [topic, group]: readonly string[]): Promise<StreamedResponse> {
  const { id, timeMs } = wantedIn(request.query);
  return sendFile(request, async () => {
    const outcome = await findOutcome(request.ownCluster(), { topic: topic!, group: group! }, id);
    if (outcome === null || outcome.finishedAtMs !== (timeMs ?? outcome.finishedAtMs)) {
      throw new RequestError(404, "the outcome was not found; it may have expired or been replaced");
    }
    if (outcome.result === null) throw new RequestError(404, "the job has no result");
    return { bytes: outcome.result, name: fileNameOf(id, "result") };
  });
}

function fileNameOf(id: string, part: string): string {
  return `job-${id.replace(/[^\w.-]/g, "_").slice(0, 100)}-${part}`;
}

function rangeIn(query: URLSearchParams): { readonly limit: number; readonly cursor: string | undefined } {
  const limit = Math.min(numberIn(query, "limit") ?? JOBS_MAX, JOBS_MAX);
  if (limit === 0) throw new RequestError(400, "limit must be at least 1");
  return { limit, cursor: query.get("cursor") || undefined };
}

interface Wanted {
  readonly id: string;
  /** Distinguishes jobs with the same id. Undefined accepts any of them. */
  readonly timeMs: number | undefined;
}

function wantedIn(query: URLSearchParams): Wanted {
  const id = query.get("id");
  if (!id) throw new RequestError(400, "the parameter id must have the id of a job or of a dead letter");
  return { id, timeMs: numberIn(query, "timeMs") ?? undefined };
}
