import type { TimeQuery, TimeResult } from "../history/index.ts";
import { ClusterClient } from "./cluster-client.ts";
import { awaitOffset } from "./list-offset.ts";
import type { ClientOptions } from "./ports.ts";

export interface TimeReaderOptions extends ClientOptions {
  readonly topic: string;
}

/**
 * Looks up offsets by timestamp, retrying until it succeeds. Used for the final checks, once the cluster has healed.
 */
export class TimeReader {
  readonly results: TimeResult[] = [];
  readonly #topic: string;
  readonly #cluster: ClusterClient;

  constructor(options: TimeReaderOptions) {
    this.#topic = options.topic;
    this.#cluster = new ClusterClient(options);
    this.#cluster.follow(options.topic);
  }

  ask(query: TimeQuery): void {
    const lookup = { topic: this.#topic, partition: query.partition, timestamp: query.from };
    awaitOffset(this.#cluster, lookup, ({ offset, timestamp }) => this.results.push({ ...query, offset, timestamp }));
  }

  stop(): void {
    this.#cluster.lifecycle.end();
  }
}
