import { ClusterClient } from "./cluster-client.ts";
import { fetchCommitted } from "./committed-offsets.ts";
import { CoordinatorLink } from "./coordinator-link.ts";
import type { ClientOptions, ClientProcess } from "./ports.ts";

export interface OffsetsReaderOptions extends ClientOptions {
  readonly group: string;
  readonly topic: string;
  readonly partitions: number;
  /** Called once with the committed offsets by partition (−1 if none). */
  readonly onDone: (offsets: ReadonlyMap<number, number>) => void;
}

/**
 * Fetches a group's committed offsets, retrying until it succeeds. Used for the final checks, once the cluster has
 * healed.
 */
export class OffsetsReader implements ClientProcess {
  readonly id: string;
  onIdle: () => void = () => {};
  readonly #options: OffsetsReaderOptions;
  readonly #cluster: ClusterClient;
  readonly #link: CoordinatorLink;
  #running = false;

  constructor(options: OffsetsReaderOptions) {
    this.id = options.id;
    this.#options = options;
    this.#cluster = new ClusterClient(options);
    this.#link = new CoordinatorLink(this.#cluster, options.group);
  }

  get idle(): boolean {
    return !this.#running;
  }

  start(): void {
    this.#running = true;
    this.#cluster.onMetadata(() => this.#fetch());
    this.#cluster.follow(this.#options.topic);
  }

  stop(): void {
    if (!this.#running) return;
    this.kill();
    this.onIdle();
  }

  kill(): void {
    this.#running = false;
    this.#cluster.lifecycle.end();
  }

  pause(): void {
    this.#cluster.lifecycle.pause();
  }

  resume(): void {
    this.#cluster.lifecycle.resume();
  }

  #fetch(): void {
    const { history, group, topic, onDone } = this.#options;
    if (this.#link.inFlightCount > 0) return;
    const partitions = Array.from({ length: this.#options.partitions }, (_, partition) => partition);
    const [cluster, link] = [this.#cluster, this.#link];
    fetchCommitted({ cluster, link, history, group, topic, partitions, generation: null }, (offsets) => {
      if (offsets === null) return void cluster.lifecycle.after(cluster.retryBackoffMs, () => this.#fetch());
      this.stop();
      onDone(offsets);
    });
  }
}
