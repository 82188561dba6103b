import type { AckedProducer } from "./acked-producer.ts";

/** Small requests, so that many are acknowledged and one is always in flight. */
export const RECORDS_PER_REQUEST = 5;

/** Produces continuously until stopped. */
export class Load {
  readonly #producer: AckedProducer;
  readonly #done: Promise<void>;
  #stopping = false;
  #error: unknown;

  constructor(producer: AckedProducer) {
    this.#producer = producer;
    this.#done = this.#run();
    this.#done.catch((error: unknown) => {
      this.#error = error;
    });
  }

  /** Returns the number of acknowledged records. @throws Error if a request failed permanently. */
  countAcked(): number {
    if (this.#error !== undefined) throw this.#error;
    return this.#producer.acked.length;
  }

  /** Resolves when the in-flight request is acknowledged. @throws Error if a request failed permanently. */
  stop(): Promise<void> {
    this.#stopping = true;
    return this.#done;
  }

  async #run(): Promise<void> {
    while (!this.#stopping) await this.#producer.send(RECORDS_PER_REQUEST);
  }
}
