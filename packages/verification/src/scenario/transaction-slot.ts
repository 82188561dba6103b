import type { SeededRandom } from "@chronik/wal/testing";
import { TransactionalProducer } from "../client/index.ts";
import type { TransactionsPlan } from "./plan.ts";
import type { ClientContext } from "./producer-slot.ts";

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
  readonly #plan: TransactionsPlan;
  readonly #context: ClientContext;
  /** Randomness for the producers' faults. */
  readonly #random: SeededRandom;
  #awaited = false;
  #isResting = false;

  constructor(name: string, plan: TransactionsPlan, context: ClientContext) {
    this.#name = name;
    this.#plan = plan;
    this.#context = context;
    this.#random = context.world.streams.stream(`trouble ${name}`);
    this.groupId = plan.commitsOffsets ? `group of ${name}` : null;
  }

  start(): void {
    this.#startProducer();
    this.#context.world.rest(this.#plan.rest, {
      begin: () => {
        this.#isResting = true;
      },
      end: () => {
        this.#isResting = false;
        for (const producer of this.producers) producer.resume();
      },
    });
  }

  /** Stops new transactions and resumes stalled producers. */
  calm(): void {
    for (const producer of this.producers) {
      producer.stop();
      producer.resume();
    }
  }

  #startProducer(): void {
    this.#awaited = false;
    const plan = this.#plan;
    const { world, clientOptions, topic, clocksMayBeWrong } = this.#context;
    if (world.isCalm) return;
    const { transactionVersion, timeoutMs: transactionTimeoutMs, recordsMax, pauseMs, abortPercent, valueBytes } = plan;
    const id = `${this.#name}.${this.producers.length}`;
    const own = { transactionVersion, transactionTimeoutMs, recordsMax, pauseMs, abortPercent, valueBytes };
    const producer = new TransactionalProducer({
      ...clientOptions(id),
      ...topic,
      ...own,
      clocksMayBeWrong,
      expiries: world.invariants.expiries.all,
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
    const { isCalm, queue } = this.#context.world;
    const random = this.#random;
    if (this.#isResting && !isCalm) return producer.pause();
    if (isCalm || !random.chance(this.#plan.troublePercent / 100)) return;
    const action = random.below(3);
    if (action === 0) producer.kill();
    if (action === 1) {
      producer.pause();
      queue.after(random.pick([100, 1000, 5000]), () => producer.resume());
    }
    this.#startProducerLater();
  }

  #startProducerLater(): void {
    const { isCalm, queue } = this.#context.world;
    if (this.#awaited || isCalm) return;
    this.#awaited = true;
    queue.after(this.#random.pick([0, this.#random.below(ABSENCE_MS_MAX)]), () => this.#startProducer());
  }
}
