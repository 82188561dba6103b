import type { ConnectionOptions as TlsOptions } from "node:tls";
import type { OutcomeLimits } from "./outcomes/types.ts";

/** The credentials of a client: a user name and a password, or a function that returns an OAuth token. */
export type SaslOptions =
  | {
      readonly mechanism: "plain" | "scram-sha-256" | "scram-sha-512";
      readonly username: string;
      readonly password: string;
    }
  | {
      readonly mechanism: "oauthbearer";
      /** Returns the token. Called for every connection and reauthentication. */
      readonly oauthBearerProvider: () => Promise<{ value: string; extensions?: Record<string, string> }>;
    };

/**
 * The options that {@link Queue} and {@link Worker} share. They are named as in KafkaJS.
 *
 * You can pass one options object to both constructors, and each uses the options that it knows. For example, `signal`
 * closes only the worker, so its handlers can still add jobs while it shuts down. The exception is the worker's
 * `timeout`, which a queue rejects. An option that neither class knows is a `TypeError`, or a warning inside `ssl` and
 * `sasl`.
 *
 * @example
 * ```ts
 * const connection: ConnectionOptions = {
 *   brokers: ["kafka-1:9092", "kafka-2:9092"],
 *   ssl: true,
 *   sasl: { mechanism: "scram-sha-256", username: "mailer", password: process.env.KAFKA_PASSWORD! },
 * };
 * ```
 */
export interface ConnectionOptions {
  /** Bootstrap servers as `host:port`, in an array or separated by commas. */
  readonly brokers: readonly string[] | string;
  /** The client's name in the broker's logs and quotas. Default: `chronik-queue`. */
  readonly clientId?: string | undefined;
  /**
   * True to use TLS with the default CAs, or options of `tls.connect()` such as `ca`, `cert`, `key` and `servername`.
   * Default: no TLS.
   */
  readonly ssl?: boolean | TlsOptions | undefined;
  /** The credentials. Default: no authentication. */
  readonly sasl?: SaslOptions | undefined;
}

/** A compression codec. Workers read all of them. */
export type Compression = "none" | "gzip" | "snappy" | "lz4" | "zstd";

/** The options of a {@link Queue}. */
export interface QueueOptions<Data = unknown> extends ConnectionOptions {
  /** The codec with which jobs are written. Default: `none`. */
  readonly compression?: Compression | undefined;
  /** Encodes a job's data. Default: `JSON.stringify`. */
  readonly serialize?: ((data: Data) => string | Uint8Array) | undefined;
  /** Decodes the data of the jobs that the queue lists. Default: parses JSON. */
  readonly parse?: ((value: Buffer) => Data | Promise<Data>) | undefined;
  /**
   * The share group of the workers, which the queue sets up, inspects and pauses. Default: the name of the topic. If
   * that group is not in use and the topic has one other, the queue inspects and pauses that one.
   */
  readonly group?: string | undefined;
  /** Applies to every job and schedule that does not set the option itself. */
  readonly defaultJobOptions?: DefaultJobOptions | undefined;
  /** Milliseconds for which a `jobId` stays taken after its job has finished. Default: 300000 (five minutes). */
  readonly deduplicationWindow?: number | undefined;
  /**
   * Approximate memory for the jobs that wait for the cluster, beyond which `add` fails with the code `QUEUE_FULL`.
   * Default: 128 MiB, which the calls of one event loop turn may exceed.
   */
  readonly bufferBytes?: number | undefined;
  /** Milliseconds after which a call fails, including all its retries. Default: 60000. */
  readonly callTimeout?: number | undefined;
}

/** The wait before a failed job runs again. */
export interface BackoffOptions {
  /** An `exponential` backoff doubles with each attempt. */
  readonly type: "fixed" | "exponential";
  /** Milliseconds before the first retry. */
  readonly delay: number;
  /** Milliseconds at which an exponential backoff stops growing. Default for the backoff of a job: a year. */
  readonly maxDelay?: number | undefined;
  /**
   * The largest share, from 0 to 1, by which each delay is randomly shortened. Only the backoff of a job can have it.
   * Default: 0.
   */
  readonly jitter?: number | undefined;
}

/**
 * The options of {@link Queue.setup}. An omitted option keeps its current value, which at first is the default.
 *
 * The broker stores `attempts`, `backoff`, `lockDuration` and `deadLetterTopic` with the group. Its `attempts` and
 * `backoff` apply to jobs that have none of their own, such as those of other producers. For values beyond the broker's
 * limits, use the queue's `defaultJobOptions`.
 */
export interface SetupOptions {
  /** The share group of the workers. Default: the queue's `group`. */
  readonly group?: string | undefined;
  /**
   * Number of partitions of the topic. If the topic exists with fewer and has never had a job, as after the start of a
   * worker, the missing ones are added. If it has had a job, the call only warns. Default: the cluster's.
   */
  readonly partitions?: number | undefined;
  /**
   * Number of replicas of the topics that are created. If the queue's topic exists with fewer, the call only warns.
   * Default: the cluster's.
   */
  readonly replicationFactor?: number | undefined;
  /** Maximum number of deliveries of a job. Brokers allow 2 to 10 by default. Default: 5. */
  readonly attempts?: number | undefined;
  /**
   * The wait before a failed job is delivered again, or false to remove it. A number is a fixed delay in milliseconds.
   * Changing the `delay` resets an omitted `maxDelay`. Brokers allow up to 60 seconds by default. Default: none.
   */
  readonly backoff?: number | false | BackoffOptions | undefined;
  /**
   * Milliseconds after which the job of an unresponsive worker is delivered again. Brokers allow 15 to 60 seconds by
   * default. Default: 30000.
   */
  readonly lockDuration?: number | undefined;
  /**
   * The topic for jobs that have failed for good, or false to discard them. Its name needs the cluster's prefix, by
   * default `dlq.`. Redrive before you change it, because only the current topic is read. Default: `dlq.<topic>`.
   */
  readonly deadLetterTopic?: string | false | undefined;
  /** Creates the topic for the outcomes of jobs with `keepOutcome`, or changes its limits. */
  readonly outcomes?: OutcomeLimits | undefined;
}

/**
 * The options of a job that can also be set for a whole queue, as its `defaultJobOptions`. An option that a job leaves
 * undefined keeps the queue's value, so pass null to turn off one such as `delay`. Headers are merged.
 *
 * Some options need scheduling, which Apache Kafka does not have.
 */
export interface DefaultJobOptions {
  /** A label, which the handler can read as `job.name`. Default: none. */
  readonly name?: string | null | undefined;
  /**
   * Maximum number of attempts, which may exceed the group's. Null and numbers below 1 mean one attempt. Default: the
   * group's, which is 5 unless you change it.
   */
  readonly attempts?: number | null | undefined;
  /**
   * The wait before a retry, which may exceed the group's limit. A number is a fixed delay in milliseconds. Needs
   * scheduling if it is positive. Default: the group's, which is none unless you change it.
   */
  readonly backoff?: number | BackoffOptions | false | null | undefined;
  /**
   * Selects the partition, but does not order or deduplicate jobs. A job with a key waits until its partition is
   * available. One without a key goes to any partition that has a leader, unless an interrupted request may already
   * have written it.
   */
  readonly key?: string | Uint8Array | null | undefined;
  /**
   * Headers for the job's record. The `chronik-…` names that the queue itself uses are rejected. Workers decode keys
   * and headers as UTF-8, so encode binary values as text.
   */
  readonly headers?: Readonly<Record<string, string | Uint8Array>> | undefined;
  /**
   * Milliseconds until the job is due, or until a schedule starts, up to ten years. Needs scheduling if it is positive.
   * Default: none.
   */
  readonly delay?: number | null | undefined;
  /**
   * Whether the worker stores the job's result or last error, for {@link Queue.waitUntilFinished} and
   * {@link Queue.getOutcome}. A result is stored as JSON, whatever the queue's `serialize` is. Default: false.
   */
  readonly keepOutcome?: boolean | undefined;
  /**
   * How long a `jobId` stays taken after its job has completed. It has no effect on a job without a `jobId`. Default:
   * `deduplicationWindow`.
   */
  readonly removeOnComplete?: RemovalOption | undefined;
  /** Like `removeOnComplete`, for a job that has failed for good. The job still becomes a dead letter. */
  readonly removeOnFail?: RemovalOption | undefined;
}

/**
 * How long a `jobId` stays taken after its job has finished:
 *
 * - `true`, `0` and `{ count: 0 }` free it at once.
 * - `{ age }` frees it after that many seconds, whatever the `count` beside it.
 * - `false` frees it after `deduplicationWindow`.
 * - A positive count without an `age` is a `TypeError` for a job with a `jobId`.
 */
export type RemovalOption =
  | boolean
  | number
  | { readonly age?: number | undefined; readonly count?: number | undefined; readonly limit?: number | undefined }
  | null;

/** The options of {@link Queue.upsertSchedule}. */
export interface ScheduleOptions extends DefaultJobOptions {
  /**
   * Instead of `delay`, the due time by the cluster's clock. A number is in milliseconds since the Unix epoch. Needs
   * scheduling.
   */
  readonly runAt?: Date | number | undefined;
}

/**
 * The options of {@link Queue.add}. They include `runAt` and all {@link DefaultJobOptions}, such as `name`, `delay`,
 * `attempts` and `backoff`.
 */
export interface JobOptions extends ScheduleOptions {
  /**
   * The job's id, of up to 256 bytes. While it is taken, adding another job with it does nothing. It is taken until the
   * job has finished, and then for `deduplicationWindow`, or as `removeOnComplete` and `removeOnFail` say. An id that
   * the queue can also generate, such as `0:17`, is a `TypeError`. Needs scheduling.
   */
  readonly jobId?: string | undefined;
  /** Instead of `jobId`, deduplicates, throttles or debounces jobs as in BullMQ. Needs scheduling. */
  readonly deduplication?: DeduplicationOptions | null | undefined;
}

/** Makes `add` ignore a job, or replace an earlier one, while that earlier job holds the same id. */
export interface DeduplicationOptions {
  /** The deduplication id, of up to 230 bytes. */
  readonly id: string | number;
  /** Milliseconds after `add` for which the job holds the id. Default: until it has completed or failed for good. */
  readonly ttl?: number | null | undefined;
  /** Whether each duplicate restarts `ttl`. Default: false. */
  readonly extend?: boolean | undefined;
  /** Whether a duplicate replaces the job, including its due time, if that is still delayed. Default: false. */
  readonly replace?: boolean | undefined;
}

/**
 * When a repeating job is due:
 *
 * - `cron` has five fields, or six with seconds first. `tz` is an IANA time zone, by default UTC.
 * - `every` is an interval in milliseconds, of at least 100. The first job is due after one interval.
 */
export type ScheduleRule =
  | { readonly cron: string; readonly tz?: string | null | undefined; readonly every?: null | undefined }
  | { readonly every: number; readonly cron?: null | undefined; readonly tz?: null | undefined };

/** The result of {@link Queue.add}. */
export interface AddedJob {
  /**
   * The `jobId`, a generated id if the job has a delay or `deduplication`, and otherwise `<partition>:<offset>`. For a
   * duplicate, it is the id of the earlier job.
   */
  readonly id: string;
  /**
   * The job's partition, or -1 if it reaches the topic later because of `delay`, `runAt`, `jobId` or `deduplication`.
   */
  readonly partition: number;
  /** The job's offset, or -1 if `partition` is -1. */
  readonly offset: number;
  /** Whether the job was not added because its `jobId` or its deduplication id is taken. */
  readonly deduplicated: boolean;
  /** Tells this job apart from others with its id, for `waitUntilFinished`. Present only with `keepOutcome`. */
  readonly runId?: string;
}
