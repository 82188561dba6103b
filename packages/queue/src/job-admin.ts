/** Lists, finds and changes the jobs of a queue. `Queue` documents the methods, and tracks their calls. */
import {
  ClientError,
  type Cluster,
  cancelRetries,
  checkGroupExists,
  checkLimit,
  type DueTime,
  discardDeadLetters,
  drainQueue,
  findJob,
  isQueuePaused,
  JOB_STATES,
  type JobEntry,
  listJobs,
  listSchedules,
  type QueueName,
  queueCounts,
  readOldestDeadLetters,
  readStoredJobs,
  redrive,
  removeJob,
  rescheduleJob,
  setQueuePaused,
  topicExists,
  withDeadline,
} from "@chronik/client";
import { errorCodes } from "@chronik/kafka-protocol";
import { checkDuration, checkJobId, checkNoMoreArguments, checkText, invalid, isRecord } from "./arguments.ts";
import { publicError } from "./connect.ts";
import { GroupChoice } from "./group-choice.ts";
import type {
  DeadLetter,
  DeadLetterOptions,
  DiscardOptions,
  DiscardResult,
  DrainOptions,
  DrainResult,
  GetJobsOptions,
  GroupOptions,
  JobCounts,
  JobInfo,
  JobPage,
  MissingPartition,
  RedriveOptions,
  RedriveResult,
  RescheduleOptions,
  Schedule,
} from "./inspection-types.ts";
import { checkRunAt, delayOf } from "./job-options.ts";
import { type Parse, toDeadLetter, toJobInfo } from "./listed-jobs.ts";
import { checkOptionNames } from "./option-names.ts";

type Extra = readonly unknown[];
/** The group that a call or its queue names, or null. */
type NamedGroup = string | null;

const DEAD_LETTERS_DEFAULT = 100;
const GET_JOBS = "getJobs({ state, limit, cursor, group })";
const STATES = JOB_STATES.map((state) => `"${state}"`).join(", ");
/** What to do instead, by a state of BullMQ. */
const STATE_ADVICE: ReadonlyMap<unknown, string> = new Map([
  ["failed", '; jobs that have failed for good are "dead"'],
  ["completed", "; completed jobs are not listed; for one job with keepOutcome, call getOutcome(id)"],
  ["paused", '; the jobs of a paused queue are "waiting"'],
]);

export class JobAdmin<Data> {
  readonly #cluster: Cluster;
  readonly #topic: string;
  readonly #group: NamedGroup;
  readonly #choice: GroupChoice;
  readonly #parse: Parse<Data>;
  readonly #timeoutMs: number;
  readonly #knownGroups = new Set<string>();

  constructor(cluster: Cluster, topic: string, group: NamedGroup, parse: Parse<Data>, timeoutMs: number) {
    this.#cluster = cluster;
    this.#topic = topic;
    this.#group = group;
    this.#choice = new GroupChoice(cluster, topic);
    this.#parse = parse;
    this.#timeoutMs = timeoutMs;
  }

  async getSchedules(extra: Extra): Promise<Schedule[]> {
    checkNoMoreArguments("getSchedules()", extra);
    const schedules = await this.run(() => listSchedules(this.#cluster, this.#topic));
    return schedules.map(({ id, cron, timezone, everyMs, nextAtMs }) => {
      return { id, cron, tz: timezone, every: everyMs, next: nextAtMs };
    });
  }

  getJobCounts(options: GroupOptions, extra: Extra): Promise<JobCounts> {
    const named = this.groupOf("getJobCounts({ group })", options, [], extra);
    return this.run(async () => {
      const { topic, group } = await this.queue(named);
      return queueCounts(this.#cluster, topic, group);
    });
  }

  getJobs(options: GetJobsOptions, extra: Extra): Promise<JobPage<Data>> {
    if (!isRecord(options)) throw new TypeError(`the call is ${GET_JOBS}, with one of the states ${STATES}`);
    const named = this.groupOf(GET_JOBS, options, ["state", "limit", "cursor"], extra);
    const { state, cursor = null } = options;
    if (!JOB_STATES.includes(state))
      throw new TypeError(invalid("state", `one of ${STATES}`, state).message + (STATE_ADVICE.get(state) ?? ""));
    if (cursor !== null) checkText("cursor", cursor);
    const limit = limitOf(options);
    return this.#runIfCreated<JobPage<Data>>({ jobs: [], cursor: null }, async () => {
      const page = await listJobs(this.#cluster, await this.queue(named), { state, limit, cursor });
      return { ...page, jobs: await Promise.all(page.jobs.map((job) => this.#toInfo(job))) };
    });
  }

  getJob(id: string, options: GroupOptions, extra: Extra): Promise<JobInfo<Data> | null> {
    const named = this.groupOf("getJob(id, { group })", options, [], extra);
    checkJobId("the id of a job", id);
    // A scan would otherwise continue after the call has timed out.
    const ended = new AbortController();
    return this.#runIfCreated(null, async () => {
      const job = await findJob(this.#cluster, await this.queue(named), id, {
        signal: ended.signal,
        skipsRemoved: true,
      });
      return job && this.#toInfo(job);
    }).finally(() => ended.abort());
  }

  hasDeadLetter(named: NamedGroup, id: string): Promise<boolean> {
    return this.#runIfCreated(false, async () => {
      return (
        (await findJob(this.#cluster, await this.queue(named), id, { states: ["dead"], skipsRemoved: true })) !== null
      );
    });
  }

  promote(id: string, options: GroupOptions, extra: Extra): Promise<boolean> {
    return this.#move(this.groupOf("promote(id, { group })", options, [], extra), id, { delayMs: 0 });
  }

  reschedule(id: string, options: RescheduleOptions, extra: Extra): Promise<boolean> {
    const call = "reschedule(id, { delay } or { runAt })";
    const named = this.groupOf(call, options, ["delay", "runAt"], extra);
    const { delay, runAt } = options;
    if ((delay === undefined) === (runAt === undefined)) throw new TypeError(`the call is ${call}`);
    if (runAt !== undefined) return this.#move(named, id, { atMs: checkRunAt(runAt) });
    return this.#move(named, id, { delayMs: checkDuration("delay", delayOf(delay) ?? delay) });
  }

  /** Checks the arguments of `cancel`, and returns the function that cancels the job's retries. */
  retryCanceler(id: string, options: GroupOptions, extra: Extra): () => Promise<boolean> {
    const named = this.groupOf("cancel(id, { group })", options, [], extra);
    checkJobId("the id of a job", id);
    return () => this.run(() => this.#cancelRetries(named, id));
  }

  /** Checks the arguments of `remove`, and returns the function that applies it. */
  remover(id: string, options: GroupOptions, extra: Extra): () => Promise<boolean> {
    const named = this.groupOf("remove(id, { group })", options, [], extra);
    checkJobId("the id of a job", id);
    return async () => {
      const queue = await this.run(() => this.knownQueue(named));
      // It retries on its own, and remembers what its earlier attempts may have removed.
      return this.#unlessMissing(false, removeJob(this.#cluster, queue, id, { timeoutMs: this.#timeoutMs }));
    };
  }

  /** Checks the arguments of `drain`, and returns the function that applies it. */
  drainer(argument: DrainOptions | boolean, extra: Extra): () => Promise<DrainResult> {
    const options = typeof argument === "boolean" ? { delayed: argument } : argument;
    const named = this.groupOf("drain({ delayed, group })", options, ["delayed"], extra);
    const { delayed: includesDelayed = false } = options;
    if (typeof includesDelayed !== "boolean") throw invalid("delayed", "true or false", includesDelayed);
    return async () => {
      const queue = await this.run(() => this.knownQueue(named));
      return this.#unlessMissing({ removed: 0 }, drainQueue(this.#cluster, queue, { includesDelayed }));
    };
  }

  getDeadLetters(options: DeadLetterOptions, extra: Extra): Promise<DeadLetter<Data>[]> {
    const named = this.groupOf("getDeadLetters({ limit, group })", options, ["limit", "onMissingPartitions"], extra);
    const { onMissingPartitions = rejectPartialList } = options;
    if (typeof onMissingPartitions !== "function")
      throw invalid("onMissingPartitions", "a function", onMissingPartitions);
    const limit = limitOf(options) ?? DEAD_LETTERS_DEFAULT;
    return this.run(async () => {
      const queue = await this.queue(named);
      const { letters, missingPartitions } = await readOldestDeadLetters(this.#cluster, queue, limit);
      if (missingPartitions !== undefined) onMissingPartitions(missingPartitions);
      else if (letters.length === 0) await checkGroupExists(this.#cluster, queue);
      return Promise.all(letters.map((letter) => toDeadLetter(letter, this.#parse)));
    });
  }

  async redrive(options: RedriveOptions, extra: Extra): Promise<RedriveResult> {
    const named = this.groupOf("redrive({ id, limit, group })", options, ["id", "limit"], extra);
    // An id that is missing by mistake must not send back every dead letter.
    const id = "id" in options ? checkText("id", options.id) : undefined;
    const limit = limitOf(options);
    const { topic, group } = await this.run(() => this.queue(named));
    return redrive(this.#cluster, topic, group, { id, limit });
  }

  async discardDeadLetters(options: DiscardOptions, extra: Extra): Promise<DiscardResult> {
    const call = "discardDeadLetters({ id } or { all: true })";
    const named = this.groupOf(call, options, ["id", "all"], extra);
    // An id that is missing by mistake must not discard every dead letter.
    if ("id" in options ? options.all !== undefined : options.all !== true) throw new TypeError(`the call is ${call}`);
    const selection = options.all ? ({ all: true } as const) : { id: checkJobId("id", options.id) };
    return discardDeadLetters(this.#cluster, await this.run(() => this.queue(named)), selection);
  }

  /** Checks the arguments of `pause` or `resume`, and returns the function that applies it. */
  pauser(isPaused: boolean, options: GroupOptions, extra: Extra): () => Promise<void> {
    const named = this.groupOf(`${isPaused ? "pause" : "resume"}({ group })`, options, [], extra);
    return () => this.run(async () => setQueuePaused(this.#cluster, await this.queue(named), isPaused));
  }

  isPaused(options: GroupOptions, extra: Extra): Promise<boolean> {
    const named = this.groupOf("isPaused({ group })", options, [], extra);
    return this.run(async () => isQueuePaused(this.#cluster, await this.queue(named)));
  }

  /** With a mistyped group, a call would miss the waiting jobs, and a removal would still remove the delayed ones. */
  async knownQueue(named: NamedGroup, code: "REFUSED" | "NOT_NOW" = "REFUSED"): Promise<QueueName> {
    const queue = await this.queue(named);
    if (named === null || this.#knownGroups.has(named) || !(await topicExists(this.#cluster, this.#topic)))
      return queue;
    await checkGroupExists(this.#cluster, queue).catch((error: unknown) => {
      const isUnknown = error instanceof ClientError && error.code === "REFUSED" && error.kafkaCode === null;
      throw isUnknown ? new ClientError(code, error.message) : error;
    });
    this.#knownGroups.add(named);
    return queue;
  }

  #move(named: NamedGroup, id: string, due: DueTime): Promise<boolean> {
    checkJobId("the id of a job", id);
    return this.#runIfCreated(false, async () => rescheduleJob(this.#cluster, await this.queue(named), id, due));
  }

  #toInfo(job: JobEntry): Promise<JobInfo<Data>> {
    return toJobInfo(job, this.#parse);
  }

  /** Checks the arguments of a call, and returns its group. */
  groupOf(call: string, options: GroupOptions, others: readonly string[], extra: Extra): NamedGroup {
    checkNoMoreArguments(call, extra);
    checkOptionNames(call, options, [...others, "group"]);
    return options.group === undefined ? this.#group : checkText("group", options.group);
  }

  async queue(named: NamedGroup): Promise<QueueName> {
    return { topic: this.#topic, group: named ?? (await this.#choice.choose()) };
  }

  /** The group matters only if the job has a retry, so that a producer need not name one to cancel or replace jobs. */
  async #cancelRetries(named: NamedGroup, id: string): Promise<boolean> {
    const groups = named === null ? await this.#choice.candidates() : [named];
    const retriesIn = (group: string) =>
      Array.fromAsync(readStoredJobs(this.#cluster, { topic: this.#topic, group }, id, false));
    if (groups.length > 1 && (await Promise.all(groups.map(retriesIn))).flat().length === 0) return false;
    return cancelRetries(this.#cluster, await this.queue(named), id);
  }

  #runIfCreated<Result>(empty: Result, request: () => Promise<Result>): Promise<Result> {
    return this.run(() => this.#unlessMissing(empty, request()));
  }

  /** Resolves with `empty` if the queue's topic does not exist, as before its first use. */
  #unlessMissing<Result>(empty: Result, request: Promise<Result>): Promise<Result> {
    return request.catch(async (error: unknown) => {
      const isUnknown = error instanceof ClientError && error.kafkaCode === errorCodes.UNKNOWN_TOPIC_OR_PARTITION;
      if (isUnknown && !(await topicExists(this.#cluster, this.#topic))) return empty;
      throw error;
    });
  }

  run<Result>(request: () => Promise<Result>): Promise<Result> {
    // `request` retries internally, so a timeout would otherwise not say that the cluster is unreachable.
    return withDeadline(this.#timeoutMs, () => this.#cluster.brokers().then(request));
  }
}

/** An array cannot show that it is incomplete. The error is retried, in case an election is in progress. */
function rejectPartialList(partitions: readonly MissingPartition[]): never {
  const reasons = partitions.map(({ reason }) => reason).join("; ");
  const advice = "to list the others, pass onMissingPartitions";
  throw new ClientError("NOT_NOW", `some dead letters may be in an unavailable partition (${reasons}); ${advice}`);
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
