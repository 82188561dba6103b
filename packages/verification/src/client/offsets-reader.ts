import { ClientProcess } from "./client-process.ts";
import { fetchCommitted } from "./committed-offsets.ts";
import { CoordinatorLink } from "./coordinator-link.ts";
import type { ClientOptions } from "./ports.ts";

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
export class OffsetsReader extends ClientProcess<OffsetsReaderOptions> {
  readonly #link = new CoordinatorLink(this.cluster, this.options.group);

  start(): void {
    this.running = true;
    this.cluster.onMetadata(() => this.#fetch());
    this.cluster.follow(this.options.topic);
  }

  #fetch(): void {
    const { group, topic, onDone } = this.options;
    if (this.#link.inFlightCount > 0) return;
    const partitions = Array.from({ length: this.options.partitions }, (_, partition) => partition);
    const cluster = this.cluster;
    const link = this.#link;
    fetchCommitted({ cluster, link, group, topic, partitions, generation: null }, (offsets) => {
      if (offsets === null) return cluster.retryLater(() => this.#fetch());
      this.stop();
      onDone(offsets);
    });
  }
}
