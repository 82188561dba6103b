import { type ClientOptions, Producer } from "../client/index.ts";
import type { ProducerPlan } from "./plan.ts";
import type { RecordClock } from "./record-clock.ts";
import type { SimWorld } from "./sim-world.ts";

/** Runs a succession of producers. Each is a new process that no broker knows when it starts. */
export class ProducerSlot {
  /** All producers so far. The last one is current. */
  readonly producers: Producer[] = [];
  readonly #name: string;
  readonly #plan: ProducerPlan;
  readonly #world: SimWorld;
  readonly #clientOptions: (id: string) => ClientOptions;
  readonly #topic: { readonly topic: string; readonly partitions: number };
  readonly #clock: RecordClock;
  #calm = false;

  constructor(
    name: string,
    options: {
      plan: ProducerPlan;
      world: SimWorld;
      clientOptions: (id: string) => ClientOptions;
      topic: { readonly topic: string; readonly partitions: number };
      clock: RecordClock;
    },
  ) {
    this.#name = name;
    this.#plan = options.plan;
    this.#world = options.world;
    this.#clientOptions = options.clientOptions;
    this.#topic = options.topic;
    this.#clock = options.clock;
    this.#createProducer();
  }

  start(): void {
    this.#current.start();
    if (this.#plan.lifeMs > 0) this.#replaceLater();
  }

  /** Stops generating records and replacing the producer. */
  calm(): void {
    this.#calm = true;
    this.#current.stop();
  }

  get #current(): Producer {
    return this.producers.at(-1)!;
  }

  #createProducer(): void {
    const { acks, idempotent, batchRecords, recordsPerS: ratePerS, inFlightMax, valueBytes } = this.#plan;
    const lingerMs = batchRecords > 1 ? 20 : 0;
    const count = this.producers.length;
    const id = count === 0 ? this.#name : `${this.#name}.${count}`;
    const stamp: RecordClock["stamp"] = (nowMs, random) => this.#clock.stamp(nowMs, random);
    const own = { acks, idempotent, batchRecords, ratePerS, inFlightMax, valueBytes, lingerMs, stamp };
    this.producers.push(new Producer({ ...this.#clientOptions(id), ...this.#topic, ...own }));
  }

  #replaceLater(): void {
    const random = this.#world.streams.stream(`churn ${this.#name}`);
    this.#world.queue.after(this.#plan.lifeMs * (0.5 + random.below(1000) / 1000), () => {
      if (this.#calm) return;
      // The old producer either drains its requests alongside the new one or dies immediately.
      if (random.chance(0.5)) this.#current.stop();
      else this.#current.kill();
      this.#createProducer();
      this.#current.start();
      this.#replaceLater();
    });
  }
}
