import type { Consumer } from "kafkajs";

/** A group member that commits after every record, one commit at a time. */
export class CommittingConsumer {
  readonly #consumer: Consumer;
  /** The last offset whose commit was acknowledged, or −1. */
  acknowledged = -1;
  /** The last offset for which a commit was sent. */
  attempted = -1;
  count = 0;
  #frozen = false;

  private constructor(consumer: Consumer) {
    this.#consumer = consumer;
  }

  /** Resolves when the consumer is running. */
  static async start(consumer: Consumer, topic: string): Promise<CommittingConsumer> {
    const committing = new CommittingConsumer(consumer);
    // `commitOffsets` also resolves if KafkaJS has dropped the commit, so only this event proves an acknowledgment.
    consumer.on(consumer.events.COMMIT_OFFSETS, ({ payload }) => {
      committing.acknowledged = Number(payload.topics[0]!.partitions[0]!.offset);
      committing.count++;
    });
    await consumer.subscribe({ topic, fromBeginning: true });
    await consumer.run({
      autoCommit: false,
      eachMessage: ({ partition, message }) => committing.#commit(topic, partition, Number(message.offset) + 1),
    });
    return committing;
  }

  /** Stops sending new commits. One in flight may still be retried. */
  freeze(): void {
    this.#frozen = true;
  }

  async #commit(topic: string, partition: number, offset: number): Promise<void> {
    if (this.#frozen) return;
    this.attempted = offset;
    await this.#consumer.commitOffsets([{ topic, partition, offset: String(offset) }]);
  }
}
