import {
  createPartitions,
  createTopics,
  deleteTopics,
  encodeBatch,
  errorCodes,
  metadata,
  produce,
} from "@chronik/kafka-protocol";
import { RUN_LENGTH_CODEC } from "@chronik/simulator/internal";
import type { Task } from "@chronik/wal/internal";
import { ClusterClient } from "../cluster-client.ts";
import type { ClientOptions } from "../ports.ts";
import { recordBytes } from "../record-text.ts";
import { BROKER_TIMEOUT_MS, createTopicBody, produceBody } from "../request-bodies.ts";

export interface JobProducerOptions extends ClientOptions {
  /** Created by this client, with one partition. */
  readonly topic: string;
  readonly replicationFactor: number;
  readonly configs: Readonly<Record<string, string>>;
  /** Whether it deletes the topic now and then, and creates it again under the same name. */
  readonly recreates: boolean;
  /** Returns whether it may add a partition to the topic with this id. */
  readonly mayAddPartition: (topicId: string) => boolean;
  /** Whether some records barely fit the topic, or fit it only because they are compressed. */
  readonly hasLargeJobs: boolean;
}

/** The topic's `max.message.bytes`. */
export const JOB_BYTES_MAX = 4096;
/** Leaves space for the headers of the batch and the record, but not for those of a dead letter. */
const PLAIN_JOB_BYTES = JOB_BYTES_MAX - 80;
/** More than a journal file of any plan holds, so the dead letter must be compressed too. */
const COMPRESSED_JOB_BYTES = 300 * 1024;
const PARTITIONS_MAX = 4;

const INTERVAL_MS = 100;
const DELETE_PROBABILITY = 0.1;
const ADD_PROBABILITY = 0.2;

/** Writes jobs to the newest partition of a topic of its own, which it changes now and then. It records no history. */
export class JobProducer {
  /** Whether it has stopped, after a last successful write. */
  idle = false;
  readonly #options: JobProducerOptions;
  readonly #cluster: ClusterClient;
  #isStopping = false;
  #writtenCount = 0;

  constructor(options: JobProducerOptions) {
    this.#options = options;
    this.#cluster = new ClusterClient(options);
  }

  start(): void {
    this.#cluster.lifecycle.tasks.run(this.#run());
  }

  stop(): void {
    this.#isStopping = true;
  }

  *#run(): Task {
    const { topic: name, random, recreates, mayAddPartition } = this.#options;
    const cluster = this.#cluster;
    const timeoutMs = BROKER_TIMEOUT_MS;
    while (!this.idle) {
      const query = { topics: [{ name }], allowAutoTopicCreation: false };
      const { body: response } = yield* cluster.call("any", metadata, () => query);
      if (response !== undefined) cluster.metadata.update(response);
      const topic = response?.topics[0];
      if (topic?.errorCode === errorCodes.UNKNOWN_TOPIC_OR_PARTITION) yield* this.#create();
      else if (topic?.errorCode === errorCodes.NONE) {
        const { topicId, partitions } = topic;
        const count = partitions.length;
        const isLast = this.#isStopping;
        if (!isLast && recreates && random.chance(DELETE_PROBABILITY)) {
          // By id, so that a delayed request cannot delete a later topic.
          yield* cluster.call("any", deleteTopics, () => ({ topics: [{ name: null, topicId }], timeoutMs }));
          yield* this.#create();
        } else if (!isLast && count < PARTITIONS_MAX && random.chance(ADD_PROBABILITY) && mayAddPartition(topicId)) {
          const topics = [{ name, count: count + 1, assignments: null }];
          const { body: added } = yield* cluster.call("any", createPartitions, () => ({ topics, timeoutMs }));
          // The first records must precede the group's first fetch.
          if (added?.results[0]?.errorCode === errorCodes.NONE) continue;
        } else this.idle = (yield* this.#write(topicId, partitions.at(-1)!)) && isLast;
      }
      yield* cluster.sleep(INTERVAL_MS);
    }
  }

  *#create(): Task {
    const { topic: name, replicationFactor } = this.#options;
    const configs = { ...this.#options.configs, "max.message.bytes": `${JOB_BYTES_MAX}` };
    const request = createTopicBody({ name, partitions: 1, replicationFactor, configs });
    yield* this.#cluster.call("any", createTopics, () => request);
  }

  *#write(topicId: string, to: { readonly partitionIndex: number; readonly leaderId: number }): Task<boolean> {
    const request = produceBody({ name: this.#options.topic, topicId }, to.partitionIndex, this.#batch());
    const { body } = yield* this.#cluster.call(to.leaderId, produce, () => request);
    return body?.responses[0]?.partitionResponses[0]?.errorCode === errorCodes.NONE;
  }

  #batch(): Uint8Array {
    const { id, random, hasLargeJobs } = this.#options;
    const timestamp = Math.floor(this.#cluster.lifecycle.nowMs);
    const record = (bytes = 0) => ({
      timestamp,
      key: null,
      value: recordBytes(`${id}-${this.#writtenCount++}`, bytes),
    });
    const kind = hasLargeJobs ? random.pick(["small", "plain", "compressed"] as const) : "small";
    if (kind === "small") return encodeBatch({ records: [record(), record(), record()] });
    if (kind === "plain") return encodeBatch({ records: [record(PLAIN_JOB_BYTES)] });
    const compression = { codec: "gzip", with: RUN_LENGTH_CODEC } as const;
    return encodeBatch({ records: [record(COMPRESSED_JOB_BYTES), record()], compression });
  }
}
