import { type Cluster, isBufferFull, type RecordPosition, RecordSender, withDeadline, within } from "@chronik/client";
import { QueueError } from "./errors.ts";
import { type JobRecord, sizeOf } from "./job-record.ts";
import { linkProblem, readScheduleLink, scheduleTopicOf } from "./schedule-topic.ts";
import type { Compression } from "./types.ts";

export interface WriterOptions {
  readonly compression: Compression;
  readonly bufferBytes: number;
  readonly deadlineMs: number;
}

/** Lets the timeout of a single step, which names its cause, come before that of the whole write. */
const DEADLINE_GRACE_MS = 50;
/** One call fills at most this share of the buffer at a time, so that a large one neither fails nor blocks others. */
const BUFFER_SHARE = 0.25;

/**
 * Writes records to a queue's topic or its schedule topic.
 *
 * An ordinary topic with the schedule topic's name would accept jobs and never deliver them. The topics are therefore
 * checked before each scheduled write, so that nothing is written in vain, and after it, in case one was replaced.
 */
export class JobWriter {
  /** Why the last `setup` of this process could not enable scheduling. */
  setupProblem: string | null = null;
  readonly #cluster: Cluster;
  readonly #topic: string;
  readonly #options: WriterOptions;
  readonly #immediate: RecordSender;
  readonly #scheduled: RecordSender;
  #wasLinked = false;
  /** Size of the records that wait for a check, and are therefore in no sender's buffer. */
  #uncheckedBytes = 0;
  #runningCheck: Promise<unknown> = Promise.resolve();
  #nextCheck: Promise<string | null> | null = null;

  constructor(cluster: Cluster, topic: string, options: WriterOptions) {
    this.#cluster = cluster;
    this.#topic = topic;
    this.#options = options;
    const { compression, ...limits } = options;
    this.#immediate = new RecordSender(cluster, topic, compression, limits);
    this.#scheduled = new RecordSender(cluster, scheduleTopicOf(topic), compression, {
      ...limits,
      createsTopic: false,
    });
  }

  /**
   * Writes the records in order. If the cluster cannot schedule one of them, none is written.
   *
   * @throws ClientError or QueueError
   */
  async write(records: readonly JobRecord[]): Promise<RecordPosition[]> {
    const needy = records.find(
      ({ scheduledId, schedulingFeature }) => scheduledId !== null || (schedulingFeature !== null && !this.#wasLinked),
    );
    const feature = needy?.schedulingFeature ?? null;
    const timeoutMs = this.#options.deadlineMs + DEADLINE_GRACE_MS;
    let positions: RecordPosition[] = [];
    for (const part of split(records, this.#options.bufferBytes * BUFFER_SHARE)) {
      const written = feature === null ? this.#send(part) : within(timeoutMs, this.#sendChecked(part, feature));
      positions = positions.concat(await written);
    }
    return positions;
  }

  async #send(records: readonly JobRecord[]): Promise<RecordPosition[]> {
    const results = await Promise.allSettled(
      records.map((record) => (record.scheduledId === null ? this.#immediate : this.#scheduled).send(record)),
    );
    return results.map((result) => {
      if (result.status === "fulfilled") return result.value;
      throw isBufferFull(result.reason) ? this.#fullError() : result.reason;
    });
  }

  async #sendChecked(records: readonly JobRecord[], feature: string): Promise<RecordPosition[]> {
    const bytes = records.reduce((sum, record) => sum + sizeOf(record), 0);
    if (this.#uncheckedBytes > 0 && this.#uncheckedBytes + bytes > this.#options.bufferBytes) throw this.#fullError();
    this.#uncheckedBytes += bytes;
    try {
      await this.#requireLink(feature);
    } finally {
      this.#uncheckedBytes -= bytes;
    }
    const positions = await this.#send(records);
    if (records.some(({ scheduledId }) => scheduledId !== null)) await this.#requireLink(feature);
    return positions;
  }

  async #requireLink(feature: string): Promise<void> {
    const problem = await this.#check();
    this.#wasLinked = problem === null;
    if (problem === null) return;
    const advice =
      this.setupProblem === null
        ? "call setup() first. Apache Kafka and older versions of Chronik do not support scheduling"
        : `setup() could not enable it: ${this.setupProblem}`;
    const message = `${feature} needs scheduling, but ${problem}; ${advice}`;
    throw new QueueError(message, { retriable: false, code: "SCHEDULING_UNAVAILABLE" });
  }

  /** Returns the result of a check that starts after this call. Concurrent callers share it, and resume in order. */
  #check(): Promise<string | null> {
    this.#nextCheck ??= this.#runningCheck.then(async () => {
      this.#nextCheck = null;
      const link = withDeadline(this.#options.deadlineMs, () => readScheduleLink(this.#cluster, this.#topic));
      this.#runningCheck = Promise.allSettled([link]);
      return linkProblem(this.#topic, await link);
    });
    return this.#nextCheck;
  }

  #fullError(): QueueError {
    const waiting = `${this.#options.bufferBytes} bytes of jobs (bufferBytes) are waiting for the cluster`;
    const message = `queue ${this.#topic} is full: ${waiting}; wait for earlier calls before adding more`;
    return new QueueError(message, { retriable: true, code: "QUEUE_FULL" });
  }
}

/** Yields consecutive parts of at most `bytesMax`, or of one larger record. */
function* split(records: readonly JobRecord[], bytesMax: number): Generator<readonly JobRecord[]> {
  let [start, bytes] = [0, 0];
  for (const [index, record] of records.entries()) {
    const size = sizeOf(record);
    if (index > start && bytes + size > bytesMax) {
      yield records.slice(start, index);
      [start, bytes] = [index, 0];
    }
    bytes += size;
  }
  if (start < records.length) yield records.slice(start);
}
