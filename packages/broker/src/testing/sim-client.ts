import {
  type AnyApi,
  fetch,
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
