import { setTimeout as sleep } from "node:timers/promises";
import kafkajs, { type Kafka, type Producer } from "kafkajs";

export const RECORDS_PER_TRANSACTION = 6;

/** Writes transactions whose values are `<transaction>.<index>`, and aborts every fifth. */
export class TransactionalLoad {
  /** The time of each commit's acknowledgment, by transaction. */
  readonly committed = new Map<number, number>();
  readonly aborted = new Set<number>();
  #isStopped = false;
  #next = 0;
  readonly #ended: Promise<void>;

  constructor(brokers: string[], topic: string) {
    const kafka = new kafkajs.Kafka({ brokers, logLevel: kafkajs.logLevel.NOTHING, retry: { retries: 2 } });
    this.#ended = this.#run(kafka, topic);
  }

  stop(): Promise<void> {
    this.#isStopped = true;
    return this.#ended;
  }

  async #run(kafka: Kafka, topic: string): Promise<void> {
    while (!this.#isStopped) {
      const options = { transactionalId: "load", transactionTimeout: 5000, maxInFlightRequests: 1, idempotent: true };
      const producer = kafka.producer({ ...options, retry: { retries: 2 } });
      try {
        await producer.connect();
        while (!this.#isStopped) await this.#write(producer, topic);
      } catch {
        // Nodes are killed on purpose. The outcome of this transaction is unknown, and a new producer continues.
        await sleep(200);
      } finally {
        await producer.disconnect();
      }
    }
  }

  async #write(producer: Producer, topic: string): Promise<void> {
    const id = this.#next++;
    const transaction = await producer.transaction();
    for (let partition = 0; partition < RECORDS_PER_TRANSACTION; partition++) {
      await transaction.send({ topic, messages: [{ partition, value: `${id}.${partition}` }] });
    }
    if (id % 5 === 4) {
      this.aborted.add(id);
      return transaction.abort();
    }
    await transaction.commit();
    this.committed.set(id, Date.now());
  }
}
