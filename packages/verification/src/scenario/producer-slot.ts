import type { SeededRandom } from "@chronik/wal/testing";
import { type ClientOptions, Producer } from "../client/index.ts";
import type { ProducerPlan } from "./plan.ts";
import type { RecordClock } from "./record-clock.ts";
import type { SimWorld } from "./sim-world.ts";

/** What the clients of a run share. */
export interface ClientContext {
  readonly world: SimWorld;
  readonly clientOptions: (id: string) => ClientOptions;
  readonly topic: { readonly topic: string; readonly partitions: number };
  /** Whether the topic has `leader.only.acks.enable`. */
  readonly allowsLeaderOnlyAcks: boolean;
  readonly clock: RecordClock;
  /** Whether the nodes' clocks may be wrong. */
  readonly clocksMayBeWrong: boolean;
}

/** Runs a succession of producers. Each is a new process that no broker knows when it starts. */
export class ProducerSlot {
  /** All producers so far. The last one is current. */
  readonly producers: Producer[] = [];
  readonly #name: string;
  readonly #plan: ProducerPlan;
  readonly #context: ClientContext;

  constructor(name: string, plan: ProducerPlan, context: ClientContext) {
    this.#name = name;
    this.#plan = plan;
    this.#context = context;
    this.#createProducer();
  }

  start(): void {
    this.#current.start();
    this.#context.world.churn(this.#name, this.#plan.lifeMs, (random) => this.#replace(random));
    this.#context.world.rest(this.#plan.rest, { begin: () => this.#current.pause(), end: () => this.#resume() });
  }

  /** Stops generating records. */
  calm(): void {
    this.#current.stop();
    this.#resume();
  }

  #resume(): void {
    for (const producer of this.producers) producer.resume();
  }

  get #current(): Producer {
    return this.producers.at(-1)!;
  }

  #createProducer(): void {
    const { acks, idempotent, batchRecords, recordsPerS: ratePerS, inFlightMax, valueBytes } = this.#plan;
    const { clientOptions, topic, clock, allowsLeaderOnlyAcks } = this.#context;
    const lingerMs = batchRecords > 1 ? 20 : 0;
    const count = this.producers.length;
    const id = count === 0 ? this.#name : `${this.#name}.${count}`;
    const stamp: RecordClock["stamp"] = (nowMs, random) => clock.stamp(nowMs, random);
    const own = { acks, idempotent, batchRecords, ratePerS, inFlightMax, valueBytes, lingerMs, stamp };
    this.producers.push(new Producer({ ...clientOptions(id), ...topic, ...own, allowsLeaderOnlyAcks }));
  }

  /** The old producer either drains its requests alongside the new one or dies immediately. */
  #replace(random: SeededRandom): void {
    if (random.chance(0.5)) this.#current.stop();
    else this.#current.kill();
    this.#createProducer();
    this.#current.start();
  }
}
