import {
  ClientError,
  type Cluster,
  FreshRead,
  type RecordPosition,
  RecordSender,
  withDeadline,
  within,
} from "@chronik/client";
import { errorCodes } from "@chronik/kafka-protocol";
import { QueueError } from "./errors.ts";
import { type FirstWrite, findTopicId } from "./first-write.ts";
import { type JobRecord, memoryOf } from "./job-record.ts";
import { linkProblem, readScheduleLink, type ScheduleLink, scheduleTopicOf } from "./schedule-topic.ts";
import type { Compression } from "./types.ts";
import { WriteBudget } from "./write-budget.ts";

export interface WriterOptions {
  readonly compression: Compression;
  readonly bufferBytes: number;
  /** See `BudgetOptions`. */
  readonly acceptsBursts: boolean;
  readonly deadlineMs: number;
  readonly firstWrite: FirstWrite;
}

/** Lets the timeout of a single step, which names its cause, come before that of the whole write. */
const DEADLINE_GRACE_MS = 50;
/** One call fills at most this share of the buffer at a time, so that a large one neither fails nor blocks others. */
const BUFFER_SHARE = 0.25;
/** An empty topic takes the name that a restore needs, so creating one is not the first advice. */
const AFTER_DELETION =
  "if it was deleted by mistake, stop the producers and restore it from the backup; " +
  "otherwise setup() creates an empty one";

/**
 * Writes records to a queue's topic or its schedule topic.
 *
 * An ordinary topic with the schedule topic's name could accept jobs and never deliver them. The topics are therefore
 * checked before each scheduled write, so that nothing is written in vain, and after it, in case one was replaced.
 */
export class JobWriter {
  readonly #cluster: Cluster;
  readonly #topic: string;
  readonly #options: WriterOptions;
  readonly #immediate: RecordSender;
  readonly #scheduled: RecordSender;
  #wasLinked = false;
  /** Separate, so that a stalled schedule topic does not block immediate jobs. */
  readonly #immediateBudget: WriteBudget;
  readonly #scheduledBudget: WriteBudget;
  readonly #link = new FreshRead(() =>
    withDeadline(this.#options.deadlineMs, () => readScheduleLink(this.#cluster, this.#topic)),
  );

  constructor(cluster: Cluster, topic: string, options: WriterOptions) {
    this.#cluster = cluster;
    this.#topic = topic;
    this.#options = options;
    const { compression, deadlineMs, bufferBytes, acceptsBursts } = options;
    const budget = { limitBytes: bufferBytes, acceptsBursts, deadlineMs, fullError: () => this.#fullError() };
    this.#immediateBudget = new WriteBudget({ ...budget, callBytes: 1280 });
    this.#scheduledBudget = new WriteBudget({ ...budget, callBytes: 3072 });
    // The budgets limit the senders, and also cover the time that a record spends outside them.
    const limits = { deadlineMs, bufferBytes: Number.POSITIVE_INFINITY };
    // Automatic creation would replace a deleted queue with an ordinary topic, whose retention loses jobs.
    const onMissingTopic = () => options.firstWrite.repeat();
    const checkTopicId = (topicId: string) => options.firstWrite.repeatUnlessFor(topicId);
    this.#immediate = new RecordSender(cluster, topic, compression, { ...limits, onMissingTopic, checkTopicId });
    this.#scheduled = new RecordSender(cluster, scheduleTopicOf(topic), compression, {
      ...limits,
      createsTopic: false,
    });
  }

  /**
   * Writes the records in order. If the buffer is full or the cluster cannot schedule one of them, none is written.
   *
   * @throws ClientError or QueueError
   */
  write(records: readonly JobRecord[]): Promise<RecordPosition[]> {
    const needy = records.find(
      ({ scheduledId, schedulingFeature }) => scheduledId !== null || (schedulingFeature !== null && !this.#wasLinked),
    );
    const feature = needy?.schedulingFeature ?? null;
    const { bufferBytes } = this.#options;
    const { parts, largestBytes } = split(records, bufferBytes * BUFFER_SHARE);
    const budget = feature === null ? this.#immediateBudget : this.#scheduledBudget;
    return budget.run(largestBytes, () =>
      parts.length === 1 ? this.#writePart(records, feature) : this.#writeParts(parts, feature),
    );
  }

  async #writeParts(parts: readonly (readonly JobRecord[])[], feature: string | null): Promise<RecordPosition[]> {
    const positions: RecordPosition[][] = [];
    for (const part of parts) positions.push(await this.#writePart(part, feature));
    return positions.flat();
  }

  #writePart(records: readonly JobRecord[], feature: string | null): Promise<RecordPosition[]> {
    const { firstWrite, deadlineMs } = this.#options;
    const mustWait = firstWrite.mustWait(feature !== null);
    if (feature === null && !mustWait) return this.#send(records);
    const send = () => (feature === null ? this.#send(records) : this.#sendChecked(records, feature));
    return within(deadlineMs + DEADLINE_GRACE_MS * (mustWait ? 2 : 1), mustWait ? firstWrite.after(send) : send());
  }

  /** Not an async function, because a suspended one costs memory for each waiting call. */
  #send(records: readonly JobRecord[]): Promise<RecordPosition[]> {
    const sent = records.map((record) =>
      (record.scheduledId === null ? this.#immediate : this.#scheduled).send(record),
    );
    return sent.length === 1 ? sent[0]!.then(Array.of<RecordPosition>) : Promise.allSettled(sent).then(valuesOf);
  }

  async #sendChecked(records: readonly JobRecord[], feature: string): Promise<RecordPosition[]> {
    await this.#requireLink(feature, true);
    const positions = await this.#send(records).catch(async (error: unknown) => {
      if (records.some(({ scheduledId }) => scheduledId !== null)) this.#explainDenial(error, feature);
      // An ordinary topic may reject the scheduling headers.
      if (error instanceof ClientError && error.kafkaCode === errorCodes.INVALID_RECORD)
        await this.#requireLink(feature);
      throw error;
    });
    if (records.some(({ scheduledId }) => scheduledId !== null)) await this.#confirmWrite(feature);
    return positions;
  }

  /** Checks that the topic which has accepted the records is the schedule topic. */
  async #confirmWrite(feature: string): Promise<void> {
    const link = await this.#link.get();
    // If only the queue's topic has changed since the write, the jobs are stored, and wait for it.
    if (link.target === this.#topic) return;
    if (link.target !== undefined) return this.#checkLink(feature, link);
    // The deleted topic may have delivered the jobs, and a restore brings them back.
    this.#wasLinked = false;
    const problem = `the schedule topic ${scheduleTopicOf(this.#topic)} was deleted during the call`;
    const message = `${problem}, which may have taken effect; ${AFTER_DELETION}`;
    throw new QueueError(message, { retriable: true, code: "SCHEDULING_UNAVAILABLE" });
  }

  /** @throws ClientError for a denied write, whose own error names only one topic, whichever permission is missing. */
  #explainDenial(cause: unknown, feature: string): void {
    if (!(cause instanceof ClientError) || cause.kafkaCode !== errorCodes.TOPIC_AUTHORIZATION_FAILED) return;
    const need = `${feature} needs Write on both ${scheduleTopicOf(this.#topic)} and ${this.#topic}`;
    throw new ClientError(cause.code, `${cause.message}; ${need}`, { cause, kafkaCode: cause.kafkaCode });
  }

  /** @param recreatesTopic Whether to create a deleted topic again. After a write, that would hide the deletion. */
  async #requireLink(feature: string, recreatesTopic = false): Promise<void> {
    const { firstWrite, deadlineMs } = this.#options;
    let link = await this.#link.get();
    if (recreatesTopic && linkProblem(this.#topic, link) !== null && !firstWrite.readiness?.scheduleProblem) {
      if (lacksTopic(link)) await firstWrite.repeat();
      else
        await firstWrite.repeatUnlessFor(await withDeadline(deadlineMs, () => findTopicId(this.#cluster, this.#topic)));
      link = await this.#link.get();
    }
    this.#checkLink(feature, link);
  }

  /** @throws QueueError unless the two topics are linked. */
  #checkLink(feature: string, link: ScheduleLink): void {
    const problem = linkProblem(this.#topic, link);
    this.#wasLinked = problem === null;
    if (problem === null) return;
    const cause = this.#options.firstWrite.readiness?.scheduleProblem ?? null;
    const usual = lacksTopic(link) ? AFTER_DELETION : "call setup() to enable scheduling";
    const advice = cause === null ? usual : `it could not be enabled: ${cause}; call setup() once that has changed`;
    const message = `${feature} needs scheduling, but ${problem}; ${advice}`;
    throw new QueueError(message, { retriable: false, code: "SCHEDULING_UNAVAILABLE" });
  }

  #fullError(): QueueError {
    const waiting = `the jobs that wait for the cluster have used up bufferBytes (${this.#options.bufferBytes})`;
    const message = `queue ${this.#topic} is full: ${waiting}; wait for earlier calls before adding more`;
    return new QueueError(message, { retriable: true, code: "QUEUE_FULL" });
  }
}

function lacksTopic({ source, target }: ScheduleLink): boolean {
  return source === undefined || target === undefined;
}

/** Divides records into consecutive parts of at most `bytesMax`, or of one larger record. */
function split(records: readonly JobRecord[], bytesMax: number): { parts: JobRecord[][]; largestBytes: number } {
  const parts: JobRecord[][] = [];
  let bytes = 0;
  let largestBytes = 0;
  for (const record of records) {
    const size = memoryOf(record);
    if (parts.length === 0 || bytes + size > bytesMax) {
      parts.push([]);
      bytes = 0;
    }
    parts.at(-1)!.push(record);
    bytes += size;
    largestBytes = Math.max(largestBytes, bytes);
  }
  return { parts, largestBytes };
}

/** @throws The first failure. */
function valuesOf<Value>(results: readonly PromiseSettledResult<Value>[]): Value[] {
  return results.map((result) => {
    if (result.status === "rejected") throw result.reason;
    return result.value;
  });
}
