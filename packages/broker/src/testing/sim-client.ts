import {
  type AnyApi,
  createTopics,
  fetch,
  incrementalAlterConfigs,
  listOffsets,
  metadata,
  produce,
  type RequestInputOf,
  type ResponseOf,
} from "@chronik/kafka-protocol";
import type { ClientConnection } from "../ports.ts";
import { type Pending, SimConnection } from "./sim-connection.ts";
import type { SimNode } from "./sim-node.ts";
import { consumeValues, produceBody } from "./text-records.ts";

export { produceBody };

const RESOURCE_TYPES = { topic: 2, broker: 4, group: 32 };
const SET = 0;

type Settings = Readonly<Record<string, string | number | boolean>>;

/** A Kafka client of a simulated node, which waits in simulated time. */
export class SimClient {
  readonly #sim: SimNode;
  readonly #overrides: Partial<ClientConnection>;

  /** @param overrides Additional properties of its connections. */
  constructor(sim: SimNode, overrides: Partial<ClientConnection> = {}) {
    this.#sim = sim;
    this.#overrides = overrides;
  }

  /** Sends a request on a new connection and waits for the response; undefined if the node closes the connection. */
  ask<Api extends AnyApi>(
    api: Api,
    body: RequestInputOf<Api>,
    options: { version?: number; withinMs?: number } = {},
  ): ResponseOf<Api> | undefined {
    const pending = this.send(api, body, options);
    this.#sim.until(() => pending.settled, options.withinMs ?? 60_000);
    return pending.response;
  }

  /** Sends a request without waiting for the response. */
  send<Api extends AnyApi>(
    api: Api,
    body: RequestInputOf<Api>,
    options: { version?: number } = {},
  ): Pending<ResponseOf<Api>> {
    return new SimConnection(this.#sim, this.#overrides).send(api, body, options.version);
  }

  /** Auto-creates the topic and waits until all its partitions have a leader. */
  createTopic(topic: string): void {
    const body = { topics: [{ name: topic }], allowAutoTopicCreation: true };
    this.#sim.eventually(() => {
      const partitions = this.ask(metadata, body, { version: 9 })?.topics[0]?.partitions ?? [];
      return partitions.length > 0 && partitions.every(({ leaderId }) => leaderId === 1);
    });
  }

  /** Creates a topic with CreateTopics, and returns its id. @throws Error if the node rejects it. */
  addTopic(name: string, settings: Settings = {}, numPartitions = 1): string {
    const topics = [{ name, numPartitions, replicationFactor: 1, configs: configsOf(settings) }];
    const { errorCode, errorMessage, topicId } = this.ask(createTopics, { topics, timeoutMs: 5000 })!.topics[0]!;
    if (errorCode !== 0) throw new Error(`creating ${name} failed with error ${errorCode}: ${errorMessage}`);
    return topicId;
  }

  /** Sets configurations with IncrementalAlterConfigs. @throws Error if the node rejects them. */
  configure(type: keyof typeof RESOURCE_TYPES, resourceName: string, settings: Settings): void {
    const configs = configsOf(settings).map((config) => ({ ...config, configOperation: SET }));
    const resources = [{ resourceType: RESOURCE_TYPES[type], resourceName, configs }];
    const { errorCode, errorMessage } = this.ask(incrementalAlterConfigs, { resources })!.responses[0]!;
    if (errorCode !== 0) throw new Error(`configuring ${resourceName} failed with error ${errorCode}: ${errorMessage}`);
  }

  /** Produces text records; undefined if there was no response. */
  produce(
    topic: string,
    values: readonly string[],
    options: { acks?: number } = {},
  ): { errorCode: number; baseOffset: number } | undefined {
    const response = this.ask(produce, produceBody(topic, values, options), { version: 9 });
    return response?.responses[0]?.partitionResponses[0];
  }

  /** Produces until it is acknowledged. */
  produceAcked(topic: string, values: readonly string[]): void {
    this.#sim.eventually(() => this.produce(topic, values)?.errorCode === 0);
  }

  /** All records below the high watermark. */
  consume(topic: string): string[] {
    return consumeValues((body, version) => this.ask(fetch, body, { version }), topic, this.offset(topic, -2)!);
  }

  /** Sends ListOffsets; undefined on an error. */
  offset(topic: string, timestamp: number): number | undefined {
    const topics = [{ name: topic, partitions: [{ partitionIndex: 0, timestamp }] }];
    const partition = this.ask(listOffsets, { replicaId: -1, topics }, { version: 8 })?.topics[0]?.partitions[0];
    return partition?.errorCode === 0 ? partition.offset : undefined;
  }
}

function configsOf(settings: Settings): { name: string; value: string }[] {
  return Object.entries(settings).map(([name, value]) => ({ name, value: String(value) }));
}
