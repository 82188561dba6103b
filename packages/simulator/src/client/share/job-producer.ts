import {
  type AnyApi,
  createPartitions,
  createTopics,
  deleteTopics,
  encodeBatch,
  errorCodes,
  metadata,
  produce,
  type RequestInputOf,
  type ResponseOf,
} from "@chronik/kafka-protocol";
import { RUN_LENGTH_CODEC } from "../../cluster/run-length-codec.ts";
import type { RequestOutcome } from "../broker-connection.ts";
import { ClusterClient } from "../cluster-client.ts";
import type { ClientOptions } from "../ports.ts";
import { recordBytes } from "../record-text.ts";
import { runSteps, type Steps, step } from "../steps.ts";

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
const TIMEOUT_MS = 1000;
const DELETE_CHANCE = 0.1;
const ADD_CHANCE = 0.2;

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
    runSteps(this.#run());
  }

  stop(): void {
    this.#isStopping = true;
  }

  *#run(): Steps {
    const { topic: name, random, recreates, mayAddPartition } = this.#options;
    while (!this.idle) {
      const response = yield* this.#call(null, metadata, { topics: [{ name }], allowAutoTopicCreation: false });
      if (response !== null) this.#cluster.metadata.update(response);
      const topic = response?.topics[0];
      if (topic?.errorCode === errorCodes.UNKNOWN_TOPIC_OR_PARTITION) yield* this.#create();
      else if (topic?.errorCode === errorCodes.NONE) {
        const { topicId, partitions } = topic;
        const count = partitions.length;
        const isLast = this.#isStopping;
        if (!isLast && recreates && random.chance(DELETE_CHANCE)) {
          // By id, so that a delayed request cannot delete a later topic.
          yield* this.#call(null, deleteTopics, { topics: [{ name: null, topicId }], timeoutMs: TIMEOUT_MS });
          yield* this.#create();
        } else if (!isLast && count < PARTITIONS_MAX && random.chance(ADD_CHANCE) && mayAddPartition(topicId)) {
          const topics = [{ name, count: count + 1, assignments: null }];
          const added = yield* this.#call(null, createPartitions, { topics, timeoutMs: TIMEOUT_MS });
          // The first records must precede the group's first fetch.
          if (added?.results[0]?.errorCode === errorCodes.NONE) continue;
        } else this.idle = (yield* this.#write(topicId, partitions.at(-1)!)) && isLast;
      }
      yield* step<void>((done) => this.#cluster.lifecycle.after(INTERVAL_MS, done));
    }
  }

  *#create(): Steps {
    const { topic: name, replicationFactor } = this.#options;
    const all = { ...this.#options.configs, "max.message.bytes": `${JOB_BYTES_MAX}` };
    const configs = Object.entries(all).map(([config, value]) => ({ name: config, value }));
    const topics = [{ name, numPartitions: 1, replicationFactor, assignments: [], configs }];
    yield* this.#call(null, createTopics, { topics, timeoutMs: TIMEOUT_MS, validateOnly: false });
  }

  *#write(topicId: string, to: { readonly partitionIndex: number; readonly leaderId: number }): Steps<boolean> {
    const { topic: name } = this.#options;
    const partitionData = [{ index: to.partitionIndex, records: this.#batch() }];
    const request = { acks: -1, timeoutMs: TIMEOUT_MS, topicData: [{ name, topicId, partitionData }] };
    const response = yield* this.#call(to.leaderId, produce, request);
    return response?.responses[0]?.partitionResponses[0]?.errorCode === errorCodes.NONE;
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

  /** Sends a request to a node, or to any node if `node` is null. Returns null if there is no response. */
  *#call<Api extends AnyApi>(node: number | null, api: Api, body: RequestInputOf<Api>): Steps<ResponseOf<Api> | null> {
    const outcome = yield* step<RequestOutcome<Api>>((done) => {
      const request = { api, body: () => body, done };
      if (node === null) this.#cluster.sendAny(request);
      else this.#cluster.send(node, request);
    });
    return outcome.kind === "responded" ? outcome.body : null;
  }
}
