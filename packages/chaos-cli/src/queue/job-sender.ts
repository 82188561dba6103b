import { setTimeout as sleep } from "node:timers/promises";
import { type Queue, QueueError } from "@chronik/queue";

const JOBS_PER_ROUND = 10;
const PAUSE_MS = 50;

/** Adds numbered jobs until it is stopped. A job that fails to be added is not sent again. */
export class JobSender {
  /** The id of each acknowledged job. */
  readonly acked = new Map<number, string>();
  sentCount = 0;
  #isStopped = false;
  readonly #sending: Promise<void>;

  constructor(queue: Queue<number>) {
    this.#sending = this.#send(queue);
    // Avoid an unhandled rejection. Callers of `stop` still get the error.
    this.#sending.catch(() => {});
  }

  /** @throws QueueError if a job was rejected permanently. */
  async stop(): Promise<void> {
    this.#isStopped = true;
    await this.#sending;
  }

  async #send(queue: Queue<number>): Promise<void> {
    while (!this.#isStopped) {
      await Promise.all(Array.from({ length: JOBS_PER_ROUND }, () => this.#add(queue, this.sentCount++)));
      await sleep(PAUSE_MS);
    }
  }

  async #add(queue: Queue<number>, job: number): Promise<void> {
    try {
      this.acked.set(job, (await queue.add(job, { key: String(job) })).id);
    } catch (error) {
      if (!(error instanceof QueueError && error.retriable)) throw error;
    }
  }
}
