import type { SeededRandom } from "@chronik/wal/testing";
import { type ClientOptions, TransactionalProducer } from "../client/index.ts";
import type { EventQueue } from "../world/index.ts";
import type { TransactionsPlan } from "./plan.ts";

export interface TransactionSlotOptions {
  readonly plan: TransactionsPlan;
  readonly queue: EventQueue;
  /** Randomness for the producers' faults. */
  readonly random: SeededRandom;
  readonly clientOptions: (id: string) => ClientOptions;
  readonly topic: { readonly topic: string; readonly partitions: number };
  /** Whether the nodes' clocks may be wrong. */
  readonly clocksMayBeWrong: boolean;
}

/** Maximum delay until a successor starts. */
const ABSENCE_MS_MAX = 600;

/**
 * Runs the producers of one transactional id, in succession or concurrently. Between any two steps, a producer may die,
 * stall until it has a successor, or get a rival.
 */
export class TransactionSlot {
  /** All producers so far. */
  readonly producers: TransactionalProducer[] = [];
  /** The group for which offsets are committed, or null. */
  readonly groupId: string | null;
  readonly #name: string;
  readonly #options: TransactionSlotOptions;
  #awaited = false;
  #calm = false;

  constructor(name: string, options: TransactionSlotOptions) {
    this.#name = name;
    this.#options = options;
    this.groupId = options.plan.commitsOffsets ? `group of ${name}` : null;
  }

  start(): void {
    this.#startProducer();
  }

  /** Stops new transactions and resumes stalled producers. */
  calm(): void {
    this.#calm = true;
    for (const producer of this.producers) {
      producer.stop();
      producer.resume();
    }
  }

  #startProducer(): void {
    this.#awaited = false;
    if (this.#calm) return;
    const { plan, clientOptions, topic, clocksMayBeWrong } = this.#options;
    const { transactionVersion, timeoutMs: transactionTimeoutMs, recordsMax, pauseMs, abortPercent, valueBytes } = plan;
    const id = `${this.#name}.${this.producers.length}`;
    const own = { transactionVersion, transactionTimeoutMs, recordsMax, pauseMs, abortPercent, valueBytes };
    const producer = new TransactionalProducer({
      ...clientOptions(id),
      ...topic,
      ...own,
      clocksMayBeWrong,
      transactionalId: `id of ${this.#name}`,
      group: this.groupId,
      requestTimeoutMs: plan.requestTimeoutMs,
      deliveryTimeoutMs: plan.requestTimeoutMs,
      onStep: () => this.#onStep(producer),
    });
    producer.onIdle = () => {
      // Wait until all are idle, or fenced producers and their successors would fence each other forever.
      if (this.producers.every(({ idle }) => idle)) this.#startProducerLater();
    };
    this.producers.push(producer);
    producer.start();
  }

  #onStep(producer: TransactionalProducer): void {
    const { plan, queue, random } = this.#options;
    if (this.#calm || !random.chance(plan.troublePercent / 100)) return;
    switch (random.below(3)) {
      case 0:
        producer.kill();
        return this.#startProducerLater();
      case 1:
        producer.pause();
        queue.after(random.pick([100, 1000, 5000]), () => producer.resume());
        return this.#startProducerLater();
      default:
        return this.#startProducerLater();
    }
  }

  #startProducerLater(): void {
    if (this.#awaited || this.#calm) return;
    this.#awaited = true;
    const { queue, random } = this.#options;
    queue.after(random.pick([0, random.below(ABSENCE_MS_MAX)]), () => this.#startProducer());
  }
}
