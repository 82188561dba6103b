import type { Kafka, Producer, Transaction } from "kafkajs";
import type { TransactionalClient, TransactionalClientOptions } from "./transactional-client.ts";

/** KafkaJS 2.2.4, which adds partitions to transactions explicitly, like all clients before KIP-890. */
export class KafkaJsClient implements TransactionalClient {
  readonly #producer: Producer;
  readonly #options: TransactionalClientOptions;
  #transaction: Transaction | undefined;

  private constructor(producer: Producer, options: TransactionalClientOptions) {
    this.#producer = producer;
    this.#options = options;
  }

  static async open(kafka: Kafka, options: TransactionalClientOptions): Promise<KafkaJsClient> {
    const { id } = options;
    const producer = kafka.producer({ transactionalId: id, maxInFlightRequests: 1, allowAutoTopicCreation: false });
    const client = new KafkaJsClient(producer, options);
    try {
      await producer.connect();
      // The first transaction obtains the producer epoch.
      client.#transaction = await producer.transaction();
      return client;
    } catch (error) {
      await client.close();
      throw error;
    }
  }

  /** Sends to one partition at a time, because KafkaJS may skip a partition if another one changes its leader. */
  async send(partition: number, value: string): Promise<number> {
    this.#transaction ??= await this.#producer.transaction();
    const { topic } = this.#options;
    const [result] = await this.#transaction.send({ topic, acks: -1, messages: [{ partition, value }] });
    // The transaction would be committed without this record, and the broker blamed for it.
    if (result === undefined) throw new Error("KafkaJS reported success without sending the record");
    return Number(result.baseOffset ?? -1);
  }

  async commitOffset(offset: number): Promise<void> {
    const topics = [{ topic: this.#options.inputTopic, partitions: [{ partition: 0, offset: String(offset) }] }];
    await this.#transaction!.sendOffsets({ consumerGroupId: this.#options.id, topics });
  }

  async end(result: "commit" | "abort"): Promise<void> {
    await this.#transaction![result]();
    this.#transaction = undefined;
  }

  close(): Promise<void> {
    return this.#producer.disconnect();
  }
}
