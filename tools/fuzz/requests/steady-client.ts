import {
  type AnyApi,
  createTopics,
  decodeRecords,
  encodeBatch,
  fetch,
  produce,
  type RequestInputOf,
  type ResponseOf,
  readBatches,
} from "@chronik/kafka-protocol";
import { Connection } from "./connection.ts";
import { STEADY_TOPIC as TOPIC } from "./values.ts";

/** Generous, because a busy machine can stall the node for seconds. */
const RESPONSE_MS_MAX = 60_000;
const PAUSE_MS = 20;
/** Topic overrides, so that fuzzed node settings do not affect this topic. */
const CONFIGS = {
  "min.insync.replicas": "1",
  "max.message.bytes": "1000000",
  "retention.ms": "-1",
  "cleanup.policy": "delete",
};

/** A well-behaved client that the node must keep serving throughout the run. */
export class SteadyClient {
  readonly #connection: Connection;
  #acknowledged = 0;
  #ended = false;
  #work: Promise<void> = Promise.resolve();

  constructor(port: number) {
    this.#connection = new Connection(port);
  }

  /** Creates the topic and produces to it until {@link finish}. */
  async start(): Promise<void> {
    const configs = Object.entries(CONFIGS).map(([name, value]) => ({ name, value }));
    const topic = { name: TOPIC, numPartitions: 1, replicationFactor: 1, assignments: [], configs };
    const { topics } = await this.#request(createTopics, { topics: [topic], timeoutMs: RESPONSE_MS_MAX }, 7);
    expectNone("CreateTopics", topics[0]!.errorCode);
    this.#work = this.#produceLoop();
    // `finish` reports the error.
    this.#work.catch(() => undefined);
  }

  /** @throws Error if a request failed or timed out, or a record is missing. */
  async finish(): Promise<void> {
    this.#ended = true;
    await this.#work;
    const found = await this.#readAll();
    const expected = Array.from({ length: this.#acknowledged }, (_, index) => `${index}`);
    if (found.join() !== expected.join()) {
      throw new Error(`another client wrote ${expected.length} records but read ${found.length}, or different ones`);
    }
    this.#connection.close();
  }

  async #produceLoop(): Promise<void> {
    while (!this.#ended) {
      const records = encodeBatch({
        records: [{ timestamp: 0, key: null, value: Buffer.from(`${this.#acknowledged}`) }],
      });
      const topicData = [{ name: TOPIC, partitionData: [{ index: 0, records }] }];
      const { responses } = await this.#request(produce, { acks: -1, timeoutMs: RESPONSE_MS_MAX, topicData }, 9);
      expectNone("Produce", responses[0]!.partitionResponses[0]!.errorCode);
      this.#acknowledged++;
      await new Promise((resolve) => setTimeout(resolve, PAUSE_MS));
    }
  }

  async #readAll(): Promise<string[]> {
    const values: string[] = [];
    for (let fetchOffset = 0; fetchOffset < this.#acknowledged; fetchOffset = values.length) {
      const partitions = [{ partition: 0, fetchOffset, partitionMaxBytes: 1_000_000 }];
      const body = { maxWaitMs: 0, minBytes: 0, maxBytes: 1_000_000, topics: [{ topic: TOPIC, partitions }] };
      const partition = (await this.#request(fetch, body, 11)).responses[0]!.partitions[0]!;
      expectNone("Fetch", partition.errorCode);
      const bytes = partition.records ?? new Uint8Array(0);
      if (bytes.length === 0) return values;
      for (const { position } of readBatches(bytes)) {
        for (const { value } of decodeRecords(bytes, position)) values.push(Buffer.from(value ?? []).toString());
      }
    }
    return values;
  }

  async #request<Api extends AnyApi>(api: Api, body: RequestInputOf<Api>, version: number): Promise<ResponseOf<Api>> {
    const response = await this.#connection.request(api, body, { version, waitMs: RESPONSE_MS_MAX });
    if (response === null) throw new Error(`another client's connection was closed at ${api.name}`);
    if (response === "silent")
      throw new Error(`another client's ${api.name} got no response within ${RESPONSE_MS_MAX / 1000} s`);
    return response;
  }
}

function expectNone(api: string, errorCode: number): void {
  if (errorCode !== 0) throw new Error(`another client's ${api} failed with error ${errorCode}`);
}
