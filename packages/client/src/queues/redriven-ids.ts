/** Lets a dead job take its `jobId` again when it is sent back, so that it does not run beside another job with it. */
import { type DecodedRecord, errorCodes } from "@chronik/kafka-protocol";
import { ClientError } from "../client-error.ts";
import { type Cluster, withRetries } from "../cluster.ts";
import { FreshRead } from "../fresh-read.ts";
import type { SentRecord } from "../records/record-sender.ts";
import { isTooLarge } from "../records/write-batch.ts";
import { jobIdIn, textOf } from "./dead-letter-headers.ts";
import { deadJobIdReleases, holdingRecord, writeChanges } from "./delayed-job-changes.ts";
import { unlessDenied } from "./inspection.ts";
import { findJob } from "./jobs.ts";
import { QUEUE_HEADERS, type QueueName } from "./names.ts";
import { readScheduler } from "./schedules.ts";

export class RedrivenIds {
  readonly #cluster: Cluster;
  readonly #queue: QueueName;
  /** An ordinary topic with the schedule topic's name would accept the jobs, and never deliver them. */
  readonly #canSchedule: FreshRead<boolean>;

  constructor(cluster: Cluster, queue: QueueName) {
    this.#cluster = cluster;
    this.#queue = queue;
    const read = () => unlessDenied(readScheduler(cluster, queue.topic));
    this.#canSchedule = new FreshRead(async () => (await withRetries(read)) !== null);
  }

  /**
   * Sends a job with a `jobId` through the schedule topic, where it takes that id. Returns false if the caller has to
   * write the job to the queue's topic: it has no `jobId`, the client may not schedule it, or its id is taken by a job
   * that the group has finished or does not run.
   *
   * @throws ClientError, with the code `INVALID_RECORD` if the group has an unfinished job with the id.
   */
  async send(letter: DecodedRecord, record: SentRecord): Promise<boolean> {
    const id = textOf(letter.headers, QUEUE_HEADERS.keepIdMs) === null ? null : jobIdIn(letter.headers);
    if (id === null) return false;
    if ((await this.#canSchedule.get()) && (await this.#schedule(id, letter, record))) return true;
    const find = () => findJob(this.#cluster, this.#queue, id, { states: ["delayed", "waiting", "active"] });
    const other = await withRetries(find);
    if (other === null) return false;
    const advice = "send the dead letter back when that job has finished, or discard it";
    const message = `another job with the id ${id} is ${other.state}; ${advice}`;
    throw new ClientError("REFUSED", message, { kafkaCode: errorCodes.INVALID_RECORD });
  }

  async #schedule(id: string, letter: DecodedRecord, record: SentRecord): Promise<boolean> {
    const records = [...deadJobIdReleases(id, letter), holdingRecord(id, record)];
    try {
      return (await unlessDenied(writeChanges(this.#cluster, this.#queue, records)))?.at(-1) ?? false;
    } catch (error) {
      // The queue's topic may accept the job if it is compressed.
      if (isTooLarge(error)) return false;
      throw error;
    }
  }
}
