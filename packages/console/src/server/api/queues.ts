import {
  ClientError,
  type Cluster,
  countDeadLetters,
  type DeadLetter,
  findQueues,
  isQueuePaused,
  listSchedules,
  queueCounts,
  readOldestDeadLetters,
  within,
} from "@chronik/client";
import type { DeadLetterList, DeadLetterView, QueueCounts, QueueList, QueueName, ScheduleList } from "../../api.ts";
import { type ApiRequest, pageIn, paginate } from "./api-request.ts";
import { LIST_BYTES_MAX, payloadOf } from "./job-view.ts";
import { clip } from "./records/content.ts";

const QUEUES_MAX = 100;
const SCHEDULES_MAX = 1000;
const DEAD_LETTERS_MAX = 50;
/** Longer than one failing read, whose warning names the cause, and shorter than the timeout of a request. */
const COUNTS_TIMEOUT_MS = 8000;

/** `GET queues` */
export async function listQueues({ cluster, query }: ApiRequest): Promise<QueueList> {
  const page = pageIn(query, QUEUES_MAX);
  const search = (query.get("search") ?? "").toLowerCase();
  const queues = (await findQueues(cluster)).filter(({ topic, group }) =>
    [topic, group].some((name) => name.toLowerCase().includes(search)),
  );
  return { total: queues.length, queues: paginate(queues, page) };
}

/** `GET queues/<topic>/<group>` */
export async function readQueueCounts(
  { cluster }: ApiRequest,
  [topic, group]: readonly string[],
): Promise<QueueCounts> {
  try {
    const reads = [queueCounts(cluster, topic!, group!), readPause(cluster, { topic: topic!, group: group! })] as const;
    const [counts, pause] = await within(COUNTS_TIMEOUT_MS, Promise.all(reads));
    const warnings = [...(counts.warnings ?? []), ...(pause.warnings ?? [])];
    return { ...counts, ...pause, ...(warnings.length > 0 && { warnings }) };
  } catch (error) {
    if (!(error instanceof ClientError) || error.code !== "TIMED_OUT") throw error;
    const warning = `the jobs are not counted: ${error.message}; check the cluster's health, or use another node`;
    return { waiting: null, active: null, delayed: null, dead: null, warnings: [warning] };
  }
}

/** A viewer who may not read the group's configuration still gets the counts. */
async function readPause(cluster: Cluster, queue: QueueName): Promise<Pick<QueueCounts, "isPaused" | "warnings">> {
  try {
    return (await isQueuePaused(cluster, queue)) ? { isPaused: true } : {};
  } catch (error) {
    if (!(error instanceof ClientError)) throw error;
    return { warnings: [`it is unknown whether the queue is paused: ${error.message}`] };
  }
}

/** `GET topics/<topic>/schedules` */
export async function readSchedules({ cluster, query }: ApiRequest, [topic]: readonly string[]): Promise<ScheduleList> {
  const page = pageIn(query, SCHEDULES_MAX);
  const schedules = await listSchedules(cluster, topic!);
  return { total: schedules.length, schedules: paginate(schedules, page) };
}

/** `GET queues/<topic>/<group>/dead-letters` */
export function readDeadLetters(request: ApiRequest, [topic, group]: readonly string[]): Promise<DeadLetterList> {
  const { cluster, limits, signal } = request;
  return limits.lists.during(async () => {
    const queue = { topic: topic!, group: group! };
    const oldest = await readOldestDeadLetters(cluster, queue, DEAD_LETTERS_MAX, LIST_BYTES_MAX);
    const count = oldest.isComplete ? null : await countDeadLetters(cluster, topic!, group!);
    const missingPartitions = oldest.missingPartitions ?? count?.missingPartitions;
    return {
      total: count?.count ?? oldest.letters.length,
      deadLetters: oldest.letters.map(viewOf),
      ...(missingPartitions && { missingPartitions }),
    };
  }, signal);
}

function viewOf(letter: DeadLetter): DeadLetterView {
  const { id, jobId, name, time, attempts, error, stack } = letter;
  return {
    id,
    jobId: clip(jobId),
    name: clip(name),
    timeMs: time,
    attempts,
    error: clip(error),
    stack: clip(stack),
    ...payloadOf(letter),
  };
}
