import type { TimeQuery, TimeResult } from "../history/index.ts";
import { ClientProcess } from "./client-process.ts";
import { awaitOffset } from "./list-offset.ts";
import type { ClientOptions } from "./ports.ts";

export interface TimeReaderOptions extends ClientOptions {
  readonly topic: string;
}

/**
 * Looks up offsets by timestamp, retrying until it succeeds. Used for the final checks, once the cluster has healed.
 */
export class TimeReader extends ClientProcess<TimeReaderOptions> {
  readonly results: TimeResult[] = [];

  start(): void {
    this.running = true;
    this.cluster.follow(this.options.topic);
  }

  lookUp(query: TimeQuery): void {
    const lookup = { topic: this.options.topic, partition: query.partition, timestamp: query.from };
    awaitOffset(this.cluster, lookup, ({ offset, timestamp }) => this.results.push({ ...query, offset, timestamp }));
  }
}
