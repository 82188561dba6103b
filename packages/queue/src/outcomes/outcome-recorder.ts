import {
  ClientError,
  type Cluster,
  type Delivery,
  FreshRead,
  isBufferFull,
  outcomeRecord,
  QUEUE_HEADERS,
  withDeadline,
} from "@chronik/client";
import { errorCodes, metadata } from "@chronik/kafka-protocol";
import { publicError } from "../connect.ts";
import { QueueError } from "../errors.ts";
import { describeError, toReadableError } from "../failure-records.ts";
import { isOutage, WRITE_TIMEOUT_MS } from "../failure-writer.ts";
import { retryHeader } from "../job.ts";
import type { Job } from "../worker-types.ts";
import { OutcomeWriter } from "./outcome-writer.ts";

export interface FinishedJob {
  readonly delivery: Delivery;
  readonly job: Pick<Job, "id" | "name" | "attemptsMade">;
  readonly runId: string;
  readonly end: { readonly result: unknown } | { readonly error: Error };
  /** See `FailedAttempt.hold`. */
  hold(waitMs: number): Promise<boolean>;
}

type Fields = Omit<Parameters<typeof outcomeRecord>[1], "id" | "name" | "attemptsMade">;

/** Leaves space for the other fields within the default `max.message.bytes`, and within the smallest segment. */
const RESULT_BYTES_MAX = 1_000_000;
const RETRY_MS = 1000;
const COMPLETED: Fields = { state: "completed", result: null, resultError: null, error: null, stack: null };

/** Stores the outcomes of a worker's jobs before they are acknowledged, so that a crash cannot lose one. */
export class OutcomeRecorder {
  readonly #topic: string;
  readonly #group: string;
  readonly #onError: (error: Error) => void;
  readonly #writer: OutcomeWriter;
  readonly #topicId: FreshRead<string>;

  constructor(cluster: Cluster, topic: string, group: string, onError: (error: Error) => void) {
    this.#topic = topic;
    this.#group = group;
    this.#onError = onError;
    this.#writer = new OutcomeWriter(cluster, topic, WRITE_TIMEOUT_MS);
    this.#topicId = new FreshRead(() => withDeadline(WRITE_TIMEOUT_MS, () => readTopicId(cluster, topic)));
  }

  /**
   * Never rejects. During an outage it keeps the job and retries, so that the handler does not have to run again. If
   * the outcome cannot be stored, it reports that, and the job finishes without one.
   */
  async store(finished: FinishedJob): Promise<void> {
    let fields = this.#fieldsOf(finished);
    for (;;) {
      try {
        return await this.#write(finished, fields);
      } catch (error) {
        if (
          fields.result !== null &&
          error instanceof ClientError &&
          error.kafkaCode === errorCodes.MESSAGE_TOO_LARGE
        ) {
          fields = this.#withoutResult(finished, `it is too large: ${error.message}`);
          continue;
        }
        if (isOutage(error) || isBufferFull(error)) {
          this.#report(`cannot store the outcome of a job of ${this.#topic} yet`, error);
          if (await finished.hold(RETRY_MS)) continue;
        }
        // After the loss of the lock, which the worker reports, the job runs again.
        if (finished.delivery.isHeld()) this.#report(`${this.#nameOf(finished)} ends without an outcome`, error);
        return;
      }
    }
  }

  /** Writes nothing without the lock, because the outcome could replace that of the worker that has the job now. */
  async #write({ delivery, job, runId }: FinishedJob, fields: Fields): Promise<void> {
    const [topicId] = await Promise.all([this.#topicId.get(), this.#writer.prepare()]);
    if (!(await delivery.checkHeld())) return;
    const { partition, offset } = delivery.record;
    const redriveId = retryHeader(delivery.record, QUEUE_HEADERS.redriveId);
    const outcome = { id: job.id, name: job.name, attemptsMade: job.attemptsMade + 1, ...fields };
    await this.#writer.write(outcomeRecord(this.#group, outcome, { runId, topicId, partition, offset, redriveId }));
  }

  #fieldsOf(finished: FinishedJob): Fields {
    const { end } = finished;
    if ("error" in end) {
      const { message, stack } = describeError(end.error);
      return { ...COMPLETED, state: "failed", error: message, stack };
    }
    if (end.result === undefined) return COMPLETED;
    let json: string | undefined;
    try {
      json = JSON.stringify(end.result);
    } catch (thrown) {
      return this.#withoutResult(finished, `it is not JSON: ${describeError(toReadableError(thrown)).message}`);
    }
    if (json === undefined) return this.#withoutResult(finished, `it is a ${typeof end.result}, which is not JSON`);
    const result = Buffer.from(json);
    if (result.length <= RESULT_BYTES_MAX) return { ...COMPLETED, result };
    return this.#withoutResult(finished, `it has ${result.length} bytes, and the limit is ${RESULT_BYTES_MAX}`);
  }

  #withoutResult(finished: FinishedJob, reason: string): Fields {
    const resultError = `the result of ${this.#nameOf(finished)} was not stored, because ${reason}`;
    this.#onError(new QueueError(resultError, { retriable: false, code: "RESULT_NOT_STORED" }));
    return { ...COMPLETED, resultError };
  }

  #nameOf({ job }: FinishedJob): string {
    return `job ${job.id} of ${this.#topic}`;
  }

  #report(what: string, failure: unknown): void {
    const { message, cause, retriable = false, code = null } = publicError(failure) as QueueError;
    this.#onError(new QueueError(`${what}: ${message}`, { retriable, code, cause }));
  }
}

async function readTopicId(cluster: Cluster, topic: string): Promise<string> {
  const described = (await cluster.describe([topic])).topics[0]!;
  cluster.checkResponse(metadata, `topic ${topic}`, described);
  return described.topicId;
}
