import {
  type Cluster,
  checkGroupExists,
  checkLimit,
  listDeadLetters,
  listSchedules,
  queueCounts,
  type RecordPosition,
  redrive,
  withDeadline,
} from "@chronik/client";
import {
  checkDuration,
  checkForce,
  checkInteger,
  checkNoMoreArguments,
  checkText,
  INT32_MAX,
  invalid,
  isRecord,
} from "./arguments.ts";
import { checkName, connect, publicError } from "./connect.ts";
import { toDeadLetter } from "./dead-letter.ts";
import { QueueError } from "./errors.ts";
import type {
  DeadLetter,
  DeadLetterOptions,
  GroupOptions,
  JobCounts,
  RedriveOptions,
  RedriveResult,
  Schedule,
} from "./inspection-types.ts";
import { cancelRecord, type JobRecord, jobRecord, scheduleRecord, withDefaults } from "./job-record.ts";
import { JobWriter } from "./job-writer.ts";
import { checkOptionNames, DEFAULT_JOB_OPTIONS, JOB_OPTIONS, SCHEDULE_OPTIONS } from "./option-names.ts";
import { checkSetupOptions, setUp, setUpIfNew } from "./setup.ts";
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

const COMPRESSIONS: readonly Compression[] = ["none", "gzip", "snappy", "lz4", "zstd"];
const BULK_OPTIONS = ["data", ...JOB_OPTIONS];
const BUFFER_BYTES = 128 * 1024 * 1024;
const CALL_TIMEOUT_MS = 60_000;
/** Timers overflow at 2^31 ms. */
const CALL_TIMEOUT_MS_MAX = Math.floor(INT32_MAX / 2);
const DEDUPLICATION_MS = 5 * 60_000;
const DATA_FIRST = "instead of add(name, data, options), call add(data, { name, ...options })";

/** Adds jobs to a topic. It connects on first use, and keeps the process alive until it is closed. */
export class Queue<Data = unknown> {
  readonly topic: string;
  readonly #group: string;
  readonly #cluster: Cluster;
  readonly #writer: JobWriter;
  readonly #serialize: (data: Data) => string | Uint8Array;
  readonly #parse: (value: Buffer) => Data | Promise<Data>;
  readonly #defaults: DefaultJobOptions | undefined;
  readonly #deduplicationMs: number;
  readonly #timeoutMs: number;
  readonly #disconnected = new AbortController();
  readonly #pending = new Set<Promise<unknown>>();
  #isClosing = false;

  /** @throws TypeError if an option is invalid. */
  constructor(topic: string, options: QueueOptions<Data>) {
    this.topic = checkName("topic", topic);
    this.#cluster = connect(options, this.#disconnected.signal);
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
    this.#parse = parse;
    this.#defaults = defaultJobOptions === undefined ? undefined : checkDefaults(defaultJobOptions);
    this.#deduplicationMs = checkDuration("deduplicationWindow", deduplicationWindow);
    this.#timeoutMs = checkInteger("callTimeout", callTimeout, 1, CALL_TIMEOUT_MS_MAX);
    checkInteger("bufferBytes", bufferBytes, 1, Number.MAX_SAFE_INTEGER);
    const limits = { bufferBytes, acceptsBursts: options.bufferBytes === undefined, deadlineMs: this.#timeoutMs };
    this.#writer = new JobWriter(this.#cluster, topic, { compression, ...limits });
  }

  /**
   * Creates the topic, its dead-letter topic and its schedule topic if they are missing, and configures the workers'
   * share group. It is safe to call at every start.
   */
  setup(options: SetupOptions = {}): Promise<void> {
    return this.#track(async () => {
      const checked = checkSetupOptions(options, this.topic);
      await withDeadline(this.#timeoutMs, async () => {
        this.#writer.setupProblem = await setUp(this.#cluster, this.topic, checked);
        if (options.group !== undefined || this.#group === this.topic) return;
        const outcome = await setUpIfNew(this.#cluster, this.topic, { ...checked, group: this.#group });
        const advice = `${outcome}; to manage group ${this.#group}, call setup({ group })`;
        process.emitWarning(`setup() configures group ${this.topic}; ${advice}`, { type: "QueueWarning" });
      });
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

  /**
   * Removes a job that is not due yet. Resolves with false if no job with this id was waiting. A job that waits for a
   * retry has been due, so it cannot be removed, although it may count as delayed.
   */
  cancel(id: string, ...extra: never[]): Promise<boolean> {
    return this.#track(async () => {
      checkNoMoreArguments("cancel(id)", extra);
      return this.#takesEffect(cancelRecord("jobId", id));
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
      await this.#writer.write([scheduleRecord(id, rule, this.#serialize(data), merged)]);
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
    return this.#track(async () => {
      checkNoMoreArguments("getSchedules()", extra);
      const schedules = await this.#inspect(() => listSchedules(this.#cluster, this.topic));
      return schedules.map(({ id, cron, timezone, everyMs, nextAtMs }) => {
        return { id, cron, tz: timezone, every: everyMs, next: nextAtMs };
      });
    });
  }

  /** Counts the jobs in each state. A job that changes its state meanwhile can be counted twice or not at all. */
  getJobCounts(options: GroupOptions = {}, ...extra: never[]): Promise<JobCounts> {
    return this.#track(async () => {
      const group = this.#groupOf("getJobCounts({ group })", options, [], extra);
      return this.#inspect(() => queueCounts(this.#cluster, this.topic, group));
    });
  }

  /** Returns the oldest dead letters that have not been sent back. */
  getDeadLetters(options: DeadLetterOptions = {}, ...extra: never[]): Promise<DeadLetter<Data>[]> {
    return this.#track(async () => {
      const group = this.#groupOf("getDeadLetters({ limit, group })", options, ["limit"], extra);
      const limit = limitOf(options);
      const list = async () => {
        const letters = await listDeadLetters(this.#cluster, this.topic, group, { limit });
        if (letters.length === 0) await checkGroupExists(this.#cluster, { topic: this.topic, group });
        return Promise.all(letters.map((letter) => toDeadLetter(letter, this.#parse)));
      };
      return this.#inspect(list);
    });
  }

  /**
   * Sends dead letters back to the queue, at least once, where only their group runs them. It is not limited by
   * `callTimeout`, because its duration depends on their number.
   */
  redrive(options: RedriveOptions = {}, ...extra: never[]): Promise<RedriveResult> {
    return this.#track(async () => {
      const group = this.#groupOf("redrive({ id, limit, group })", options, ["id", "limit"], extra);
      // An id that is missing by mistake must not send back every dead letter.
      const id = "id" in options ? checkText("id", options.id) : undefined;
      return redrive(this.#cluster, this.topic, group, { id, limit: limitOf(options) });
    });
  }

  /** Waits for the calls in progress, and disconnects. With `force`, those calls fail instead. */
  async close(force = false): Promise<void> {
    const isForced = checkForce(force);
    this.#isClosing = true;
    if (!isForced) await Promise.allSettled(this.#pending);
    this.#disconnected.abort();
  }

  /** Checks the arguments of a method that inspects the queue, and returns its group. */
  #groupOf(call: string, options: GroupOptions, others: readonly string[], extra: readonly unknown[]): string {
    checkNoMoreArguments(call, extra);
    checkOptionNames(call, options, [...others, "group"]);
    return options.group === undefined ? this.#group : checkText("group", options.group);
  }

  #inspect<Result>(read: () => Promise<Result>): Promise<Result> {
    // `read` retries internally, so a timeout would otherwise not say that the cluster is unreachable.
    return withDeadline(this.#timeoutMs, () => this.#cluster.brokers().then(read));
  }

  #toRecord(data: Data, options: JobOptions): JobRecord {
    if (data instanceof Promise) throw new TypeError("the data of a job is a promise; await it first");
    return jobRecord(this.#serialize(data), withDefaults(options, this.#defaults), this.#deduplicationMs);
  }

  /** These two are separate methods, so that their callbacks do not keep the caller's data in memory. */
  #addOne(record: JobRecord): Promise<AddedJob> {
    return this.#writer.write([record]).then(([position]) => toAddedJob(record, position!));
  }

  #addAll(records: readonly JobRecord[]): Promise<AddedJob[]> {
    return this.#writer.write(records).then((all) => all.map((position, at) => toAddedJob(records[at]!, position)));
  }

  async #takesEffect(record: JobRecord): Promise<boolean> {
    return !(await this.#writer.write([record]))[0]!.isIgnored;
  }

  /** Not an async function, which would keep `start` and the arguments that it refers to in memory. */
  #track<Result>(start: () => Promise<Result>): Promise<Result> {
    try {
      if (this.#isClosing) throw new QueueError(`queue ${this.topic} is closed`, { retriable: false });
      return this.#finish(start());
    } catch (error) {
      return Promise.reject(publicError(error));
    }
  }

  async #finish<Result>(call: Promise<Result>): Promise<Result> {
    this.#pending.add(call);
    try {
      return await call;
    } catch (error) {
      const failure = publicError(error);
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

/** Reports an invalid limit as a `TypeError`, and before the queue connects. */
function limitOf({ limit }: DeadLetterOptions): number | undefined {
  try {
    if (limit !== undefined) checkLimit(limit);
    return limit;
  } catch (error) {
    throw new TypeError(publicError(error).message);
  }
}

function toAddedJob({ scheduledId }: JobRecord, { partition, offset, isIgnored }: RecordPosition): AddedJob {
  if (scheduledId !== null) return { id: scheduledId, partition: -1, offset: -1, deduplicated: isIgnored };
  return { id: `${partition}:${offset}`, partition, offset, deduplicated: false };
}
