import { type Cluster, type RecordPosition, withDeadline } from "@chronik/client";
import {
  checkDuration,
  checkForce,
  checkInteger,
  checkNoMoreArguments,
  checkTopicCharacters,
  fitsIdHeader,
  INT32_MAX,
  invalid,
  isRecord,
} from "./arguments.ts";
import { checkName, connect, publicError, withBrokersAdvice } from "./connect.ts";
import { QueueError } from "./errors.ts";
import { FirstWrite, findTopicId, type PreparedQueue } from "./first-write.ts";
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
  RedriveOptions,
  RedriveResult,
  RescheduleOptions,
  Schedule,
} from "./inspection-types.ts";
import { JobAdmin } from "./job-admin.ts";
import { cancelRecord, freeingRecord, type JobRecord, jobRecord, scheduleRecord, withDefaults } from "./job-record.ts";
import { JobWriter } from "./job-writer.ts";
import { checkOptionNames, DEFAULT_JOB_OPTIONS, JOB_OPTIONS, SCHEDULE_OPTIONS } from "./option-names.ts";
import { keepsOutcome, OutcomeClaims } from "./outcomes/outcome-claims.ts";
import { Outcomes } from "./outcomes/outcomes.ts";
import type { JobOutcome, JobStatus, WaitOptions } from "./outcomes/types.ts";
import {
  checkSetupOptions,
  type Exclusive,
  exclusiveFor,
  prepareQueue,
  type Readiness,
  riskReporterFor,
  setUp,
} from "./provisioning/index.ts";
import { Replacements } from "./replacements.ts";
import type {
  AddedJob,
  Compression,
  DefaultJobOptions,
  JobOptions,
  QueueOptions,
  ScheduleOptions,
  ScheduleRule,
  SetupOptions,
} from "./types.ts";
import { parseJson } from "./worker.ts";
import { WriteGate } from "./write-gate.ts";

const COMPRESSIONS: readonly Compression[] = ["none", "gzip", "snappy", "lz4", "zstd"];
const BULK_OPTIONS = ["data", ...JOB_OPTIONS];
const BUFFER_BYTES = 128 * 1024 * 1024;
const CALL_TIMEOUT_MS = 60_000;
/** Timers overflow at 2^31 ms. */
const CALL_TIMEOUT_MS_MAX = Math.floor(INT32_MAX / 2);
const DEDUPLICATION_MS = 5 * 60_000;
const DATA_FIRST = "instead of add(name, data, options), call add(data, { name, ...options })";

/**
 * Adds, inspects and changes the jobs of a topic. A queue connects when it is first used, and its first write creates
 * the topics that are missing. It keeps the process alive until it is closed.
 *
 * A call that fails in the cluster is retried until `callTimeout`, and then rejects with a {@link QueueError}. These
 * retries create no duplicates, unless the queue is deleted during the call: the job can then be in both the deleted
 * queue and the one that replaces it. An invalid argument is a `TypeError`.
 *
 * `Data` is the type of the jobs' data, and `Result` is the type of the results that workers store for them.
 *
 * @example
 * ```ts
 * const queue = new Queue<{ to: string }>("emails", { brokers: ["localhost:9092"] });
 * await queue.add({ to: "ada@example.com" });
 * await queue.close();
 * ```
 */
export class Queue<Data = unknown, Result = unknown> {
  /** The name of the queue, and of its topic. */
  readonly topic: string;
  readonly #group: string;
  /** The worker's `fromBeginning: false`, which must also apply if the queue declares the group first. */
  readonly #skipsExisting: boolean;
  readonly #cluster: Cluster;
  readonly #writer: JobWriter;
  readonly #gate = new WriteGate();
  readonly #replacements: Replacements;
  readonly #firstWrite: FirstWrite;
  readonly #exclusive: Exclusive;
  readonly #warnOfRisks: (readiness: Readiness) => void;
  readonly #hasGroup: boolean;
  readonly #serialize: (data: Data) => string | Uint8Array;
  readonly #admin: JobAdmin<Data>;
  readonly #outcomes: Outcomes<Result>;
  readonly #claims: OutcomeClaims;
  readonly #defaults: DefaultJobOptions | undefined;
  readonly #deduplicationMs: number;
  readonly #timeoutMs: number;
  readonly #disconnected = new AbortController();
  readonly #pending = new Set<Promise<unknown>>();
  readonly #brokers: string;
  #hasCompletedCall = false;
  #isClosing = false;

  /**
   * @param topic The queue's name. It may contain only ASCII letters, digits, `.`, `_` and `-`.
   * @throws TypeError if the name or an option is invalid.
   */
  constructor(topic: string, options: QueueOptions<Data>, ...extra: never[]) {
    checkNoMoreArguments("new Queue(topic, { brokers })", extra);
    this.topic = checkTopicCharacters(checkName("topic", topic));
    this.#cluster = connect(options, this.#disconnected.signal);
    this.#brokers = String(options.brokers);
    if (Reflect.get(options, "timeout") !== undefined) {
      throw new TypeError('a queue has no option "timeout"; use callTimeout, or pass timeout to the worker');
    }
    const { group = topic, compression = "none", serialize = JSON.stringify, parse = parseJson } = options;
    const { bufferBytes = BUFFER_BYTES, callTimeout = CALL_TIMEOUT_MS } = options;
    const { defaultJobOptions, deduplicationWindow = DEDUPLICATION_MS } = options;
    if (!COMPRESSIONS.includes(compression)) throw invalid("compression", COMPRESSIONS.join(" or "), compression);
    if (typeof serialize !== "function") throw invalid("serialize", "a function", serialize);
    if (typeof parse !== "function") throw invalid("parse", "a function", parse);
    this.#group = checkName("group", group);
    this.#serialize = serialize;
    this.#defaults = defaultJobOptions === undefined ? undefined : checkDefaults(defaultJobOptions);
    this.#deduplicationMs = checkDuration("deduplicationWindow", deduplicationWindow);
    this.#timeoutMs = checkInteger("callTimeout", callTimeout, 1, CALL_TIMEOUT_MS_MAX);
    checkInteger("bufferBytes", bufferBytes, 1, Number.MAX_SAFE_INTEGER);
    const limits = { bufferBytes, acceptsBursts: options.bufferBytes === undefined, deadlineMs: this.#timeoutMs };
    this.#hasGroup = options.group !== undefined;
    this.#admin = new JobAdmin(this.#cluster, topic, this.#hasGroup ? group : null, parse, this.#timeoutMs);
    this.#outcomes = new Outcomes(this.#cluster, topic, this.#admin, this.#timeoutMs);
    this.#claims = new OutcomeClaims(this.#cluster, topic, this.#timeoutMs);
    this.#skipsExisting = Reflect.get(options, "fromBeginning") === false;
    this.#exclusive = exclusiveFor(options, topic);
    this.#warnOfRisks = riskReporterFor(options, topic);
    this.#firstWrite = new FirstWrite(() => this.#prepare(), this.#timeoutMs);
    this.#writer = new JobWriter(this.#cluster, topic, { compression, firstWrite: this.#firstWrite, ...limits });
    this.#replacements = new Replacements(
      (records) => this.#send(records),
      (id) => this.#admin.retryCanceler(id, {}, [])(),
    );
  }

  /**
   * Creates the queue, or changes its settings. You need it only to change the defaults, or to prepare a queue for
   * clients with few permissions. It is safe to call at every start.
   *
   * If the group also serves another queue, the call rejects a change of `deadLetterTopic`, and warns of a change to
   * another setting of the group.
   *
   * It succeeds even if it cannot enable scheduling, because the cluster does not support it, the client lacks the
   * permission, or the topic already has a schedule topic with another name. The calls that need scheduling then fail
   * with the reason.
   *
   * @example
   * ```ts
   * await queue.setup({ partitions: 6, attempts: 3, backoff: { type: "exponential", delay: 1000, maxDelay: 30_000 } });
   * ```
   */
  setup(options: SetupOptions = {}, ...extra: never[]): Promise<void> {
    return this.#track(async () => {
      checkNoMoreArguments("setup(options)", extra);
      const checked = checkSetupOptions(options, this.topic, this.#group);
      const apply = () => this.#exclusive(() => setUp(this.#cluster, this.topic, checked));
      const readiness = await withDeadline(this.#timeoutMs, apply);
      this.#warnOfRisks(readiness);
      const topicId = await withDeadline(this.#timeoutMs, () => findTopicId(this.#cluster, this.topic));
      // Otherwise the first write still has to declare the queue's own group.
      if (!this.#hasGroup || checked.group === this.#group) this.#firstWrite.adopt({ ...readiness, topicId });
    });
  }

  /**
   * Adds a job, and resolves when all in-sync replicas have it.
   *
   * `add("text", { name })` is rejected, because it looks like BullMQ's `add(name, data)`. To name a job whose data is
   * a string, use {@link addBulk}.
   *
   * @param data Any JSON value, unless the queue has the option `serialize`. For a job without data, pass null.
   * @throws QueueError if the call fails. If the error is `retriable`, the job may have been added, unless its `code`
   * is `QUEUE_FULL`.
   * @example
   * ```ts
   * const { id } = await queue.add({ to: "ada@example.com" }, { name: "welcome", delay: 5000 });
   * ```
   */
  add(data: Data, options: JobOptions = {}, ...extra: never[]): Promise<AddedJob> {
    return this.#track(() => {
      checkAddArguments(data, options, extra);
      return this.#addOne(this.#toRecord(data, options));
    });
  }

  /**
   * Adds several jobs, each with the options of {@link add}. It writes a long list in parts, and `callTimeout` applies
   * to each part.
   *
   * The call is not atomic: after a failure, some of the jobs may have been added. If you need to know which, call
   * `add` for each job and use `Promise.allSettled`. Those calls are sent in batches too.
   *
   * @example
   * ```ts
   * await queue.addBulk([{ data: { to: "ada@example.com" } }, { data: { to: "grace@example.com" }, delay: 5000 }]);
   * ```
   */
  addBulk(jobs: readonly ({ readonly data: Data } & JobOptions)[], ...extra: never[]): Promise<AddedJob[]> {
    return this.#track(() => {
      // As a callback of `map`, it also receives an index and an array.
      checkNoMoreArguments("addBulk([{ data, ...options }])", extra.filter(isRecord));
      if (!Array.isArray(jobs)) throw invalid("the argument of addBulk", "an array of { data, ...options }", jobs);
      const records = Array.from(jobs, (job) => {
        if (!isRecord(job as unknown)) throw invalid("each job of addBulk", "{ data, ...options }", job);
        checkOptionNames("a job of addBulk", job, BULK_OPTIONS);
        return this.#toRecord(job.data, job);
      });
      return this.#addAll(records);
    });
  }

  /**
   * Removes a job that is delayed or waits for a retry. If both a delayed job and retries have the id, it removes the
   * delayed job and leaves the retries. For a job that may be due, use {@link remove}, and for a repeating job, use
   * {@link removeSchedule}.
   *
   * @returns False if there is no such job, for example because it is already due.
   * @example
   * ```ts
   * const wasCanceled = await queue.cancel("reminder-42");
   * ```
   */
  cancel(id: string, options: GroupOptions = {}, ...extra: never[]): Promise<boolean> {
    return this.#track(async () => {
      const cancelRetries = this.#admin.retryCanceler(id, options, extra);
      // A longer id belongs to an occurrence of a schedule, which is delayed only as a retry.
      const wasDelayed = fitsIdHeader(id) && (await this.#takesEffect(cancelRecord("jobId", id)));
      return wasDelayed || cancelRetries();
    });
  }

  /**
   * Removes a job that is waiting, delayed or waits for a retry, and frees its `jobId` or deduplication id. It also
   * frees the `jobId` of a finished job. For a dead letter, use {@link discardDeadLetters}.
   *
   * A waiting job or a retry is removed only for one group, and its record stays in the topic. A delayed job is removed
   * for all groups. Until the first worker of a queue has started, removing a waiting job needs {@link setup} or the
   * queue's option `group`, because the group is not known otherwise.
   *
   * The call reads all waiting and active jobs, in one pass for concurrent calls. For an id such as `0:17`, later calls
   * read only new jobs, until that job is delivered or its partition changes its leader. After a change of leader or a
   * worker's lost connection, it waits until the earlier locks have expired. That takes up to four thirds of
   * `lockDuration`, so keep `callTimeout` above that.
   *
   * @returns True if no worker of the group will start an attempt of the job, and false if the job is active, finished
   * or unknown.
   * @throws QueueError if the call fails, or if the id is a position that names several jobs. If the error is
   * `retriable`, the job may have been removed.
   * @example
   * ```ts
   * const wasRemoved = await queue.remove("reminder-42");
   * ```
   */
  remove(id: string, options: GroupOptions = {}, ...extra: never[]): Promise<boolean> {
    return this.#track(() => this.#onceDeclared(this.#admin.remover(id, options, extra)));
  }

  /**
   * Removes the group's waiting jobs, as {@link remove} does. Active jobs, schedules and dead letters stay. The call is
   * not limited by `callTimeout`. If it rejects, some jobs may have been removed.
   *
   * @param options `true` is short for `{ delayed: true }`.
   * @example
   * ```ts
   * const { removed } = await queue.drain({ delayed: true });
   * ```
   */
  drain(options: DrainOptions | boolean = {}, ...extra: never[]): Promise<DrainResult> {
    return this.#track(() => this.#onceDeclared(this.#admin.drainer(options, extra)));
  }

  /**
   * Makes a job due now if it is delayed or waits for a retry. A retry belongs to one group, while a change to any
   * other delayed job affects all groups. If several delayed jobs and retries have the id, all of them are changed.
   *
   * @returns False if no delayed job has this id.
   * @example
   * ```ts
   * await queue.promote("reminder-42");
   * ```
   */
  promote(id: string, options: GroupOptions = {}, ...extra: never[]): Promise<boolean> {
    return this.#track(() => this.#admin.promote(id, options, extra));
  }

  /**
   * Changes when a delayed job is due. It applies to the same jobs as {@link promote}.
   *
   * @returns False if no delayed job has this id.
   * @example
   * ```ts
   * await queue.reschedule("reminder-42", { runAt: new Date("2030-01-31T12:00:00Z") });
   * ```
   */
  reschedule(id: string, options: RescheduleOptions, ...extra: never[]): Promise<boolean> {
    return this.#track(() => this.#admin.reschedule(id, options, extra));
  }

  /**
   * Frees a deduplication id, so that the next job with it is added. The job that held the id still runs.
   *
   * @returns False if no job held the id.
   * @example
   * ```ts
   * await queue.removeDeduplicationKey("welcome-ada");
   * ```
   */
  removeDeduplicationKey(id: string | number, ...extra: never[]): Promise<boolean> {
    return this.#track(async () => {
      checkNoMoreArguments("removeDeduplicationKey(id)", extra);
      return this.#takesEffect(freeingRecord(id));
    });
  }

  /**
   * Creates or replaces a repeating job, which the cluster adds once per occurrence. If the rule is unchanged, so is
   * the next due time, which makes the call safe at every start. A changed rule applies from the first occurrence that
   * is not delivered yet, and skips a `runAt` that is in the past.
   *
   * Data such as `{ name }` or `{ name, data, opts }` is rejected, because it looks like a job template of BullMQ. If
   * it really is your data, also pass the option `name`.
   *
   * @param options `delay` or `runAt` sets the start of the schedule, and `delay: 0` starts an interval now. A `delay`
   * in `defaultJobOptions` does not apply. The other options apply to each occurrence.
   * @throws QueueError with the code `INVALID_RECORD` if the cron expression is invalid.
   * @example
   * ```ts
   * await queue.upsertSchedule("digest", { cron: "0 9 * * 1-5", tz: "Europe/Paris" }, { to: "team@example.com" });
   * await queue.upsertSchedule("poll", { every: 30_000 }, { to: "monitor@example.com" }, { delay: 0 });
   * ```
   */
  upsertSchedule(
    id: string,
    rule: ScheduleRule,
    data: Data,
    options: ScheduleOptions = {},
    ...extra: never[]
  ): Promise<void> {
    return this.#track(async () => {
      const call = "upsertSchedule(id, rule, data, options)";
      checkNoMoreArguments(call, extra);
      checkOptionNames(call, options, SCHEDULE_OPTIONS);
      if (options.name === undefined) checkNotTemplate(data);
      // The delay of a schedule is that of its start, which is not what a default for jobs means.
      const merged = { ...withDefaults(options, this.#defaults), delay: options.delay };
      await this.#send([scheduleRecord(id, rule, this.#serialize(data), merged)]);
    });
  }

  /**
   * Stops a repeating job.
   *
   * @returns False if no schedule has this id.
   * @example
   * ```ts
   * await queue.removeSchedule("poll");
   * ```
   */
  removeSchedule(id: string, ...extra: never[]): Promise<boolean> {
    return this.#track(async () => {
      checkNoMoreArguments("removeSchedule(id)", extra);
      return this.#takesEffect(cancelRecord("scheduleId", id));
    });
  }

  /**
   * Returns the repeating jobs, sorted by id.
   *
   * @throws QueueError if the queue does not exist yet.
   * @example
   * ```ts
   * for (const { id, next } of await queue.getSchedules()) console.log(id, new Date(next));
   * ```
   */
  getSchedules(...extra: never[]): Promise<Schedule[]> {
    return this.#track(() => this.#admin.getSchedules(extra));
  }

  /**
   * Counts the jobs in each state. The counts are approximate: for example, a job that changes its state meanwhile can
   * be counted twice or not at all.
   *
   * @throws QueueError if the queue does not exist yet.
   * @example
   * ```ts
   * const { waiting, active, delayed, dead } = await queue.getJobCounts();
   * ```
   */
  getJobCounts(options: GroupOptions = {}, ...extra: never[]): Promise<JobCounts> {
    return this.#track(() => this.#admin.getJobCounts(options, extra));
  }

  /**
   * Returns a page of the jobs in one state. Delayed jobs are sorted by due time, and the others by partition and
   * offset. A job that waits for a retry is listed under its own id, and only for the group that runs it again. If the
   * queue does not exist yet, the page is empty.
   *
   * The list skips unavailable partitions, so **check every page for `missingPartitions` if you need all jobs**.
   *
   * @example
   * ```ts
   * let cursor: string | null = null;
   * do {
   *   const page: JobPage = await queue.getJobs({ state: "waiting", cursor });
   *   for (const job of page.jobs) console.log(job.id, job.data);
   *   cursor = page.cursor;
   * } while (cursor !== null);
   * ```
   */
  getJobs(options: GetJobsOptions, ...extra: never[]): Promise<JobPage<Data>> {
    return this.#track(() => this.#admin.getJobs(options, extra));
  }

  /**
   * Finds a waiting, active, delayed or dead job. If a job has several dead letters, it returns the newest. A dead job
   * that has a `jobId` and `removeOnFail: true` is found only by the id of its dead letter.
   *
   * The search is fast for a delayed job and for a dead letter's id such as `dead-0-12`. Otherwise it reads the waiting
   * and active jobs, and then all dead letters. For an id such as `0:17`, later calls read only new jobs, until that
   * job is retried.
   *
   * @returns Null if there is no such job. That includes a completed job, for which you can call {@link getOutcome}.
   * @throws QueueError if the id is a position that names several jobs, or if the job was not found and may be in an
   * unavailable partition.
   * @example
   * ```ts
   * const job = await queue.getJob("reminder-42");
   * console.log(job?.state);
   * ```
   */
  getJob(id: string, options: GroupOptions = {}, ...extra: never[]): Promise<JobInfo<Data> | null> {
    return this.#track(() => this.#admin.getJob(id, options, extra));
  }

  /**
   * Returns the state of any job. It can be `completed` only if the job was added with `keepOutcome`; otherwise a
   * completed job is `unknown`. An id with a dead letter is `failed`, even if a later job with that id has completed
   * without an outcome.
   *
   * For an id that is neither unfinished nor has an outcome, the call reads all dead letters.
   *
   * @example
   * ```ts
   * if ((await queue.getJobState("welcome-42")) === "failed") await queue.redrive({ id: "welcome-42" });
   * ```
   */
  getJobState(id: string, options: GroupOptions = {}, ...extra: never[]): Promise<JobStatus> {
    return this.#track(() => this.#outcomes.getJobState(id, options, extra));
  }

  /**
   * Returns how a job with `keepOutcome` has ended. If several jobs have had the id, it returns the outcome of the last
   * one.
   *
   * @returns Null if the job is unfinished or has no outcome.
   * @example
   * ```ts
   * const outcome = await queue.getOutcome("welcome-42");
   * if (outcome?.state === "completed") console.log(outcome.result);
   * ```
   */
  getOutcome(id: string, options: GroupOptions = {}, ...extra: never[]): Promise<JobOutcome<Result> | null> {
    return this.#track(() => this.#outcomes.getOutcome(id, options, extra));
  }

  /**
   * Resolves with the result of a job with `keepOutcome`, also if the job has finished earlier. It continues to wait
   * through delays and retries, and while no worker is running. When it settles with an outcome, a `jobId` that ends
   * with its job is already free, and the dead letter of a failed job can be sent back.
   *
   * If the job ends without an outcome, for example because it is removed, the wait notices that within a few seconds.
   * For a delayed job, each other wait of the queue adds 10 ms to that time.
   *
   * @param job What {@link add} has returned, or an id to wait for the latest job with that id.
   * @throws JobFailedError if the job has failed for good.
   * @throws QueueError with the code `WAIT_TIMED_OUT` if the `timeout` has passed.
   * @throws QueueError with the code `OUTCOME_NOT_KEPT` if the job was added without `keepOutcome`.
   * @throws QueueError with the code `NO_OUTCOME` if the job is not in the queue, and has no outcome.
   * @throws QueueError with the code `RESULT_NOT_STORED` if the job has completed with a result that is too large or
   * not JSON.
   * @throws QueueError if the queue is closed, a permission is missing, or the cluster is unavailable for
   * `callTimeout`.
   * @example
   * ```ts
   * const job = await queue.add({ to: "ada@example.com" }, { keepOutcome: true });
   * const result = await queue.waitUntilFinished(job, { timeout: 30_000 });
   * ```
   */
  waitUntilFinished(job: string | AddedJob, options: WaitOptions = {}, ...extra: never[]): Promise<Result> {
    // Not tracked, because `close` ends it, and because a signal's reason must reach the caller unchanged.
    return this.#isClosing
      ? Promise.reject(this.#closedError())
      : this.#outcomes.waitUntilFinished(job, options, extra);
  }

  /**
   * Returns the oldest dead letters that have not been sent back or discarded. It holds its whole result in memory, so
   * if the jobs are large, lower `limit` or use {@link getJobs} with the state `dead`.
   *
   * @throws QueueError if the queue does not exist yet, or if the group has not been set up and has not read the topic.
   * @example
   * ```ts
   * for (const { id, jobId, error } of await queue.getDeadLetters({ limit: 10 })) console.log(id, jobId, error);
   * ```
   */
  getDeadLetters(options: DeadLetterOptions = {}, ...extra: never[]): Promise<DeadLetter<Data>[]> {
    return this.#track(() => this.#admin.getDeadLetters(options, extra));
  }

  /**
   * Sends dead letters back to the queue, by default all of them. Each job is sent at least once, gets all its attempts
   * again, and runs only in this group.
   *
   * The call is not limited by `callTimeout`, because its duration depends on the number of dead letters. If one of
   * them cannot be read, it can take 30 seconds to fail.
   *
   * @throws QueueError if the queue does not exist yet, if its topic rejects a job, or if an unfinished job has the
   * `jobId` of a dead letter.
   * @example
   * ```ts
   * const { sent } = await queue.redrive({ limit: 100 });
   * ```
   */
  redrive(options: RedriveOptions = {}, ...extra: never[]): Promise<RedriveResult> {
    return this.#track(() => this.#admin.redrive(options, extra));
  }

  /**
   * Removes dead letters from the counts and lists without running them. Their records stay until retention deletes
   * them. The call is not limited by `callTimeout`.
   *
   * With `id`, the job's deduplication id is freed too, if the client may write to the topic and to the schedule topic.
   *
   * @example
   * ```ts
   * const { discarded } = await queue.discardDeadLetters({ all: true });
   * ```
   */
  discardDeadLetters(options: DiscardOptions, ...extra: never[]): Promise<DiscardResult> {
    return this.#track(() => this.#admin.discardDeadLetters(options, extra));
  }

  /**
   * Stops all workers of the group from acquiring this queue's jobs, until {@link resume} is called. Active jobs
   * continue, and jobs can still be added. The pause is stored in the cluster, so it survives restarts.
   *
   * @throws QueueError if the group is not one of the queue's groups.
   * @example
   * ```ts
   * await queue.pause();
   * console.log(await queue.isPaused()); // true
   * await queue.resume();
   * ```
   */
  pause(options: GroupOptions = {}, ...extra: never[]): Promise<void> {
    return this.#track(() => this.#onceCreated(this.#admin.pauser(true, options, extra)));
  }

  /**
   * Ends a pause of the queue. It does not affect {@link Worker.pause}.
   *
   * @throws QueueError if the group is not one of the queue's groups.
   */
  resume(options: GroupOptions = {}, ...extra: never[]): Promise<void> {
    return this.#track(() => this.#onceCreated(this.#admin.pauser(false, options, extra)));
  }

  /** Returns whether the queue is paused for the group. */
  isPaused(options: GroupOptions = {}, ...extra: never[]): Promise<boolean> {
    return this.#track(() => this.#admin.isPaused(options, extra));
  }

  /**
   * Waits for the calls in progress, and disconnects. Calls of {@link waitUntilFinished} reject at once.
   *
   * @param force With `true` or `{ force: true }`, the calls in progress fail instead, and may have taken effect.
   */
  async close(force: boolean | { readonly force?: boolean | undefined } = false): Promise<void> {
    const isForced = checkForce(force);
    this.#isClosing = true;
    this.#outcomes.close();
    if (!isForced) await Promise.allSettled(this.#pending);
    this.#disconnected.abort();
  }

  async #prepare(): Promise<PreparedQueue> {
    const use = { topic: this.topic, group: this.#hasGroup ? this.#group : null, exclusive: this.#exclusive };
    const readiness = await prepareQueue(this.#cluster, this.#skipsExisting ? { ...use, fromBeginning: false } : use);
    this.#warnOfRisks(readiness);
    return { ...readiness, topicId: await findTopicId(this.#cluster, this.topic) };
  }

  /** The first use declares the queue's own group, for which no job is waiting before that. */
  #onceDeclared<Value>(change: () => Promise<Value>): Promise<Value> {
    return this.#hasGroup ? this.#onceCreated(change) : change();
  }

  #onceCreated<Value>(change: () => Promise<Value>): Promise<Value> {
    return this.#firstWrite.mustWait(false) ? this.#firstWrite.after(change) : change();
  }

  #toRecord(data: Data, options: JobOptions): JobRecord {
    if (data instanceof Promise) throw new TypeError("the data of a job is a promise; await it first");
    return jobRecord(this.#serialize(data), withDefaults(options, this.#defaults), this.#deduplicationMs);
  }

  /** These two are separate methods, so that their callbacks do not keep the caller's data in memory. */
  #addOne(record: JobRecord): Promise<AddedJob> {
    return this.#write([record]).then(([position]) => toAddedJob(record, position!));
  }

  #addAll(records: readonly JobRecord[]): Promise<AddedJob[]> {
    return this.#write(records).then((all) => all.map((position, at) => toAddedJob(records[at]!, position)));
  }

  #write(records: readonly JobRecord[]): Promise<RecordPosition[]> {
    if (!records.some(({ jobId }) => jobId !== undefined)) return this.#replacements.write(records);
    return this.#replacements.write(records).then(async (positions) => {
      const added = records.filter(({ jobId }, at) => jobId !== undefined && !positions[at]!.isIgnored);
      if (added.length > 0) await this.#claims.claim(added);
      return positions;
    });
  }

  #send(records: readonly JobRecord[]): Promise<RecordPosition[]> {
    const claimCheck = this.#claims.check(records);
    const topicCheck = records.some(keepsOutcome) ? this.#outcomes.checkTopic() : null;
    const check = claimCheck && topicCheck ? Promise.all([claimCheck, topicCheck]) : (claimCheck ?? topicCheck);
    return this.#gate.pass(check, () => this.#writer.write(records));
  }

  async #takesEffect(record: JobRecord): Promise<boolean> {
    return !(await this.#send([record]))[0]!.isIgnored;
  }

  #closedError(): QueueError {
    return new QueueError(`queue ${this.topic} is closed`, { retriable: false });
  }

  /** Not an async function, which would keep `start` and the arguments that it refers to in memory. */
  #track<Value>(start: () => Promise<Value>): Promise<Value> {
    try {
      if (this.#isClosing) throw this.#closedError();
      return this.#finish(start());
    } catch (error) {
      return Promise.reject(publicError(error));
    }
  }

  async #finish<Value>(call: Promise<Value>): Promise<Value> {
    this.#pending.add(call);
    try {
      const result = await call;
      this.#hasCompletedCall = true;
      return result;
    } catch (error) {
      const failure = publicError(this.#hasCompletedCall ? error : withBrokersAdvice(error, this.#brokers));
      if (!this.#disconnected.signal.aborted || !(failure instanceof QueueError) || failure.code !== null)
        throw failure;
      const message = `${failure.message}; close(true) interrupted the call, which may have taken effect`;
      throw new QueueError(message, { retriable: true, cause: failure.cause });
    } finally {
      this.#pending.delete(call);
    }
  }
}

/** Rejects BullMQ's `add(name, data, options)`, whose name would become the data. */
function checkAddArguments(data: unknown, options: JobOptions, extra: readonly unknown[]): void {
  if (extra.some((value) => value !== undefined)) throw new TypeError(`too many arguments; ${DATA_FIRST}`);
  const mayBeName = typeof data === "string";
  checkOptionNames("add(data, options)", options, JOB_OPTIONS, mayBeName ? DATA_FIRST : undefined);
  // As in add("greet", { name: "Ada" }), which is more likely a name and its data than the reverse.
  if (mayBeName && options.name !== undefined) {
    const named = "to name a job whose data is a string, call addBulk([{ data, name }])";
    throw new TypeError(`add(string, { name }) is ambiguous; ${DATA_FIRST}; ${named}`);
  }
}

/** Rejects the third argument of BullMQ's `upsertJobScheduler`, which wraps the data. */
function checkNotTemplate(data: unknown): void {
  if (!isRecord(data) || Object.keys(data).length === 0) return;
  if (Object.keys(data).some((key) => !["name", "data", "opts"].includes(key))) return;
  const call = "upsertSchedule(id, rule, data, { name, ...options })";
  throw new TypeError(`instead of a template { name, data, opts }, call ${call}; if this is the data, pass a name`);
}

/** Returns a copy, so that the defaults stay valid. */
function checkDefaults(defaults: DefaultJobOptions): DefaultJobOptions {
  checkOptionNames("defaultJobOptions", defaults, DEFAULT_JOB_OPTIONS);
  jobRecord("", defaults, 0);
  return withDefaults({}, defaults);
}

function toAddedJob({ scheduledId, runId }: JobRecord, position: RecordPosition): AddedJob {
  const job = identify(scheduledId, position);
  return runId === undefined || job.deduplicated ? job : { ...job, runId };
}

function identify(scheduledId: string | null, position: RecordPosition): AddedJob {
  const { partition, offset, isIgnored, jobId } = position;
  if (scheduledId !== null) {
    return { id: jobId ?? scheduledId, partition: -1, offset: -1, deduplicated: isIgnored };
  }
  return { id: `${partition}:${offset}`, partition, offset, deduplicated: false };
}
