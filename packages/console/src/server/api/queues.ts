import {
  ClientError,
  countDeadLetters,
  type DeadLetter,
  findQueues,
  listSchedules,
  queueCounts,
  readOldestDeadLetters,
  within,
} from "@chronik/client";
import type { DeadLetterList, DeadLetterView, QueueCounts, QueueList, ScheduleList } from "../../api.ts";
import { type ApiRequest, pageIn, paginate } from "./api-request.ts";
import { contentOf } from "./records/content.ts";

const QUEUES_MAX = 100;
const SCHEDULES_MAX = 1000;
const DEAD_LETTERS_MAX = 50;
/** A list ends early at this size, after decompression. */
const DEAD_LETTER_BYTES_MAX = 16 * 1024 * 1024;
const HEADERS_MAX = 100;
const TEXT_LENGTH_MAX = 4096;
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
    return await within(COUNTS_TIMEOUT_MS, queueCounts(cluster, topic!, group!));
  } catch (error) {
    if (!(error instanceof ClientError) || error.code !== "TIMED_OUT") throw error;
    const warning = `the jobs are not counted: ${error.message}; check the cluster's health, or use another node`;
    return { waiting: null, active: null, delayed: null, dead: null, warnings: [warning] };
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
    const { letters, isComplete } = await readOldestDeadLetters(
      cluster,
      queue,
      DEAD_LETTERS_MAX,
      DEAD_LETTER_BYTES_MAX,
    );
    const total = isComplete ? letters.length : await countDeadLetters(cluster, topic!, group!);
    return { total, deadLetters: letters.map(viewOf) };
  }, signal);
}

function viewOf({ id, jobId, name, time, attempts, error, stack, key, value, headers }: DeadLetter): DeadLetterView {
  return {
    id,
    jobId: jobId?.slice(0, TEXT_LENGTH_MAX) ?? null,
    name: name?.slice(0, TEXT_LENGTH_MAX) ?? null,
    timeMs: time,
    attempts,
    error: error?.slice(0, TEXT_LENGTH_MAX) ?? null,
    stack: stack?.slice(0, TEXT_LENGTH_MAX) ?? null,
    key: contentOf(key),
    value: contentOf(value),
    headers: headers
      .slice(0, HEADERS_MAX)
      .map((header) => ({ name: header.key.slice(0, TEXT_LENGTH_MAX), value: contentOf(header.value) })),
  };
}
