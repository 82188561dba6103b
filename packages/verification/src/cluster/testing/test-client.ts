import { RequestPipeline } from "@chronik/common/wire";
import {
  type AnyApi,
  fetch,
  listOffsets,
  metadata,
  produce,
  type RequestInputOf,
  type ResponseOf,
} from "@chronik/kafka-protocol";
import { hostOf, KAFKA_PORT, UNGUARDED } from "@chronik/simulator/internal";
import type { ByteStream, Sockets } from "@chronik/transport-tcp";
import type { Pending } from "../../../../broker/src/testing/sim-connection.ts";
import { consumeValues, type ProducerIdentity, produceBody } from "../../../../broker/src/testing/text-records.ts";
import type { TestCluster } from "./test-cluster.ts";

export { type Pending, produceBody };

interface RequestOptions {
  readonly version?: number;
  /** Leaves the connection open after the response, because a share session ends with it. */
  readonly keepsConnection?: boolean;
}

/** A synchronous Kafka client for step-by-step tests. Each request uses its own connection. */
export class TestClient {
  readonly #world: TestCluster;
  readonly #sockets: Sockets;

  constructor(world: TestCluster) {
    this.#world = world;
    this.#sockets = world.network.sockets("client", UNGUARDED);
  }

  /** Sends a request and waits for the response. Returns undefined on a timeout or disconnect. */
  request<Api extends AnyApi>(
    node: number,
    api: Api,
    body: RequestInputOf<Api>,
    options: RequestOptions & { withinMs?: number } = {},
  ): ResponseOf<Api> | undefined {
    const pending = this.send(node, api, body, options);
    this.#world.queue.runUntil(() => pending.settled, options.withinMs ?? 60_000);
    return pending.response;
  }

  /** Sends a request without waiting for the response. */
  send<Api extends AnyApi>(
    node: number,
    api: Api,
    body: RequestInputOf<Api>,
    options: RequestOptions = {},
  ): Pending<ResponseOf<Api>> {
    const pending: Pending<ResponseOf<Api>> = { settled: false };
    const { stream, pipeline } = this.#open(node, () => {
      pending.settled = true;
    });
    pipeline.send(api, body, options.version ?? api.versionMax, (response) => {
      pending.response = response;
      pending.settled = true;
      if (!options.keepsConnection) stream.destroy();
    });
    return pending;
  }

  /** Returns a function that sends requests on one connection, as a fetch session requires. */
  connect<Api extends AnyApi>(node: number, api: Api, version: number): (body: RequestInputOf<Api>) => ResponseOf<Api> {
    const { pipeline } = this.#open(node, () => {});
    return (body) => {
      const responses: ResponseOf<Api>[] = [];
      pipeline.send(api, body, version, (response) => responses.push(response));
      this.#world.until(() => responses.length > 0);
      return responses[0]!;
    };
  }

  /** Auto-creates the topic and waits until it has a leader. */
  createTopic(topic: string): void {
    this.#world.eventually(() => this.leader(topic, 0) !== undefined);
  }

  /** Returns the partition's leader according to `node` (default: any ready node), or undefined if there is none. */
  leader(topic: string, partition: number, node = this.#world.cluster.readyNodes[0]): number | undefined {
    if (node === undefined) return undefined;
    const body = { topics: [{ name: topic }], allowAutoTopicCreation: true };
    const response = this.request(node, metadata, body, { version: 9, withinMs: 5000 });
    const found = response?.topics[0]?.partitions.find((candidate) => candidate.partitionIndex === partition);
    return found === undefined || found.leaderId < 0 ? undefined : found.leaderId;
  }

  /** Produces text records to the partition's leader. Returns undefined if there is no response. */
  produce(
    topic: string,
    values: readonly string[],
    options: { acks?: number; node?: number; producer?: ProducerIdentity } = {},
  ): { errorCode: number; baseOffset: number } | undefined {
    const node = options.node ?? this.leader(topic, 0);
    if (node === undefined) return undefined;
    const response = this.request(node, produce, produceBody(topic, values, options), { version: 9 });
    return response?.responses[0]?.partitionResponses[0];
  }

  /** Retries until the records are acknowledged. */
  produceAcked(topic: string, values: readonly string[]): void {
    for (let attempt = 0; attempt < 100; attempt++) {
      if (this.produce(topic, values)?.errorCode === 0) return;
      this.#world.queue.runFor(100);
    }
    throw new Error("not acknowledged in 100 attempts");
  }

  /** All records below the high watermark, from the leader. */
  consume(topic: string, node = this.leader(topic, 0)!): string[] {
    const startOffset = this.offset(topic, -2, node)!;
    return consumeValues((body, version) => this.request(node, fetch, body, { version }), topic, startOffset);
  }

  /** Sends ListOffsets. Returns undefined on an error. */
  offset(topic: string, timestamp: number, node = this.leader(topic, 0)!): number | undefined {
    const topics = [{ name: topic, partitions: [{ partitionIndex: 0, timestamp }] }];
    const partition = this.request(node, listOffsets, { replicaId: -1, topics }, { version: 7 })?.topics[0]
      ?.partitions[0];
    return partition?.errorCode === 0 ? partition.offset : undefined;
  }

  #open(node: number, closed: () => void): { stream: ByteStream; pipeline: RequestPipeline } {
    const stream = this.#sockets.connect({ host: hostOf(node), port: KAFKA_PORT });
    const pipeline = new RequestPipeline("test", (chunks) => stream.write(chunks, () => {}));
    stream.attach({
      connected: () => {},
      // Copied, because the stream may reuse its buffer.
      data: (bytes) => pipeline.receive(new Uint8Array(bytes)),
      ended: () => stream.destroy(),
      failed: () => {},
      closed,
    });
    return { stream, pipeline };
  }
}
