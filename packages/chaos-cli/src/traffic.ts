import type { KafkaClient } from "./kafka-client.ts";
import { PartitionProducer } from "./partition-producer.ts";
import { Acks, Audit, lossOf, type Verdict } from "./verdict.ts";
import { waitFor } from "./wait-for.ts";

const ACK_MS_MAX = 60_000;

export interface TrafficOptions {
  readonly topic: string;
  readonly run: string;
  readonly partitionCount: number;
  /** How long a partition may take to acknowledge again. Default one minute. */
  readonly timeoutMs?: number;
  readonly signal: AbortSignal;
}

/** Runs one producer per partition of a topic, and verifies the acknowledged records by reading them back. */
export class Traffic {
  readonly #client: KafkaClient;
  readonly #options: TrafficOptions;
  readonly #acks: Acks;
  readonly #senders: readonly PartitionProducer[];
  readonly #audit: Audit;
  #read: ReadonlyMap<number, number> = new Map();

  private constructor(
    client: KafkaClient,
    options: TrafficOptions,
    parts: { acks: Acks; senders: readonly PartitionProducer[] },
  ) {
    this.#client = client;
    this.#options = options;
    this.#audit = new Audit(client);
    this.#acks = parts.acks;
    this.#senders = parts.senders;
  }

  static async start(client: KafkaClient, options: TrafficOptions): Promise<Traffic> {
    const acks = new Acks();
    client.describeLoss(options.topic, () => lossOf(new Audit().verdict(acks)));
    const partitions = Array.from({ length: options.partitionCount }, (_, partition) => partition);
    const producers = await Promise.all(partitions.map(() => client.impatientProducer()));
    const senders = producers.map(
      (producer, partition) => new PartitionProducer(producer, { ...options, partition, acks }),
    );
    return new Traffic(client, options, { acks, senders });
  }

  /** Number of acknowledged records. */
  get ackedCount(): number {
    return this.#acks.count;
  }

  /** Returns the longest gap in any partition's acknowledgments since the last call. */
  takeLongestGapMs(): number {
    return Math.max(...this.#senders.map((sender) => sender.takeLongestGapMs()));
  }

  /** Resolves when every partition has acknowledged a new request. @throws Error if a request failed permanently. */
  async flows(): Promise<void> {
    const before = this.#senders.map((sender) => sender.ackCount);
    const wait = new AbortController();
    const { timeoutMs = ACK_MS_MAX, signal } = this.#options;
    const limits = { timeoutMs, signal: AbortSignal.any([signal, wait.signal]) };
    const flowing = waitFor({ what: "every partition to acknowledge something new", ...limits }, async () =>
      this.#senders.every((sender, index) => sender.ackCount > before[index]!) ? true : undefined,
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
    const audit = new Audit(this.#client);
    const { topic, run } = this.#options;
    await this.#client.read({ topic, run, from: new Map() }, (record) => audit.read(record));
    return audit.verdict(this.#acks);
  }

  /** Stops sending new requests. */
  abandon(): void {
    for (const sender of this.#senders) sender.stop();
  }

  async #done(): Promise<void> {
    await Promise.all(this.#senders.map((sender) => sender.done));
  }
}
