import { type Cluster, RecordSender, withRetries } from "@chronik/client";
import { checkName, connect, publicError } from "./connect.ts";
import { QueueError } from "./errors.ts";
import { toAddedJob, toRecord } from "./job-record.ts";
import { checkOptionNames, JOB_OPTIONS } from "./option-names.ts";
import { setUp } from "./setup.ts";
import type { AddedJob, Compression, JobOptions, QueueOptions, SetupOptions } from "./types.ts";

const COMPRESSIONS: readonly Compression[] = ["none", "gzip", "snappy", "lz4", "zstd"];
const BULK_OPTIONS = ["data", ...JOB_OPTIONS];

/** Adds jobs to a topic. It connects on first use, and keeps the process alive until it is closed. */
export class Queue<Data = unknown> {
  readonly topic: string;
  readonly #cluster: Cluster;
  readonly #sender: RecordSender;
  readonly #serialize: (data: Data) => string | Uint8Array;
  readonly #disconnected = new AbortController();
  readonly #pending = new Set<Promise<unknown>>();
  #isClosing = false;

  /** @throws TypeError if an option is invalid. */
  constructor(topic: string, options: QueueOptions<Data>) {
    this.topic = checkName("topic", topic);
    this.#cluster = connect(options, this.#disconnected.signal);
    const { compression = "none", serialize = JSON.stringify } = options;
    if (!COMPRESSIONS.includes(compression))
      throw new TypeError(`compression must be one of ${COMPRESSIONS.join(", ")}`);
    this.#sender = new RecordSender(this.#cluster, topic, compression);
    this.#serialize = serialize;
  }

  /**
   * Creates the topic and its dead-letter topic if they are missing, and configures the workers' share group. It is
   * safe to call at every start.
   */
  setup(options: SetupOptions = {}): Promise<void> {
    return this.#track(() => withRetries(() => setUp(this.#cluster, this.topic, options)));
  }

  /**
   * Adds a job, and resolves when all in-sync replicas have it. Retries for a minute without creating duplicates.
   *
   * @throws QueueError. If it is `retriable`, the job may have been added.
   */
  async add(data: Data, options: JobOptions = {}): Promise<AddedJob> {
    checkOptionNames("add(data, options)", options, JOB_OPTIONS);
    return (await this.addBulk([{ ...options, data }]))[0]!;
  }

  /** Adds several jobs. This is not atomic: if it fails, some of them may have been added. */
  addBulk(jobs: readonly ({ readonly data: Data } & JobOptions)[]): Promise<AddedJob[]> {
    return this.#track(async () => {
      for (const job of jobs) checkOptionNames("addBulk(jobs)", job, BULK_OPTIONS);
      const records = jobs.map((job) => toRecord(this.#serialize(job.data), job));
      const results = await Promise.allSettled(records.map((record) => this.#sender.send(record)));
      return results.map((result) => {
        if (result.status === "rejected") throw result.reason;
        return toAddedJob(result.value);
      });
    });
  }

  /** Waits for the calls in progress, and disconnects. With `force`, those calls fail instead. */
  async close(force = false): Promise<void> {
    this.#isClosing = true;
    if (!force) await Promise.allSettled(this.#pending);
    this.#disconnected.abort();
  }

  async #track<Result>(start: () => Promise<Result>): Promise<Result> {
    if (this.#isClosing) throw new QueueError(`queue ${this.topic} is closed`, { retriable: false });
    const call = start();
    this.#pending.add(call);
    try {
      return await call;
    } catch (error) {
      throw publicError(error);
    } finally {
      this.#pending.delete(call);
    }
  }
}
