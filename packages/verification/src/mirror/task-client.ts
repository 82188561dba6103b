import type { SourceConnection } from "@chronik/broker/internal";
import type { MetadataImage } from "@chronik/broker/testing";
import {
  type AnyApi,
  createTopics,
  deleteRecords,
  deleteTopics,
  errorCodes,
  fetch,
  findCoordinator,
  incrementalAlterConfigs,
  listOffsets,
  offsetCommit,
  offsetFetch,
  produce,
  type RequestInputOf,
  type ResponseOf,
} from "@chronik/kafka-protocol";
import { hostOf, KAFKA_PORT, type SimCluster } from "@chronik/simulator/internal";
import { sleep, type Task, wait } from "@chronik/wal/internal";
import type { ClientLifecycle } from "../client/client-lifecycle.ts";
import { BROKER_TIMEOUT_MS, createTopicBody, produceBody, type TopicSpec } from "../client/request-bodies.ts";
import { committedRecords, type PolledRecord } from "./records.ts";
import { simulatedConnection } from "./simulated-connection.ts";

/** The error code of a request without a response. */
export const NO_RESPONSE: number = errorCodes.NETWORK_EXCEPTION;
const RETRY_MS = 50;
const TOPIC_RESOURCE = 2;

type TopicImage = NonNullable<ReturnType<MetadataImage["topics"]["get"]>>;

export interface TopicPartition {
  readonly topic: string;
  readonly partition: number;
}

/** What a `read_committed` consumer finds in a partition. */
export interface ReadLog {
  readonly startOffset: number;
  readonly endOffset: number;
  readonly records: readonly PolledRecord[];
}

export interface GroupOffset extends TopicPartition {
  readonly offset: number;
  readonly leaderEpoch?: number;
  readonly metadata?: string;
}

/** Repeats a task until it has a result. */
export function* retry<Value>(attempt: () => Task<Value | undefined>): Task<Value> {
  for (; ; yield* sleep(RETRY_MS)) {
    const result = yield* attempt();
    if (result !== undefined) return result;
  }
}

/**
 * A client whose requests are tasks. It takes leaders from the nodes' own metadata. A method makes one attempt, and
 * returns an error code, or undefined in place of a result.
 */
export class TaskClient {
  readonly cluster: SimCluster;
  readonly #lifecycle: ClientLifecycle;
  readonly #timeoutMs: number | undefined;
  readonly #connections = new Map<number, SourceConnection>();

  constructor(cluster: SimCluster, lifecycle: ClientLifecycle, timeoutMs?: number) {
    this.cluster = cluster;
    this.#lifecycle = lifecycle;
    this.#timeoutMs = timeoutMs;
  }

  /** The newest metadata of a running node. */
  get image(): MetadataImage | undefined {
    const images = this.cluster.liveNodes.flatMap((id) => this.cluster.inspect(id)?.log.metadata.image ?? []);
    return images.sort((one, other) => other.appliedIndex - one.appliedIndex)[0];
  }

  get controller(): number | undefined {
    const statuses = this.cluster.readyNodes.map((id) => ({ id, ...this.cluster.inspect(id)!.log.loop.basicStatus() }));
    return statuses.filter(({ role }) => role === "leader").sort((one, other) => other.term - one.term)[0]?.id;
  }

  topic(name: string): TopicImage | undefined {
    const { image } = this;
    return image?.topics.get(image.topicIdByName.get(name) ?? "");
  }

  leaderOf({ topic, partition }: TopicPartition): number | undefined {
    const leader = this.topic(topic)?.partitions[partition]?.leader;
    return leader === -1 ? undefined : leader;
  }

  *request<Api extends AnyApi>(
    node: number | undefined,
    api: Api,
    body: RequestInputOf<Api>,
    versionMax: number = api.versionMax,
  ): Task<ResponseOf<Api> | undefined> {
    if (node === undefined) return undefined;
    if (this.#connections.get(node)?.isOpen !== true) {
      const endpoint = { host: hostOf(node), port: KAFKA_PORT };
      this.#connections.set(node, simulatedConnection(this.#lifecycle, endpoint, this.#timeoutMs));
    }
    return yield* wait<ResponseOf<Api> | undefined>((done) =>
      this.#connections
        .get(node)!
        .request(api, body, { versionMax }, (response) => done(response instanceof Error ? undefined : response)),
    );
  }

  /** Sends a request to the controller. */
  control<Api extends AnyApi>(api: Api, body: RequestInputOf<Api>): Task<ResponseOf<Api> | undefined> {
    return this.request(this.controller, api, body);
  }

  *coordinatorOf(key: string, of: "group" | "transaction" = "group"): Task<number | undefined> {
    const body = { keyType: of === "group" ? 0 : 1, coordinatorKeys: [key] };
    const found = (yield* this.control(findCoordinator, body))?.coordinators[0];
    return found?.errorCode === errorCodes.NONE ? found.nodeId : undefined;
  }

  *createTopic(topic: TopicSpec): Task<number> {
    return (yield* this.control(createTopics, createTopicBody(topic)))?.topics[0]?.errorCode ?? NO_RESPONSE;
  }

  *deleteTopic(name: string): Task<number> {
    const body = { topics: [{ name }], timeoutMs: BROKER_TIMEOUT_MS };
    return (yield* this.control(deleteTopics, body))?.responses[0]?.errorCode ?? NO_RESPONSE;
  }

  *configure(resourceName: string, name: string, value: string): Task<number> {
    const resources = [{ resourceType: TOPIC_RESOURCE, resourceName, configs: [{ name, configOperation: 0, value }] }];
    return (yield* this.control(incrementalAlterConfigs, { resources }))?.responses[0]?.errorCode ?? NO_RESPONSE;
  }

  *deleteRecords(at: TopicPartition, offset: number): Task<number> {
    const topics = [{ name: at.topic, partitions: [{ partitionIndex: at.partition, offset }] }];
    const response = yield* this.request(this.leaderOf(at), deleteRecords, { topics, timeoutMs: BROKER_TIMEOUT_MS });
    return response?.topics[0]?.partitions[0]?.errorCode ?? NO_RESPONSE;
  }

  *produce(
    at: TopicPartition,
    batch: Uint8Array,
    transactionalId: string | null = null,
  ): Task<{ readonly errorCode: number; readonly baseOffset: number }> {
    const body = { ...produceBody({ name: at.topic }, at.partition, batch), transactionalId };
    const response = yield* this.request(this.leaderOf(at), produce, body, 12);
    return response?.responses[0]?.partitionResponses[0] ?? { errorCode: NO_RESPONSE, baseOffset: -1 };
  }

  /** Returns the log start offset or the high watermark. */
  *offset(at: TopicPartition, which: "start" | "end"): Task<number | undefined> {
    const partitions = [{ partitionIndex: at.partition, timestamp: which === "start" ? -2 : -1 }];
    const body = { replicaId: -1, topics: [{ name: at.topic, partitions }] };
    const found = (yield* this.request(this.leaderOf(at), listOffsets, body, 7))?.topics[0]?.partitions[0];
    return found?.errorCode === errorCodes.NONE ? found.offset : undefined;
  }

  /** Fetches committed records without waiting for any. */
  *fetch(
    at: TopicPartition,
    fetchOffset: number,
  ): Task<ResponseOf<typeof fetch>["responses"][number]["partitions"][number] | undefined> {
    const partitions = [{ partition: at.partition, fetchOffset, partitionMaxBytes: 1_000_000 }];
    const body = { maxWaitMs: 0, maxBytes: 1_000_000, isolationLevel: 1, topics: [{ topic: at.topic, partitions }] };
    return (yield* this.request(this.leaderOf(at), fetch, body, 12))?.responses[0]?.partitions[0];
  }

  /** Reads a partition from its start to its last stable offset. */
  *read(at: TopicPartition): Task<ReadLog | undefined> {
    // A leader that has just restarted serves fetches with an outdated high watermark, but reports no end offset yet.
    if ((yield* this.offset(at, "end")) === undefined) return undefined;
    const startOffset = yield* this.offset(at, "start");
    if (startOffset === undefined) return undefined;
    const records: PolledRecord[] = [];
    for (let offset = startOffset; ;) {
      const response = yield* this.fetch(at, offset);
      if (response?.errorCode !== errorCodes.NONE) return undefined;
      if (offset >= response.lastStableOffset) return { startOffset, endOffset: response.highWatermark, records };
      const fetched = committedRecords(response, offset);
      if (fetched.nextOffset === offset) return undefined;
      records.push(...fetched.records);
      offset = fetched.nextOffset;
    }
  }

  *commit(groupId: string, { topic, partition, offset, leaderEpoch = -1, metadata = "" }: GroupOffset): Task<number> {
    const committed = { committedOffset: offset, committedLeaderEpoch: leaderEpoch, committedMetadata: metadata };
    const topics = [{ name: topic, partitions: [{ partitionIndex: partition, ...committed }] }];
    const response = yield* this.request(yield* this.coordinatorOf(groupId), offsetCommit, { groupId, topics }, 8);
    return response?.topics[0]?.partitions[0]?.errorCode ?? NO_RESPONSE;
  }

  *committed(groupId: string): Task<Required<GroupOffset>[] | undefined> {
    const response = yield* this.request(yield* this.coordinatorOf(groupId), offsetFetch, { groupId, topics: null }, 7);
    if (response?.errorCode !== errorCodes.NONE) return undefined;
    return response.topics.flatMap(({ name: topic, partitions }) =>
      partitions.map((each) => ({
        topic,
        partition: each.partitionIndex,
        offset: each.committedOffset,
        leaderEpoch: each.committedLeaderEpoch,
        metadata: each.metadata ?? "",
      })),
    );
  }
}
