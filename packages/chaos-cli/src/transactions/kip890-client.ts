import { setTimeout as sleep } from "node:timers/promises";
import {
  type AnyApi,
  encodeBatch,
  endTxn,
  errorInfo,
  findCoordinator,
  initProducerId,
  produce,
  type RequestInputOf,
  type ResponseOf,
  txnOffsetCommit,
} from "@chronik/kafka-protocol";
import { fetchTopicMetadata } from "../metadata.ts";
import { type Address, decodeResponse, encodeRequest, sendRequest } from "../wire.ts";
import type { TransactionalClient, TransactionalClientOptions } from "./transactional-client.ts";

/** The first versions with implicit partition enrollment and a new epoch per transaction. */
const PRODUCE_VERSION = 12;
const TXN_OFFSET_COMMIT_VERSION = 5;
const END_TXN_VERSION = 5;
const INIT_PRODUCER_ID_VERSION = 5;
const FIND_COORDINATOR_VERSION = 4;

const GROUP = 0;
const TRANSACTION = 1;
const TRANSACTION_TIMEOUT_MS = 60_000;
const REQUEST_MS_MAX = 2000;
const RETRY_MS = 50;
/** After this time the client gives up, and its successor completes the transaction. */
const TRY_MS_MAX = 5000;

/** A KIP-890 client, like Kafka's own since 4.0. It retries any request that got no response, including EndTxn. */
export class Kip890Client implements TransactionalClient {
  readonly #options: TransactionalClientOptions;
  /** By partition, within the current epoch. */
  readonly #sequences = new Map<number, number>();
  #identity = { producerId: -1, producerEpoch: -1 };
  #requestCount = 0;

  private constructor(options: TransactionalClientOptions) {
    this.#options = options;
  }

  static async open(options: TransactionalClientOptions): Promise<Kip890Client> {
    const client = new Kip890Client(options);
    const body = { transactionalId: options.id, transactionTimeoutMs: TRANSACTION_TIMEOUT_MS };
    const response = await client.#retry("InitProducerId", async () =>
      client.#request(initProducerId, INIT_PRODUCER_ID_VERSION, await client.#coordinator(TRANSACTION), body),
    );
    client.#become(response);
    return client;
  }

  async send(partition: number, value: string): Promise<number> {
    const { id, topic } = this.#options;
    const baseSequence = this.#sequences.get(partition) ?? 0;
    const record = { timestamp: Date.now(), key: null, value: Buffer.from(value) };
    const records = encodeBatch({ ...this.#identity, baseSequence, transactional: true, records: [record] });
    const topicData = [{ name: topic, partitionData: [{ index: partition, records }] }];
    const body = { transactionalId: id, acks: -1, timeoutMs: REQUEST_MS_MAX, topicData };
    const { baseOffset } = await this.#retry("Produce", async () => {
      const response = await this.#request(produce, PRODUCE_VERSION, await this.#leader(partition), body);
      return response.responses[0]!.partitionResponses[0]!;
    });
    this.#sequences.set(partition, baseSequence + 1);
    return baseOffset;
  }

  async commitOffset(offset: number): Promise<void> {
    const { id, inputTopic } = this.#options;
    const partitions = [{ partitionIndex: 0, committedOffset: offset, committedMetadata: null }];
    const topics = [{ name: inputTopic, partitions }];
    const body = { ...this.#identity, transactionalId: id, groupId: id, memberId: "", topics };
    await this.#retry("TxnOffsetCommit", async () => {
      const response = await this.#request(
        txnOffsetCommit,
        TXN_OFFSET_COMMIT_VERSION,
        await this.#coordinator(GROUP),
        body,
      );
      return response.topics[0]!.partitions[0]!;
    });
  }

  async end(result: "commit" | "abort"): Promise<void> {
    const body = { ...this.#identity, transactionalId: this.#options.id, committed: result === "commit" };
    const response = await this.#retry("EndTxn", async () =>
      this.#request(endTxn, END_TXN_VERSION, await this.#coordinator(TRANSACTION), body),
    );
    this.#become(response);
  }

  async close(): Promise<void> {}

  #become({ producerId, producerEpoch }: { readonly producerId: number; readonly producerEpoch: number }): void {
    this.#identity = { producerId, producerEpoch };
    this.#sequences.clear();
  }

  /** @throws Error naming the request, if it fails permanently or for too long. */
  async #retry<Response extends { readonly errorCode: number }>(
    name: string,
    attempt: () => Promise<Response>,
  ): Promise<Response> {
    const deadlineMs = performance.now() + TRY_MS_MAX;
    for (;;) {
      let problem: string;
      try {
        const response = await attempt();
        if (response.errorCode === 0) return response;
        const info = errorInfo(response.errorCode);
        problem = `${name}: ${info?.name ?? response.errorCode}`;
        // CONCURRENT_TRANSACTIONS is not marked retriable, but every client retries it.
        if (info?.retriable !== true && info?.name !== "CONCURRENT_TRANSACTIONS") throw new FatalError(problem);
      } catch (error) {
        if (error instanceof FatalError) throw error;
        problem = `${name}: ${(error as Error).message}`;
      }
      if (performance.now() >= deadlineMs) throw new Error(problem);
      await sleep(RETRY_MS);
    }
  }

  async #coordinator(keyType: number): Promise<Address> {
    const body = { keyType, coordinatorKeys: [this.#options.id] };
    const response = await this.#request(findCoordinator, FIND_COORDINATOR_VERSION, this.#anyNode(), body);
    const { errorCode, host, port } = response.coordinators[0]!;
    if (errorCode !== 0) throw new Error(errorInfo(errorCode)?.name ?? `error ${errorCode}`);
    return { host, port };
  }

  async #leader(partition: number): Promise<Address> {
    const options = { topic: this.#options.topic, timeoutMs: REQUEST_MS_MAX };
    const { partitions } = await fetchTopicMetadata(this.#anyNode(), options);
    const leader = partitions[partition]?.leader ?? -1;
    if (leader < 1) throw new Error("no leader");
    return this.#node(leader - 1);
  }

  #anyNode(): Address {
    return this.#node(this.#requestCount++ % this.#options.bootstrapServers.length);
  }

  #node(index: number): Address {
    const { hostname, port } = new URL(`kafka://${this.#options.bootstrapServers[index]}`);
    return { host: hostname, port: Number(port) };
  }

  async #request<Api extends AnyApi>(
    api: Api,
    version: number,
    broker: Address,
    body: RequestInputOf<Api>,
  ): Promise<ResponseOf<Api>> {
    const request = encodeRequest({ api, version }, body, this.#options.id);
    return decodeResponse({ api, version }, await sendRequest(broker, request, REQUEST_MS_MAX));
  }
}

/** A non-retriable error. */
class FatalError extends Error {}
