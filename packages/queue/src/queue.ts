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
import { FirstWrite } from "./first-write.ts";
import { GeneratedIds } from "./generated-ids.ts";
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

/** Adds jobs to a topic. Its first write creates the queue. It keeps the process alive until it is closed. */
export class Queue<Data = unknown, Result = unknown> {
  readonly topic: string;
  readonly #group: string;
  /** The worker's `fromBeginning: false`, which must also apply if the queue declares the group first. */
  readonly #skipsExisting: boolean;
  readonly #cluster: Cluster;
  readonly #writer: JobWriter;
  readonly #gate = new WriteGate();
  readonly #generatedIds: GeneratedIds;
  readonly #replacements: Replacements;
  readonly #firstWrite: FirstWrite;
  readonly #exclusive: Exclusive;
  readonly #warnOfRisks: (readiness: Readiness) => void;
  readonly #hasGroup: boolean;
  readonly #serialize: (data: Data) => string | Uint8Array;
  readonly #admin: JobAdmin<Data>;
  readonly #outcomes: Outcomes<Result>;
  readonly #defaults: DefaultJobOptions | undefined;
  readonly #deduplicationMs: number;
  readonly #timeoutMs: number;
  readonly #disconnected = new AbortController();
  readonly #pending = new Set<Promise<unknown>>();
  readonly #brokers: string;
  #hasCompletedCall = false;
  #isClosing = false;

  /** @throws TypeError if an option is invalid. */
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
    this.#skipsExisting = Reflect.get(options, "fromBeginning") === false;
    this.#exclusive = exclusiveFor(options, topic);
    this.#warnOfRisks = riskReporterFor(options, topic);
    this.#firstWrite = new FirstWrite(() => this.#prepare(), this.#timeoutMs);
    this.#writer = new JobWriter(this.#cluster, topic, { compression, firstWrite: this.#firstWrite, ...limits });
    this.#generatedIds = new GeneratedIds(topic, () => this.#onceCreated(() => this.#admin.countPartitions()));
    this.#replacements = new Replacements(
      (records) => this.#send(records),
      (id) => this.#admin.retryCanceler(id, {}, [])(),
    );
  }

  /** Changes the queue's settings, and creates what is missing. It is optional, and safe to call at every start. */
  setup(options: SetupOptions = {}, ...extra: never[]): Promise<void> {
    return this.#track(async () => {
      checkNoMoreArguments("setup(options)", extra);
      const checked = checkSetupOptions(options, this.topic, this.#group);
      const apply = () => this.#exclusive(() => setUp(this.#cluster, this.topic, checked));
      const readiness = await withDeadline(this.#timeoutMs, apply);
      this.#warnOfRisks(readiness);
      // Otherwise the first write still has to declare the queue's own group.
      if (!this.#hasGroup || checked.group === this.#group) this.#firstWrite.adopt(readiness);
    });
  }

  /**
   * Adds a job, and resolves when all in-sync replicas have it. Retries until `callTimeout` without creating
   * duplicates.
   *
   * @throws QueueError. If it is `retriable`, the job may have been added, unless its `code` is `QUEUE_FULL`.
   */
  add(data: Data, options: JobOptions = {}, ...extra: never[]): Promise<AddedJob> {
    return this.#track(() => {
      checkAddArguments(data, options, extra);
      return this.#addOne(this.#toRecord(data, options));
    });
  }

  /** Adds several jobs. This is not atomic: after a `QueueError`, some of them may have been added. */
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

  /** Removes a job that is delayed or waits for a retry. Resolves with whether there was one. */
  cancel(id: string, options: GroupOptions = {}, ...extra: never[]): Promise<boolean> {
    return this.#track(async () => {
      const cancelRetries = this.#admin.retryCanceler(id, options, extra);
      // A longer id belongs to an occurrence of a schedule, which is delayed only as a retry.
      const wasDelayed = fitsIdHeader(id) && (await this.#takesEffect(cancelRecord("jobId", id)));
      return wasDelayed || cancelRetries();
    });
  }

  /**
   * Removes a job that is waiting, delayed or waits for a retry, and frees its id. Once it has resolved with true, no
   * attempt of the job starts. It resolves with false if the job is active, finished or unknown.
   *
   * @throws QueueError. If it is `retriable`, the job may have been removed.
   */
  remove(id: string, options: GroupOptions = {}, ...extra: never[]): Promise<boolean> {
    return this.#track(() => this.#onceDeclared(this.#admin.remover(id, options, extra)));
  }

  /** Removes the waiting jobs, and with `true` or `delayed` the delayed ones. It is not limited by `callTimeout`. */
  drain(options: DrainOptions | boolean = {}, ...extra: never[]): Promise<DrainResult> {
    return this.#track(() => this.#onceDeclared(this.#admin.drainer(options, extra)));
  }

  /** Makes a job due now if it is delayed or waits for a retry. Resolves with whether there was one. */
  promote(id: string, options: GroupOptions = {}, ...extra: never[]): Promise<boolean> {
    return this.#track(() => this.#admin.promote(id, options, extra));
  }

  /** Changes the due time of a job that is delayed or waits for a retry. Resolves with whether there was one. */
  reschedule(id: string, options: RescheduleOptions, ...extra: never[]): Promise<boolean> {
    return this.#track(() => this.#admin.reschedule(id, options, extra));
  }

  /** Frees a deduplication id without removing the job that holds it. Resolves with whether a job held it. */
  removeDeduplicationKey(id: string | number, ...extra: never[]): Promise<boolean> {
    return this.#track(async () => {
      checkNoMoreArguments("removeDeduplicationKey(id)", extra);
      return this.#takesEffect(freeingRecord(id));
    });
  }

  /**
   * Creates or replaces a repeating job, which the cluster adds once per occurrence. If the rule is unchanged, so is
   * the next due time, which makes it safe to call at every start.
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

  /** Stops a repeating job. Resolves with false if there was no schedule with this id. */
  removeSchedule(id: string, ...extra: never[]): Promise<boolean> {
    return this.#track(async () => {
      checkNoMoreArguments("removeSchedule(id)", extra);
      return this.#takesEffect(cancelRecord("scheduleId", id));
    });
  }

  /** Returns the repeating jobs, sorted by id. */
  getSchedules(...extra: never[]): Promise<Schedule[]> {
    return this.#track(() => this.#admin.getSchedules(extra));
  }

  /** Counts the jobs in each state. A job that changes its state meanwhile can be counted twice or not at all. */
  getJobCounts(options: GroupOptions = {}, ...extra: never[]): Promise<JobCounts> {
    return this.#track(() => this.#admin.getJobCounts(options, extra));
  }

  /** Returns a page of the jobs in one state: delayed ones by due time, and the others by partition and offset. */
  getJobs(options: GetJobsOptions, ...extra: never[]): Promise<JobPage<Data>> {
    return this.#track(() => this.#admin.getJobs(options, extra));
  }

  /** Finds a job that is not completed or canceled. Unless it is delayed, this may read all waiting and dead jobs. */
  getJob(id: string, options: GroupOptions = {}, ...extra: never[]): Promise<JobInfo<Data> | null> {
    return this.#track(() => this.#admin.getJob(id, options, extra));
  }

  /** Returns the state of a job. It can be `completed` only if the job was added with `keepOutcome`. */
  getJobState(id: string, options: GroupOptions = {}, ...extra: never[]): Promise<JobStatus> {
    return this.#track(() => this.#outcomes.getJobState(id, options, extra));
  }

  /** Returns how a job with `keepOutcome` has ended, or null if it has not ended or has no outcome. */
  getOutcome(id: string, options: GroupOptions = {}, ...extra: never[]): Promise<JobOutcome<Result> | null> {
    return this.#track(() => this.#outcomes.getOutcome(id, options, extra));
  }

  /**
   * Resolves with the result of a job with `keepOutcome`, also if it has finished earlier. It is not limited by
   * `callTimeout` while the cluster is available.
   *
   * @param job What `add` has returned, or an id to wait for the latest job with that id.
   * @throws JobFailedError if the job has failed for good, and QueueError if it has no outcome or the queue is closed.
   */
  waitUntilFinished(job: string | AddedJob, options: WaitOptions = {}, ...extra: never[]): Promise<Result> {
    // Not tracked, because `close` ends it, and because a signal's reason must reach the caller unchanged.
    return this.#isClosing
      ? Promise.reject(this.#closedError())
      : this.#outcomes.waitUntilFinished(job, options, extra);
  }

  /** Returns the oldest dead letters that have not been sent back or discarded. */
  getDeadLetters(options: DeadLetterOptions = {}, ...extra: never[]): Promise<DeadLetter<Data>[]> {
    return this.#track(() => this.#admin.getDeadLetters(options, extra));
  }

  /**
   * Sends dead letters back to the queue, at least once, where only their group runs them. It is not limited by
   * `callTimeout`, because its duration depends on their number.
   */
  redrive(options: RedriveOptions = {}, ...extra: never[]): Promise<RedriveResult> {
    return this.#track(() => this.#admin.redrive(options, extra));
  }

  /** Removes dead letters from the counts and lists without running them. It is not limited by `callTimeout`. */
  discardDeadLetters(options: DiscardOptions, ...extra: never[]): Promise<DiscardResult> {
    return this.#track(() => this.#admin.discardDeadLetters(options, extra));
  }

  /** Stops all workers of the group from acquiring jobs. Active jobs continue, and jobs can still be added. */
  pause(options: GroupOptions = {}, ...extra: never[]): Promise<void> {
    return this.#track(() => this.#onceCreated(this.#admin.pauser(true, options, extra)));
  }

  /** Ends a pause of the queue. It does not affect `worker.pause()`. */
  resume(options: GroupOptions = {}, ...extra: never[]): Promise<void> {
    return this.#track(() => this.#onceCreated(this.#admin.pauser(false, options, extra)));
  }

  isPaused(options: GroupOptions = {}, ...extra: never[]): Promise<boolean> {
    return this.#track(() => this.#admin.isPaused(options, extra));
  }

  /** Waits for the calls in progress, and disconnects. With `true` or `{ force: true }`, those calls fail instead. */
  async close(force: boolean | { readonly force?: boolean | undefined } = false): Promise<void> {
    const isForced = checkForce(force);
    this.#isClosing = true;
    this.#outcomes.close();
    if (!isForced) await Promise.allSettled(this.#pending);
    this.#disconnected.abort();
  }

  async #prepare(): Promise<Readiness> {
    const use = { topic: this.topic, group: this.#hasGroup ? this.#group : null, exclusive: this.#exclusive };
    const readiness = await prepareQueue(this.#cluster, this.#skipsExisting ? { ...use, fromBeginning: false } : use);
    this.#warnOfRisks(readiness);
    return readiness;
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
    if (!records.some(keepsOutcome)) return this.#replacements.write(records);
    return this.#replacements.write(records).then(async (positions) => {
      const added = records.filter(({ claimsId }, at) => claimsId && !positions[at]!.isIgnored);
      await Promise.all(added.map(({ scheduledId, runId }) => this.#outcomes.claim(scheduledId!, runId!)));
      return positions;
    });
  }

  #send(records: readonly JobRecord[]): Promise<RecordPosition[]> {
    const idCheck = this.#generatedIds.check(records);
    const topicCheck = records.some(keepsOutcome) ? this.#outcomes.checkTopic() : null;
    const check = idCheck && topicCheck ? Promise.all([idCheck, topicCheck]) : (idCheck ?? topicCheck);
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

function keepsOutcome({ runId }: JobRecord): boolean {
  return runId !== undefined;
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
