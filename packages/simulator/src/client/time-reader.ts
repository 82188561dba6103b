import { errorCodes, listOffsets } from "@chronik/kafka-protocol";
import type { TimeQuery, TimeResult } from "../history/index.ts";
import { ClusterClient } from "./cluster-client.ts";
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
    const { partition: partitionIndex, from: timestamp } = query;
    const cluster = this.#cluster;
    const leader = cluster.metadata.leader(this.#topic, partitionIndex);
    const again = () => {
      cluster.refresh();
      cluster.lifecycle.after(cluster.retryBackoffMs, () => this.ask(query));
    };
    if (leader === undefined) return again();
    const partitions = [{ partitionIndex, currentLeaderEpoch: leader.epoch, timestamp }];
    cluster.send(leader.nodeId, {
      api: listOffsets,
      body: () => ({ replicaId: -1, topics: [{ name: this.#topic, partitions }] }),
      done: (response) => {
        const found = response.kind === "responded" ? response.body.topics[0]?.partitions[0] : undefined;
        if (found?.errorCode !== errorCodes.NONE) return again();
        this.results.push({ ...query, offset: found.offset, timestamp: found.timestamp });
      },
    });
  }

  stop(): void {
    this.#cluster.lifecycle.end();
  }
}
