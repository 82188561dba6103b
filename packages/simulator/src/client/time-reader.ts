import { errorCodes, listOffsets } from "@chronik/kafka-protocol";
import type { TimeAnswer, TimeQuestion } from "../history/index.ts";
import { ClusterClient } from "./cluster-client.ts";
import type { ClientOptions } from "./ports.ts";

export interface TimeReaderOptions extends ClientOptions {
  readonly topic: string;
}

/** Looks up offsets by time, each until it is told: for the checks at the end of a run, when the cluster is whole. */
export class TimeReader {
  readonly answers: TimeAnswer[] = [];
  readonly #topic: string;
  readonly #cluster: ClusterClient;

  constructor(options: TimeReaderOptions) {
    this.#topic = options.topic;
    this.#cluster = new ClusterClient(options);
    this.#cluster.follow(options.topic);
  }

  ask(question: TimeQuestion): void {
    const { partition: partitionIndex, from: timestamp } = question;
    const cluster = this.#cluster;
    const leader = cluster.metadata.leader(this.#topic, partitionIndex);
    const again = () => {
      cluster.refresh();
      cluster.life.after(cluster.retryBackoffMs, () => this.ask(question));
    };
    if (leader === undefined) return again();
    const partitions = [{ partitionIndex, currentLeaderEpoch: leader.epoch, timestamp }];
    cluster.send(leader.nodeId, {
      api: listOffsets,
      body: () => ({ replicaId: -1, topics: [{ name: this.#topic, partitions }] }),
      done: (answer) => {
        const found = answer.kind === "answered" ? answer.body.topics[0]?.partitions[0] : undefined;
        if (found?.errorCode !== errorCodes.NONE) return again();
        this.answers.push({ ...question, offset: found.offset, timestamp: found.timestamp });
      },
    });
  }

  stop(): void {
    this.#cluster.life.end();
  }
}
