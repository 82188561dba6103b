import { EventEmitter } from "node:events";
import { inspect } from "node:util";
import {
  type Acknowledgement,
  Backoff,
  ClientError,
  type Cluster,
  type Delivery,
  isRetriableError,
  pause,
  ShareConsumer,
} from "@chronik/client";
import { nodeClock } from "@chronik/common";
import { errorCodes } from "@chronik/kafka-protocol";
import { checkName, connect, publicError } from "./connect.ts";
import { QueueError, UnrecoverableError } from "./errors.ts";
import { toJob } from "./job.ts";
import { startFromBeginning } from "./setup.ts";
import type { Handler, Job, WorkerEvents, WorkerOptions } from "./worker-types.ts";

/** An error that keeps occurring is reported at most this often. */
const REPEAT_INTERVAL_MS = 30_000;
/** The errors of a worker that may not or cannot configure its group, but may still be able to join it. */
const CANNOT_CONFIGURE: ReadonlySet<number | null> = new Set([
  errorCodes.GROUP_AUTHORIZATION_FAILED,
  errorCodes.INVALID_CONFIG,
  errorCodes.INVALID_REQUEST,
  errorCodes.POLICY_VIOLATION,
]);

type Outcome<Result> =
  | { readonly type: "accept"; readonly result: Result }
  | { readonly type: Exclude<Acknowledgement, "accept">; readonly error: Error };

/** Runs a handler for the jobs of a topic. It starts at once, and keeps the process alive until closed. */
export class Worker<Data = unknown, Result = unknown> extends EventEmitter<WorkerEvents<Data, Result>> {
  readonly topic: string;
  readonly group: string;
  readonly #handler: Handler<Data, Result>;
  readonly #parse: (value: Buffer) => Data;
  readonly #signal: AbortSignal | undefined;
  readonly #onAbort = (): void => void this.close();
  /** Aborted when the worker starts to close. */
  readonly #stopping = new AbortController();
  /** When each recent error message was reported. */
  readonly #reported = new Map<string, number>();
  readonly #readyWaiters: { resolve(): void; reject(error: Error): void }[] = [];
  readonly #pauseWaiters: (() => void)[] = [];
  #consumer: ShareConsumer | null = null;
  #concurrency = 1;
  #isReady = false;
  #isPaused = false;
  #isForced = false;
  #startFailure: Error | null = null;
  #closing: Promise<void> | null = null;

  /** @throws TypeError if an option is invalid. */
  constructor(topic: string, handler: Handler<Data, Result>, options: WorkerOptions<Data>) {
    super();
    this.topic = checkName("topic", topic);
    if (typeof handler !== "function") throw new TypeError("the handler must be a function");
    const cluster = connect(options, this.#stopping.signal);
    const { group = topic, concurrency = 1, parse = parseJson, fromBeginning = true, signal } = options;
    this.group = checkName("group", group);
    this.concurrency = concurrency;
    this.#handler = handler;
    this.#parse = parse;
    this.#signal = signal;
    signal?.addEventListener("abort", this.#onAbort);
    if (signal?.aborted) void this.close();
    else this.#start(cluster, fromBeginning).catch((error) => this.#onError(error));
  }

  /** Maximum number of jobs in progress. It can be changed while the worker runs. */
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
   * @throws QueueError if the cluster rejects the worker, or the worker is closed first.
   */
  waitUntilReady(): Promise<void> {
    if (this.#isReady) return Promise.resolve();
    if (this.#startFailure !== null) return Promise.reject(this.#startFailure);
    return new Promise((resolve, reject) => this.#readyWaiters.push({ resolve, reject }));
  }

  /** Stops acquiring jobs. Resolves when the jobs in progress have finished, or when the worker is resumed. */
  pause(): Promise<void> {
    this.#isPaused = true;
    this.#updateCapacity();
    return new Promise((resolve) => {
      this.#pauseWaiters.push(resolve);
      void Promise.resolve(this.#consumer?.drained()).then(resolve);
    });
  }

  resume(): void {
    this.#isPaused = false;
    this.#updateCapacity();
    for (const resolve of this.#pauseWaiters.splice(0)) resolve();
  }

  /**
   * Stops acquiring jobs, waits for those in progress, and disconnects. With `force`, which may follow a graceful call,
   * it aborts their signals and disconnects at once, and the broker delivers them again.
   */
  close(force = false): Promise<void> {
    this.#closing ??= this.#close();
    if (force) {
      this.#isForced = true;
      this.#consumer?.destroy();
    }
    return this.#closing;
  }

  async #close(): Promise<void> {
    this.#signal?.removeEventListener("abort", this.#onAbort);
    this.#stopping.abort();
    this.#startFailure ??= new QueueError("the worker was closed before it was ready", { retriable: false });
    for (const { reject } of this.#readyWaiters.splice(0)) reject(this.#startFailure);
    await this.#consumer?.close();
    this.#notify(() => this.emit("closed"));
  }

  async #start(cluster: Cluster, fromBeginning: boolean): Promise<void> {
    if (fromBeginning) await this.#configureGroup(cluster);
    cluster.close();
    if (this.#stopping.signal.aborted) return;
    this.#consumer = new ShareConsumer(cluster, {
      group: this.group,
      topics: [this.topic],
      capacity: 0,
      onDelivery: (delivery) => void this.#process(delivery),
      onError: (error) => this.#onError(error),
      onAssignment: () => this.#onJoined(),
    });
    this.#updateCapacity();
  }

  async #configureGroup(cluster: Cluster): Promise<void> {
    const { signal } = this.#stopping;
    const backoff = new Backoff((error) => this.#onError(error));
    while (!signal.aborted) {
      try {
        await startFromBeginning(cluster, this.group);
        return;
      } catch (error) {
        if (signal.aborted) return;
        if (error instanceof ClientError && CANNOT_CONFIGURE.has(error.kafkaCode)) {
          return warn(
            `${error.message}. If group ${this.group} is new, it skips the jobs that are already in the topic unless ` +
              "its share.auto.offset.reset is earliest. Set fromBeginning to false to skip this check.",
          );
        }
        if (!isRetriableError(error)) throw error;
        await pause(backoff.fail(error), signal);
      }
    }
  }

  #updateCapacity(): void {
    if (this.#consumer !== null) this.#consumer.capacity = this.#isPaused ? 0 : this.#concurrency;
  }

  #onJoined(): void {
    if (this.#isReady || this.#stopping.signal.aborted) return;
    this.#isReady = true;
    for (const { resolve } of this.#readyWaiters.splice(0)) resolve();
    this.#notify(() => this.emit("ready"));
  }

  async #process(delivery: Delivery): Promise<void> {
    const lost = new AbortController();
    const job: Job<Data | undefined> = toJob(delivery, lost.signal);
    delivery.signal.addEventListener("abort", () => this.#onLockLost(job, lost, delivery.signal.reason));
    const outcome = await this.#run(job);
    // An acknowledgement fails only together with the lock, which the listener above reports.
    const isConfirmed = await delivery.acknowledge(outcome.type).then(
      () => true,
      () => false,
    );
    if (outcome.type === "accept") {
      if (isConfirmed) this.#notify(() => this.emit("completed", job as Job<Data>, outcome.result));
    } else if (!isCausedBy(outcome.error, lost.signal)) {
      const { error } = outcome;
      this.#notify(() => this.emit("failed", job, error) || warn(`job ${job.id} of ${job.topic} failed`, error));
    }
  }

  #onLockLost(job: Job<Data | undefined>, lost: AbortController, why: Error): void {
    const { message, cause, code = null } = publicError(why) as QueueError;
    const text = `lost the lock of job ${job.id} of ${job.topic}: ${message}`;
    const error = new QueueError(text, { retriable: true, code, cause });
    lost.abort(error);
    if (!this.#isForced) this.#notify(() => this.emit("lockLost", job, error) || warn(text));
  }

  async #run(job: Job<Data | undefined>): Promise<Outcome<Result>> {
    try {
      Object.assign(job, { data: this.#parseValue(job) });
      this.#notify(() => this.emit("active", job as Job<Data>));
      return { type: "accept", result: await this.#handler(job as Job<Data>) };
    } catch (thrown) {
      const error = publicError(thrown);
      // The name also matches the class of another copy of this package, and that of BullMQ.
      const isUnrecoverable = error instanceof UnrecoverableError || error.name === "UnrecoverableError";
      return { type: isUnrecoverable ? "reject" : "release", error };
    }
  }

  #parseValue({ value }: Job): Data {
    try {
      if (value === null) throw new Error("the record has no value");
      return this.#parse(value);
    } catch (cause) {
      throw new UnrecoverableError(`cannot parse the job: ${publicError(cause).message}`, { cause });
    }
  }

  /** A permanent error at startup is a misconfiguration and closes the worker. All other errors are retried. */
  #onError(failure: unknown): void {
    const error = publicError(failure);
    if (this.#isReady || isRetriableError(failure)) {
      if (!this.#isRepeated(error.message)) this.#report(error);
      return;
    }
    if (this.#stopping.signal.aborted) return;
    const isAwaited = this.#readyWaiters.length > 0;
    this.#startFailure = error;
    void this.close(true);
    // Without a listener, this becomes an uncaught exception, as for a server that cannot listen.
    if (!isAwaited || this.listenerCount("error") > 0) queueMicrotask(() => this.emit("error", error));
  }

  #isRepeated(message: string): boolean {
    const nowMs = nodeClock.monotonicMs();
    for (const [known, atMs] of this.#reported) if (nowMs - atMs > REPEAT_INTERVAL_MS) this.#reported.delete(known);
    if (this.#reported.has(message)) return true;
    this.#reported.set(message, nowMs);
    return false;
  }

  /** Emits in a microtask, so that an exception from the listener cannot interrupt the consumer. */
  #report(error: Error): void {
    queueMicrotask(() => {
      if (this.listenerCount("error") > 0) this.emit("error", error);
      else if (error instanceof QueueError) warn(`the worker of ${this.topic} is retrying: ${error.message}`);
      else warn(`error in the worker of ${this.topic}`, error);
    });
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

function parseJson<Data>(value: Buffer): Data {
  return JSON.parse(value.toString());
}

/** Whether the handler merely stopped because its signal was aborted. */
function isCausedBy(error: Error, signal: AbortSignal): boolean {
  return signal.aborted && (error === signal.reason || error.cause === signal.reason);
}

/** Reports what no listener handles. */
function warn(message: string, error?: Error): void {
  process.emitWarning(message, { type: "QueueWarning", ...(error && { detail: error.stack ?? error.message }) });
}
