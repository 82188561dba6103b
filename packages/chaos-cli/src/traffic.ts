import type { KafkaClient } from "./kafka-client.ts";
import { PartitionProducer } from "./partition-producer.ts";
import { Acks, Audit, type Verdict } from "./verdict.ts";
import { waitFor } from "./wait-for.ts";

const ACK_MS_MAX = 60_000;

export interface TrafficOptions {
  readonly topic: string;
  readonly run: string;
  readonly partitionCount: number;
  readonly signal: AbortSignal;
}

/** Runs one producer per partition of a topic, and verifies the acknowledged records by reading them back. */
export class Traffic {
  readonly #client: KafkaClient;
  readonly #options: TrafficOptions;
  readonly #acks: Acks;
  readonly #lanes: readonly PartitionProducer[];
  readonly #audit = new Audit();
  #read: ReadonlyMap<number, number> = new Map();

  private constructor(
    client: KafkaClient,
    options: TrafficOptions,
    parts: { acks: Acks; lanes: readonly PartitionProducer[] },
  ) {
    this.#client = client;
    this.#options = options;
    this.#acks = parts.acks;
    this.#lanes = parts.lanes;
  }

  static async start(client: KafkaClient, options: TrafficOptions): Promise<Traffic> {
    const acks = new Acks();
    const partitions = Array.from({ length: options.partitionCount }, (_, partition) => partition);
    const producers = await Promise.all(partitions.map(() => client.impatientProducer()));
    const lanes = producers.map(
      (producer, partition) => new PartitionProducer(producer, { ...options, partition, acks }),
    );
    return new Traffic(client, options, { acks, lanes });
  }

  /** Number of acknowledged records. */
  get ackedCount(): number {
    return this.#acks.count;
  }

  /** Returns the longest gap in any partition's acknowledgments since the last call. */
  takeLongestGapMs(): number {
    return Math.max(...this.#lanes.map((lane) => lane.takeLongestGapMs()));
  }

  /** Resolves when every partition has acknowledged a new request. @throws Error if a request failed permanently. */
  async flows(): Promise<void> {
    const before = this.#lanes.map((lane) => lane.ackCount);
    const wait = new AbortController();
    const limits = { timeoutMs: ACK_MS_MAX, signal: AbortSignal.any([this.#options.signal, wait.signal]) };
    const flowing = waitFor({ what: "every partition to acknowledge something new", ...limits }, async () =>
      this.#lanes.every((lane, index) => lane.ackCount > before[index]!) ? true : undefined,
    );
    // Fail as soon as a producer does.
    await Promise.race([flowing, this.#done()]).finally(() => wait.abort());
  }

  /** Verifies the records written since the last audit, while production continues. */
  async audit(): Promise<Verdict> {
    const acks = this.#acks.copy();
    const { topic, run } = this.#options;
    this.#read = await this.#client.read({ topic, run, from: this.#read }, (record) => this.#audit.read(record));
    return this.#audit.verdict(acks);
  }

  /** Stops the load and verifies the whole topic. */
  async close(): Promise<Verdict> {
    this.abandon();
    await this.#done();
    const audit = new Audit();
    const { topic, run } = this.#options;
    await this.#client.read({ topic, run, from: new Map() }, (record) => audit.read(record));
    return audit.verdict(this.#acks);
  }

  /** Stops sending new requests. */
  abandon(): void {
    for (const lane of this.#lanes) lane.stop();
  }

  async #done(): Promise<void> {
    await Promise.all(this.#lanes.map((lane) => lane.done));
  }
}
