import type { Consumer, Kafka } from "kafkajs";

/** Sums the order amounts of each customer. */
export class OrderTotals {
  readonly #totals = new Map<string, number>();
  readonly #consumer: Consumer;

  constructor(kafka: Kafka) {
    // `stop` waits for the fetch in flight, so keep the fetch wait short.
    this.#consumer = kafka.consumer({ groupId: "order-totals", maxWaitTimeInMs: 500 });
  }

  async start(): Promise<void> {
    await this.#consumer.connect();
    await this.#consumer.subscribe({ topic: "orders", fromBeginning: true });
    await this.#consumer.run({
      eachMessage: async ({ message: { key, value } }) => {
        const customer = String(key);
        this.#totals.set(customer, this.of(customer) + Number(value));
      },
    });
  }

  of(customer: string): number {
    return this.#totals.get(customer) ?? 0;
  }

  async stop(): Promise<void> {
    await this.#consumer.disconnect();
  }
}
