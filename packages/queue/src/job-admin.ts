/** Lists, finds and changes the jobs of a queue. `Queue` documents the methods, and tracks their calls. */
import {
  ClientError,
  type Cluster,
  cancelRetries,
  checkGroupExists,
  checkLimit,
  type DueTime,
  discardDeadLetters,
  findJob,
  isQueuePaused,
  JOB_STATES,
  type JobEntry,
  listDeadLetters,
  listJobs,
  listSchedules,
  type QueueName,
  queueCounts,
  redrive,
  rescheduleJob,
  setQueuePaused,
  topicExists,
  withDeadline,
} from "@chronik/client";
import { errorCodes } from "@chronik/kafka-protocol";
import { checkDuration, checkJobId, checkNoMoreArguments, checkText, invalid, isRecord } from "./arguments.ts";
import { publicError } from "./connect.ts";
import type {
  DeadLetter,
  DeadLetterOptions,
  DiscardOptions,
  GetJobsOptions,
  GroupOptions,
  JobCounts,
  JobInfo,
  JobPage,
  RedriveOptions,
  RedriveResult,
  RescheduleOptions,
  Schedule,
} from "./inspection-types.ts";
import { checkRunAt, delayOf } from "./job-options.ts";
import { type Parse, toDeadLetter, toJobInfo } from "./listed-jobs.ts";
import { checkOptionNames } from "./option-names.ts";

type Extra = readonly unknown[];

const GET_JOBS = "getJobs({ state, limit, cursor, group })";
const STATES = JOB_STATES.map((state) => `"${state}"`).join(", ");
/** What to do instead, by a state of BullMQ. */
const STATE_ADVICE: ReadonlyMap<unknown, string> = new Map([
  ["failed", '; jobs that have failed for good are "dead"'],
  ["completed", "; completed jobs are not listed"],
  ["paused", '; the jobs of a paused queue are "waiting"'],
]);

export class JobAdmin<Data> {
  readonly #cluster: Cluster;
  readonly #queue: QueueName;
  readonly #parse: Parse<Data>;
  readonly #timeoutMs: number;

  constructor(cluster: Cluster, queue: QueueName, parse: Parse<Data>, timeoutMs: number) {
    this.#cluster = cluster;
    this.#queue = queue;
    this.#parse = parse;
    this.#timeoutMs = timeoutMs;
  }

  async getSchedules(extra: Extra): Promise<Schedule[]> {
    checkNoMoreArguments("getSchedules()", extra);
    const schedules = await this.#run(() => listSchedules(this.#cluster, this.#queue.topic));
    return schedules.map(({ id, cron, timezone, everyMs, nextAtMs }) => {
      return { id, cron, tz: timezone, every: everyMs, next: nextAtMs };
    });
  }

  getJobCounts(options: GroupOptions, extra: Extra): Promise<JobCounts> {
    const { topic, group } = this.#queueOf("getJobCounts({ group })", options, [], extra);
    return this.#run(() => queueCounts(this.#cluster, topic, group));
  }

  getJobs(options: GetJobsOptions, extra: Extra): Promise<JobPage<Data>> {
    if (!isRecord(options)) throw new TypeError(`the call is ${GET_JOBS}, with one of the states ${STATES}`);
    const queue = this.#queueOf(GET_JOBS, options, ["state", "limit", "cursor"], extra);
    const { state, cursor = null } = options;
    if (!JOB_STATES.includes(state))
      throw new TypeError(invalid("state", `one of ${STATES}`, state).message + (STATE_ADVICE.get(state) ?? ""));
    if (cursor !== null) checkText("cursor", cursor);
    const limit = limitOf(options);
    return this.#runIfCreated<JobPage<Data>>({ jobs: [], cursor: null }, async () => {
      const page = await listJobs(this.#cluster, queue, { state, limit, cursor });
      return { jobs: await Promise.all(page.jobs.map((job) => this.#toInfo(job))), cursor: page.cursor };
    });
  }

  getJob(id: string, options: GroupOptions, extra: Extra): Promise<JobInfo<Data> | null> {
    const queue = this.#queueOf("getJob(id, { group })", options, [], extra);
    checkJobId("the id of a job", id);
    // A scan would otherwise continue after the call has timed out.
    const ended = new AbortController();
    return this.#runIfCreated(null, async () => {
      const job = await findJob(this.#cluster, queue, id, { signal: ended.signal });
      return job && this.#toInfo(job);
    }).finally(() => ended.abort());
  }

  promote(id: string, options: GroupOptions, extra: Extra): Promise<boolean> {
    return this.#move(this.#queueOf("promote(id, { group })", options, [], extra), id, { delayMs: 0 });
  }

  reschedule(id: string, options: RescheduleOptions, extra: Extra): Promise<boolean> {
    const call = "reschedule(id, { delay } or { runAt })";
    const queue = this.#queueOf(call, options, ["delay", "runAt"], extra);
    const { delay, runAt } = options;
    if ((delay === undefined) === (runAt === undefined)) throw new TypeError(`the call is ${call}`);
    if (runAt !== undefined) return this.#move(queue, id, { atMs: checkRunAt(runAt) });
    return this.#move(queue, id, { delayMs: checkDuration("delay", delayOf(delay) ?? delay) });
  }

  /** Checks the arguments of `cancel`, and returns the function that cancels the job's retries. */
  retryCanceler(id: string, options: GroupOptions, extra: Extra): () => Promise<boolean> {
    const queue = this.#queueOf("cancel(id, { group })", options, [], extra);
    checkJobId("the id of a job", id);
    return () => this.#run(() => cancelRetries(this.#cluster, queue, id));
  }

  getDeadLetters(options: DeadLetterOptions, extra: Extra): Promise<DeadLetter<Data>[]> {
    const queue = this.#queueOf("getDeadLetters({ limit, group })", options, ["limit"], extra);
    const limit = limitOf(options);
    return this.#run(async () => {
      const letters = await listDeadLetters(this.#cluster, queue.topic, queue.group, { limit });
      if (letters.length === 0) await checkGroupExists(this.#cluster, queue);
      return Promise.all(letters.map((letter) => toDeadLetter(letter, this.#parse)));
    });
  }

  redrive(options: RedriveOptions, extra: Extra): Promise<RedriveResult> {
    const { topic, group } = this.#queueOf("redrive({ id, limit, group })", options, ["id", "limit"], extra);
    // An id that is missing by mistake must not send back every dead letter.
    const id = "id" in options ? checkText("id", options.id) : undefined;
    return redrive(this.#cluster, topic, group, { id, limit: limitOf(options) });
  }

  discardDeadLetters(options: DiscardOptions, extra: Extra): Promise<{ readonly discarded: number }> {
    const call = "discardDeadLetters({ id } or { all: true })";
    const queue = this.#queueOf(call, options, ["id", "all"], extra);
    // An id that is missing by mistake must not discard every dead letter.
    if ("id" in options ? options.all !== undefined : options.all !== true) throw new TypeError(`the call is ${call}`);
    return discardDeadLetters(this.#cluster, queue, options.all ? { all: true } : { id: checkJobId("id", options.id) });
  }

  /** Checks the arguments of `pause` or `resume`, and returns the function that applies it. */
  pauser(isPaused: boolean, options: GroupOptions, extra: Extra): () => Promise<void> {
    const queue = this.#queueOf(`${isPaused ? "pause" : "resume"}({ group })`, options, [], extra);
    return () => this.#run(() => setQueuePaused(this.#cluster, queue, isPaused));
  }

  isPaused(options: GroupOptions, extra: Extra): Promise<boolean> {
    const queue = this.#queueOf("isPaused({ group })", options, [], extra);
    return this.#run(() => isQueuePaused(this.#cluster, queue));
  }

  #move(queue: QueueName, id: string, due: DueTime): Promise<boolean> {
    checkJobId("the id of a job", id);
    return this.#runIfCreated(false, () => rescheduleJob(this.#cluster, queue, id, due));
  }

  #toInfo(job: JobEntry): Promise<JobInfo<Data>> {
    return toJobInfo(job, this.#parse);
  }

  /** Checks the arguments of a call, and returns the queue with the call's group. */
  #queueOf(call: string, options: GroupOptions, others: readonly string[], extra: Extra): QueueName {
    checkNoMoreArguments(call, extra);
    checkOptionNames(call, options, [...others, "group"]);
    return options.group === undefined ? this.#queue : { ...this.#queue, group: checkText("group", options.group) };
  }

  /** Resolves with `empty` if the queue's topic does not exist, as before its first use. */
  #runIfCreated<Result>(empty: Result, request: () => Promise<Result>): Promise<Result> {
    return this.#run(() =>
      request().catch(async (error: unknown) => {
        const isUnknown = error instanceof ClientError && error.kafkaCode === errorCodes.UNKNOWN_TOPIC_OR_PARTITION;
        if (isUnknown && !(await topicExists(this.#cluster, this.#queue.topic))) return empty;
        throw error;
      }),
    );
  }

  #run<Result>(request: () => Promise<Result>): Promise<Result> {
    // `request` retries internally, so a timeout would otherwise not say that the cluster is unreachable.
    return withDeadline(this.#timeoutMs, () => this.#cluster.brokers().then(request));
  }
}

/** Reports an invalid limit as a `TypeError`, and before the queue connects. */
function limitOf({ limit }: DeadLetterOptions): number | undefined {
  try {
    if (limit !== undefined) checkLimit(limit);
    return limit;
  } catch (error) {
    throw new TypeError(publicError(error).message);
  }
}
