import { ClusterClient } from "./cluster-client.ts";
import { Fetcher, type FetchOptions } from "./fetcher.ts";
import type { ClientOptions, ClientProcess } from "./ports.ts";

export interface ConsumerOptions extends ClientOptions, FetchOptions {
  readonly topic: string;
  /** Partition count of the topic. All partitions are read. */
  readonly partitions: number;
  /** Start offset in each partition. Default: according to `reset`. */
  readonly from?: number;
}

/** A consumer that assigns itself all partitions of a topic and reads them until it stops. */
export class Consumer implements ClientProcess {
  readonly id: string;
  onIdle: () => void = () => {};
  readonly #options: ConsumerOptions;
  readonly #cluster: ClusterClient;
  readonly #fetcher: Fetcher;
  #running = false;

  constructor(options: ConsumerOptions) {
    this.id = options.id;
    this.#options = options;
    this.#cluster = new ClusterClient(options);
    this.#fetcher = new Fetcher({ ...options, cluster: this.#cluster, group: null });
  }

  get idle(): boolean {
    return !this.#running;
  }

  /** Returns the next offset to read, or undefined if it is not known yet. */
  position(partition: number): number | undefined {
    return this.#fetcher.position(partition);
  }

  start(): void {
    const { topic, partitions, from } = this.#options;
    this.#running = true;
    this.#cluster.follow(topic);
    for (let partition = 0; partition < partitions; partition++) this.#fetcher.assign(partition, from ?? null);
  }

  /** Disconnects immediately, because its in-flight requests have no side effects. */
  stop(): void {
    if (!this.#running) return;
    this.kill();
    this.onIdle();
  }

  kill(): void {
    this.#running = false;
    this.#fetcher.stop();
    this.#cluster.lifecycle.end();
  }

  pause(): void {
    this.#cluster.lifecycle.pause();
  }

  resume(): void {
    this.#cluster.lifecycle.resume();
  }
}
