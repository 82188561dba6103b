import { AsyncResource } from "node:async_hooks";
import { captureRejectionSymbol, EventEmitter, setMaxListeners } from "node:events";
import { inspect } from "node:util";
import {
  type Acknowledgement,
  Backoff,
  ClientError,
  type Cluster,
  checkShareSupport,
  type Delivery,
  isRetriableError,
  pause,
  readQueueState,
  ShareConsumer,
  withRetries,
} from "@chronik/client";
import { nodeClock } from "@chronik/common";
import { errorCodes } from "@chronik/kafka-protocol";
import { checkForce, checkNoMoreArguments, checkTopicCharacters } from "./arguments.ts";
import { Attempt } from "./attempt.ts";
import { checkName, connect, publicError } from "./connect.ts";
import { QueueError, UnrecoverableError } from "./errors.ts";
import { FailedJobs, RELEASED } from "./failed-jobs.ts";
import { toReadableError } from "./failure-records.ts";
import { DEFAULT_DELIVERY_LIMIT, GroupSettingsCache } from "./group-settings.ts";
import { HandlerTracker } from "./handler-tracker.ts";
import { QUEUE_HEADERS } from "./headers.ts";
import { retryHeader } from "./job.ts";
import { type FinishedJob, OutcomeRecorder } from "./outcomes/outcome-recorder.ts";
import { exclusiveFor, prepareQueue, type Readiness, riskReporterFor, type Use } from "./provisioning/index.ts";
import { GROUP_POLICY, type RetryPolicy, readRetryPolicy } from "./retry-policy.ts";
import { warn } from "./warnings.ts";
import { checkWorkerArguments, MISSING_EVENTS } from "./worker-arguments.ts";
import type { Handler, Job, WorkerEvents, WorkerOptions } from "./worker-types.ts";

/** Bounds the memory of the jobs that are held. Further ones use a slot. */
const HELD_MAX = 100;
/** An error that keeps occurring is reported at most this often. */
const REPEAT_INTERVAL_MS = 30_000;
/** The errors of a worker that may not or cannot read its group's settings, but may still be able to join it. */
const CANNOT_CONFIGURE: ReadonlySet<number | null> = new Set([
  errorCodes.GROUP_AUTHORIZATION_FAILED,
  errorCodes.INVALID_CONFIG,
  errorCodes.INVALID_REQUEST,
  errorCodes.POLICY_VIOLATION,
]);

/**
 * Runs a handler for the jobs of a topic. A worker starts at once, creates the topics that are missing, and keeps the
 * process alive until it is closed. It emits the {@link WorkerEvents}.
 *
 * - If the handler returns, the job is completed.
 * - If it throws or times out, the job is retried, and becomes a dead letter after its last attempt.
 * - If it throws an {@link UnrecoverableError}, the job becomes a dead letter at once.
 *
 * Jobs run at least once, and in no guaranteed order.
 *
 * @example
 * ```ts
 * const worker = new Worker<{ to: string }>("emails", (job) => sendEmail(job.data.to, { signal: job.signal }), {
 *   brokers: ["localhost:9092"],
 *   concurrency: 10,
 *   timeout: 60_000,
 * });
 * worker.on("failed", (job, error) => console.error(`job ${job.id} failed:`, error));
 * ```
 */
export class Worker<Data = unknown, Result = unknown> extends EventEmitter<WorkerEvents<Data, Result>> {
  /** The name of the queue, and of its topic. */
  readonly topic: string;
  /** The worker's share group. */
  readonly group: string;
  readonly #handler: Handler<Data, Result>;
  readonly #parse: (value: Buffer) => Data | Promise<Data>;
  /** The async context of the constructor, in which every job starts. */
  readonly #origin = new AsyncResource("ChronikWorker");
  readonly #timeoutMs: number | undefined;
  readonly #settings: GroupSettingsCache;
  readonly #failedJobs: FailedJobs;
  readonly #outcomes: OutcomeRecorder;
  readonly #warnOfRisks: (readiness: Readiness) => void;
  readonly #handlers = new HandlerTracker((busyMs) => this.#consumer?.keepAlive(busyMs));
  readonly #signal: AbortSignal | undefined;
  readonly #onAbort = (): void => void this.close();
  /** Aborted when the worker starts to close. */
  readonly #stopping = new AbortController();
  /** Aborted when the last job has been acknowledged. */
  readonly #disconnected = new AbortController();
  /** When each recent error message was reported. */
  readonly #reported = new Map<string, number>();
  readonly #readyWaiters: { resolve(): void; reject(error: Error): void }[] = [];
  readonly #pauseWaiters: (() => void)[] = [];
  #consumer: ShareConsumer | null = null;
  /** Null until the consumer has found the topic. */
  #topicId: string | null = null;
  #concurrency = 1;
  /** The jobs that wait for the schedule topic or the outcome topic. They use no slot. */
  readonly #held = new Set<Delivery>();
  #isReady = false;
  #isPaused = false;
  #isForced = false;
  #hasDiscarded = false;
  #startFailure: Error | null = null;
  #closing: Promise<void> | null = null;

  /**
   * @param topic The queue's name. It may contain only ASCII letters, digits, `.`, `_` and `-`.
   * @throws TypeError if the name or an option is invalid.
   */
  constructor(topic: string, handler: Handler<Data, Result>, options: WorkerOptions<Data>);
  constructor(topic: string, handler: Handler<Data, Result>, options: WorkerOptions<Data>, ...extra: unknown[]) {
    super({ captureRejections: true });
    this.topic = checkTopicCharacters(checkName("topic", topic));
    checkWorkerArguments(handler, options, extra);
    const cluster = connect(options, this.#disconnected.signal);
    const { group = topic, concurrency = 1, parse = parseJson, fromBeginning = true, signal } = options;
    this.group = checkName("group", group);
    this.concurrency = concurrency;
    this.#handler = handler;
    this.#parse = parse;
    this.#timeoutMs = options.timeout;
    this.#settings = new GroupSettingsCache(cluster, group, (error) => this.#onSettingsError(error));
    this.#failedJobs = new FailedJobs(cluster, this.#settings, (error) => this.#reportOnce(error));
    this.#outcomes = new OutcomeRecorder(cluster, topic, group, (error) => this.#reportOnce(error));
    this.#warnOfRisks = riskReporterFor(options, topic);
    this.#signal = signal;
    // Every held job listens to it.
    setMaxListeners(0, this.#stopping.signal);
    (this as EventEmitter).on("newListener", warnOfMissingEvent);
    signal?.addEventListener("abort", this.#onAbort);
    const use = {
      topic,
      group,
      fromBeginning: Boolean(fromBeginning),
      isWorker: true,
      exclusive: exclusiveFor(options, topic),
    };
    if (signal?.aborted) void this.close();
    else this.#start(cluster, use).catch((error) => this.#onError(error));
  }

  /**
   * Maximum number of jobs in progress. You can set it at any time. A lower value applies after the fetches that are in
   * flight.
   */
  get concurrency(): number {
    return this.#concurrency;
  }

  set concurrency(concurrency: number) {
    if (!Number.isInteger(concurrency) || concurrency < 1 || concurrency >= 2 ** 31) {
      throw new TypeError(`concurrency must be a positive integer, but is ${inspect(concurrency)}`);
    }
    this.#concurrency = concurrency;
    this.#updateCapacity();
  }

  /**
   * Resolves when the worker has joined its group. It keeps waiting while the cluster is unreachable.
   *
   * A worker retries after every error, except a permanent one before it is ready, such as a wrong password. That error
   * closes the worker and rejects this promise. If neither this promise nor an `error` listener receives it, it is an
   * uncaught exception.
   *
   * @throws QueueError if the cluster rejects the worker, or the worker is closed first.
   */
  waitUntilReady(): Promise<void>;
  waitUntilReady(...extra: unknown[]): Promise<void> {
    checkNoMoreArguments("waitUntilReady(), which has no timeout", extra);
    if (this.#isReady) return Promise.resolve();
    if (this.#startFailure !== null) return Promise.reject(this.#startFailure);
    return new Promise((resolve, reject) => this.#readyWaiters.push({ resolve, reject }));
  }

  /**
   * Stops this worker from acquiring jobs. To pause all workers, use {@link Queue.pause}.
   *
   * It resolves when the jobs in progress have finished, including those of a fetch that was in flight, or when the
   * worker is resumed. In a handler, it does not wait for that handler's job.
   *
   * @example
   * ```ts
   * await worker.pause();
   * worker.resume();
   * ```
   */
  pause(): Promise<void>;
  pause(...extra: unknown[]): Promise<void> {
    checkNoMoreArguments("pause(); omit await to continue while jobs are in progress", extra);
    this.#isPaused = true;
    this.#updateCapacity();
    return this.#exceptCaller(
      new Promise((resolve) => {
        this.#pauseWaiters.push(resolve);
        void Promise.resolve(this.#consumer?.drained()).then(resolve);
      }),
    );
  }

  /** Lets this worker acquire jobs again after {@link pause}. */
  resume(): void;
  resume(...extra: unknown[]): void {
    checkNoMoreArguments("resume()", extra);
    this.#isPaused = false;
    this.#updateCapacity();
    for (const resolve of this.#pauseWaiters.splice(0)) resolve();
  }

  /**
   * Stops acquiring jobs, waits for those in progress, and disconnects. A fetch that is in flight may still start jobs,
   * and the call waits for those too. In a handler, it resolves when the other jobs have finished, and the worker
   * closes after the handler has returned.
   *
   * If a broker does not respond, a graceful close can take 40 seconds, so force it at your own deadline. A process
   * that exits without closing its worker stays in the group for 45 seconds by default, and until then the group cannot
   * be reset or deleted.
   *
   * @param force With `true` or `{ force: true }`, the worker aborts the jobs' signals and disconnects at once, even if
   * a graceful close has begun. The broker then delivers those jobs again. An argument that a listener receives, such
   * as a signal's name, an exit code or an event, does not force it.
   * @example
   * ```ts
   * const deadline = setTimeout(() => worker.close(true), 20_000);
   * await worker.close();
   * clearTimeout(deadline);
   * ```
   */
  close(force: boolean | { readonly force?: boolean | undefined } = false): Promise<void> {
    const isForced = checkForce(force);
    this.#closing ??= this.#close();
    if (!isForced) return this.#exceptCaller(this.#closing);
    this.#isForced = true;
    this.#consumer?.destroy();
    return this.#closing;
  }

  #exceptCaller(all: Promise<void>): Promise<void> {
    return this.#handlers.exceptWaiting(all, (exemptCount) => this.#consumer?.drained(exemptCount));
  }

  async #close(): Promise<void> {
    this.#signal?.removeEventListener("abort", this.#onAbort);
    this.#stopping.abort();
    this.#startFailure ??= new QueueError("the worker was closed before it was ready", { retriable: false });
    for (const { reject } of this.#readyWaiters.splice(0)) reject(this.#startFailure);
    await this.#consumer?.close();
    this.#disconnected.abort();
    this.#handlers.close();
    this.#notify(() => this.emit("closed"));
  }

  async #start(cluster: Cluster, use: Use): Promise<void> {
    await this.#prepare(cluster, use);
    await Promise.all([this.#settings.refresh(), this.#failedJobs.probe(this.topic)]);
    cluster.close();
    if (this.#stopping.signal.aborted) return;
    this.#handlers.open();
    this.#consumer = new ShareConsumer(cluster, {
      group: this.group,
      topics: [this.topic],
      capacity: 0,
      fetchesUnassigned: true,
      isNearLimit: (deliveryCount) => this.#isNearLimit(deliveryCount),
      onDelivery: (delivery) => this.#origin.runInAsyncScope(this.#startJob, this, delivery),
      onError: (error) => this.#onError(error),
      onAssignment: () => this.#onJoined(),
      onTopicId: (topicId) => {
        const isReplaced = (this.#topicId ?? topicId) !== topicId;
        this.#topicId = topicId;
        if (isReplaced) void this.#prepareAgain(cluster, use, topicId);
      },
    });
    this.#updateCapacity();
  }

  async #prepare(cluster: Cluster, use: Use): Promise<void> {
    const { signal } = this.#stopping;
    const backoff = new Backoff((error) => this.#onError(error));
    while (!signal.aborted) {
      try {
        await checkShareSupport(cluster);
        return this.#warnOfRisks(await prepareQueue(cluster, use));
      } catch (error) {
        if (signal.aborted) return;
        if (!isRetriableError(error)) throw error;
        await pause(backoff.fail(error), signal);
      }
    }
  }

  /** Repeats the first use for a topic that has replaced the queue's. Meanwhile, the worker runs the jobs that it gets. */
  async #prepareAgain(cluster: Cluster, use: Use, topicId: string): Promise<void> {
    const { signal } = this.#stopping;
    const first = { topic: this.topic, partition: 0 };
    while (!signal.aborted && this.#topicId === topicId) {
      try {
        const [state] = await withRetries(() => readQueueState(cluster, [first], { shareGroupId: this.group }));
        // A restored topic is already declared, and a first use could take the names of those that are restored next.
        if (!state!.isQueue || state!.isUndeclaredGroup) await this.#prepare(cluster, use);
        return;
      } catch (error) {
        if (!signal.aborted) this.#reportOnce(publicError(error));
        await pause(REPEAT_INTERVAL_MS, signal);
      }
    }
  }

  #updateCapacity(): void {
    if (this.#consumer !== null)
      this.#consumer.capacity = this.#isPaused
        ? 0
        : Math.min(this.#concurrency + Math.min(this.#held.size, HELD_MAX), 2 ** 31 - 1);
  }

  #onJoined(): void {
    if (this.#isReady || this.#stopping.signal.aborted) return;
    this.#isReady = true;
    for (const { resolve } of this.#readyWaiters.splice(0)) resolve();
    this.#notify(() => this.emit("ready"));
  }

  /** Matches the broker, which sends a record apart from others once it has used half of its deliveries. */
  #isNearLimit(deliveryCount: number): boolean {
    void this.#settings.refresh();
    return deliveryCount > Math.ceil((this.#settings.latest?.deliveryLimit ?? DEFAULT_DELIVERY_LIMIT) / 2);
  }

  /** Uses a resource of its own, because `AsyncLocalStorage.enterWith` changes the current one. */
  #startJob(delivery: Delivery): void {
    void new AsyncResource("ChronikJob").runInAsyncScope(this.#process, this, delivery);
  }

  async #process(delivery: Delivery): Promise<void> {
    const { record, deliveryCount } = delivery;
    const { group } = this;
    if ((retryHeader(record, QUEUE_HEADERS.group) ?? group) !== group) return void acknowledge(delivery, "accept");
    const attempt = new Attempt(delivery, this.#failedJobs.canCopy);
    const job = attempt.job as Job<Data>;
    const { id: jobId, name, attemptsMade } = job;
    delivery.onLost = (why) => this.#onLockLost(attempt, why);
    if (attemptsMade > 0) {
      // Whether this is the last attempt depends on the group's limit, which may have changed.
      await this.#settings.refresh();
      if (!delivery.isHeld()) return void acknowledge(delivery, "release");
    }
    let policy = GROUP_POLICY;
    const updateLimit = () => attempt.limit(policy.attempts ?? this.#settings.latest?.deliveryLimit ?? null);
    let result: Result;
    try {
      result = await attempt.run(() => {
        // An asynchronous `parse` can block the event loop like a handler.
        policy = this.#handlers.track(attempt.status, () => this.#parseJob(job, record));
        updateLimit();
        return this.#handle(attempt, delivery);
      }, this.#timeoutMs);
    } catch (thrown) {
      const error = toReadableError(thrown);
      const hold = (waitMs: number) => this.#hold(delivery, waitMs);
      const failure = {
        record,
        group,
        jobId,
        attemptCount: attemptsMade + 1,
        deliveryCount,
        policy,
        error,
        checkHeld: delivery.checkHeld,
        hold,
      };
      const { acknowledgement, isFinal } = delivery.isHeld() ? await this.#failedJobs.settle(failure) : RELEASED;
      if (this.#held.delete(delivery)) this.#updateCapacity();
      if (isFinal) {
        await this.#storeOutcome(delivery, { id: jobId, name, attemptsMade }, { error });
        await this.#failedJobs.freeId(delivery, jobId, true);
      }
      const isConfirmed = await acknowledge(delivery, acknowledgement);
      if (isConfirmed && acknowledgement === "reject") this.#warnIfDiscarded(jobId);
      updateLimit();
      // Without a confirmation, only a dead letter that the worker has written shows that the job has ended.
      Object.assign(job, { isLastAttempt: isFinal && (isConfirmed || acknowledgement === "accept") });
      if (attempt.isStoppedByLoss(error)) return;
      return this.#notify(() => this.emit("failed", job, error) || warn(`job ${jobId} of ${job.topic} failed`, error));
    }
    const storing = this.#storeOutcome(delivery, { id: jobId, name, attemptsMade }, { result });
    if (storing !== null) await storing;
    // Before the acknowledgement, so that `close` waits for it, and a listener of `completed` can add the next job.
    const freeing = this.#failedJobs.freeId(delivery, jobId, false);
    if (freeing !== null) await freeing;
    if (await acknowledge(delivery, "accept")) this.#notify(() => this.emit("completed", job, result));
  }

  /** Returns null if the job keeps no outcome. */
  #storeOutcome(delivery: Delivery, job: FinishedJob["job"], end: FinishedJob["end"]): Promise<void> | null {
    const runId = retryHeader(delivery.record, QUEUE_HEADERS.keepOutcome);
    if (runId === null) return null;
    const hold = (waitMs: number) => this.#hold(delivery, waitMs);
    return this.#outcomes.store({ delivery, job, runId, end, hold }).then(() => {
      if (this.#held.delete(delivery)) this.#updateCapacity();
    });
  }

  /** Waits for the result of an asynchronous `parse`, and calls the handler. */
  #handle({ job, status }: Attempt, delivery: Delivery): Promise<Result> {
    // If `parse` or a listener has outlasted the lock, the job may have been removed. The loss aborts the signal.
    const requireLock = () => delivery.isHeld() || job.signal.throwIfAborted();
    const start = (): Promise<Result> => {
      requireLock();
      if (this.listenerCount("active") > 0) {
        this.#notify(() => this.emit("active", job as Job<Data>));
        requireLock();
      }
      return this.#handlers.run(status, this.#handler, job as Job<Data>);
    };
    const parsing = job.data as Partial<PromiseLike<Data>> | null | undefined;
    if (typeof parsing?.then !== "function") return start();
    Object.assign(job, { data: undefined });
    return Promise.resolve(parsing).then((data) => {
      job.signal.throwIfAborted();
      Object.assign(job, { data });
      return start();
    });
  }

  /** See `FailedAttempt.hold`. `pause` and `close` wait for every job, so they end the hold. */
  async #hold(delivery: Delivery, waitMs: number): Promise<boolean> {
    const { signal } = this.#stopping;
    this.#held.add(delivery);
    this.#updateCapacity();
    await pause(waitMs, signal);
    return !signal.aborted && !this.#isPaused && delivery.isHeld();
  }

  /** Warns once, because another queue of the group or an earlier `setup` may have made the choice. */
  #warnIfDiscarded(jobId: string): void {
    if (this.#hasDiscarded || !this.#settings.latest?.discards) return;
    this.#hasDiscarded = true;
    const cause = `group ${this.group} does not copy failed jobs to a dead-letter topic`;
    const advice = "to keep later ones, call setup({ deadLetterTopic })";
    warn(`job ${jobId} of ${this.topic} is discarded, because ${cause}; ${advice}`);
  }

  #onLockLost(attempt: Attempt, why: Error): void {
    const job = attempt.job as Job<Data | undefined>;
    const { message, cause, code = null } = publicError(why) as QueueError;
    const text = `lost the lock of job ${job.id} of ${job.topic}: ${message}`;
    const error = new QueueError(text, { retriable: true, code, cause });
    attempt.lose(error);
    if (!this.#isForced) this.#notify(() => this.emit("lockLost", job, error) || warn(text));
  }

  /** Sets the job's data, and returns its retry policy. */
  #parseJob(job: Job, record: Delivery["record"]): RetryPolicy {
    try {
      if (job.value === null) throw new Error("the record has no value");
      const policy = readRetryPolicy(record);
      Object.assign(job, { data: this.#parse(job.value) });
      return policy;
    } catch (cause) {
      throw new UnrecoverableError(`cannot parse the job: ${publicError(cause).message}`, { cause });
    }
  }

  /** The permission to read the settings is optional, and the consumer reports what keeps the worker from starting. */
  #onSettingsError(failure: unknown): void {
    if (this.#isReady && !(failure instanceof ClientError && CANNOT_CONFIGURE.has(failure.kafkaCode))) {
      this.#reportOnce(publicError(failure));
    }
  }

  /** A permanent error at startup is a misconfiguration and closes the worker. All other errors are retried. */
  #onError(failure: unknown): void {
    const error = publicError(failure);
    if (this.#isReady || isRetriableError(failure)) return this.#reportOnce(error);
    if (this.#stopping.signal.aborted) return;
    const isAwaited = this.#readyWaiters.length > 0;
    this.#startFailure = error;
    void this.close(true);
    // Without a listener, this becomes an uncaught exception, as for a server that cannot listen.
    if (!isAwaited || this.listenerCount("error") > 0) queueMicrotask(() => this.emit("error", error));
  }

  #reportOnce(error: Error): void {
    const nowMs = nodeClock.monotonicMs();
    for (const [known, atMs] of this.#reported) if (nowMs - atMs > REPEAT_INTERVAL_MS) this.#reported.delete(known);
    if (this.#reported.has(error.message) || this.#disconnected.signal.aborted) return;
    this.#reported.set(error.message, nowMs);
    this.#report(error);
  }

  /** Emits in a microtask, so that an exception from the listener cannot interrupt the consumer. */
  #report(error: Error): void {
    queueMicrotask(() => {
      if (this.listenerCount("error") > 0) this.emit("error", error);
      else if (error instanceof QueueError && error.code === "RESULT_NOT_STORED") warn(error.message);
      else if (error instanceof QueueError) warn(`the worker of ${this.topic} is retrying: ${error.message}`);
      else warn(`error in the worker of ${this.topic}`, error);
    });
  }

  /**
   * Reports the rejection of an async listener like an exception.
   *
   * @internal
   */
  override [captureRejectionSymbol](error: Error, event: unknown, ..._: unknown[]): void {
    if (event !== "error") this.#report(publicError(error));
    else warn(`an error listener of the worker of ${this.topic} has failed`, publicError(error));
  }

  /** Emits an event, and reports an exception from a listener. */
  #notify(emit: () => void): void {
    try {
      emit();
    } catch (error) {
      this.#report(publicError(error));
    }
  }
}

export function parseJson<Data>(value: Buffer): Data {
  return JSON.parse(value.toString());
}

/** Resolves with whether the broker has confirmed it. It fails only together with the lock, which `onLost` reports. */
function acknowledge(delivery: Delivery, type: Acknowledgement): Promise<boolean> {
  return delivery.acknowledge(type).then(
    () => true,
    () => false,
  );
}

function warnOfMissingEvent(name: unknown): void {
  if (MISSING_EVENTS.has(name)) warn(`a worker never emits "${name}": ${MISSING_EVENTS.get(name)}`);
}
