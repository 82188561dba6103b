import {
  type AnyApi,
  createTopics,
  deleteTopics,
  encodeBatch,
  errorCodes,
  metadata,
  produce,
  type RequestInputOf,
  type ResponseOf,
} from "@chronik/kafka-protocol";
import type { RequestOutcome } from "../broker-connection.ts";
import { ClusterClient } from "../cluster-client.ts";
import type { ClientOptions } from "../ports.ts";
import { recordBytes } from "../record-text.ts";
import { runSteps, type Steps, step } from "../steps.ts";

export interface TopicRecreatorOptions extends ClientOptions {
  /** Created by this client, with one partition. */
  readonly topic: string;
  readonly replicationFactor: number;
  readonly configs: Readonly<Record<string, string>>;
}

const INTERVAL_MS = 200;
const TIMEOUT_MS = 1000;
const DELETE_CHANCE = 0.2;

/** Writes to a topic, and now and then deletes it and creates it again under the same name. It records no history. */
export class TopicRecreator {
  /** Whether it has stopped, after a last successful write. */
  idle = false;
  readonly #options: TopicRecreatorOptions;
  readonly #cluster: ClusterClient;
  #isStopping = false;
  #writtenCount = 0;

  constructor(options: TopicRecreatorOptions) {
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
    const { topic: name, random } = this.#options;
    while (!this.idle) {
      const response = yield* this.#call(null, metadata, { topics: [{ name }], allowAutoTopicCreation: false });
      if (response !== null) this.#cluster.metadata.update(response);
      const topic = response?.topics[0];
      if (topic?.errorCode === errorCodes.UNKNOWN_TOPIC_OR_PARTITION) yield* this.#create();
      else if (topic?.errorCode === errorCodes.NONE) {
        const { topicId, partitions } = topic;
        const isLast = this.#isStopping;
        if (!isLast && random.chance(DELETE_CHANCE)) {
          // By id, so that a delayed request cannot delete a later topic.
          yield* this.#call(null, deleteTopics, { topics: [{ name: null, topicId }], timeoutMs: TIMEOUT_MS });
          yield* this.#create();
        } else this.idle = (yield* this.#write(topicId, partitions[0]!.leaderId)) && isLast;
      }
      yield* step<void>((done) => this.#cluster.lifecycle.after(INTERVAL_MS, done));
    }
  }

  *#create(): Steps {
    const { topic: name, replicationFactor } = this.#options;
    const configs = Object.entries(this.#options.configs).map(([config, value]) => ({ name: config, value }));
    const topics = [{ name, numPartitions: 1, replicationFactor, assignments: [], configs }];
    yield* this.#call(null, createTopics, { topics, timeoutMs: TIMEOUT_MS, validateOnly: false });
  }

  *#write(topicId: string, leader: number): Steps<boolean> {
    const { id, topic: name } = this.#options;
    const timestamp = Math.floor(this.#cluster.lifecycle.nowMs);
    const record = () => ({ timestamp, key: null, value: recordBytes(`${id}-${this.#writtenCount++}`, 0) });
    const partitionData = [{ index: 0, records: encodeBatch({ records: [record(), record(), record()] }) }];
    const request = { acks: -1, timeoutMs: TIMEOUT_MS, topicData: [{ name, topicId, partitionData }] };
    const response = yield* this.#call(leader, produce, request);
    return response?.responses[0]?.partitionResponses[0]?.errorCode === errorCodes.NONE;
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
