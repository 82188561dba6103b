import { setTimeout as sleep } from "node:timers/promises";
import {
  type AnyApi,
  encodeBatch,
  endTxn,
  initProducerId,
  produce,
  type RequestInputOf,
  type ResponseOf,
  txnOffsetCommit,
} from "@chronik/kafka-protocol";
import type { Address } from "../address.ts";
import { type Brokers, checkResponse } from "../brokers.ts";
import { FatalError } from "../wait-for.ts";
import type { TransactionalClient, TransactionalClientOptions } from "./transactional-client.ts";

/** The first versions with implicit partition enrollment and a new epoch per transaction. */
const PRODUCE_VERSION = 12;
const TXN_OFFSET_COMMIT_VERSION = 5;
const END_TXN_VERSION = 5;
const INIT_PRODUCER_ID_VERSION = 5;

const TRANSACTION_TIMEOUT_MS = 60_000;
const REQUEST_MS_MAX = 2000;
const RETRY_MS = 50;
/** After this time the client gives up, and its successor completes the transaction. */
const TRY_MS_MAX = 5000;

/** A KIP-890 client, like Kafka's own since 4.0. It retries any request that got no response, including EndTxn. */
export class Kip890Client implements TransactionalClient {
  readonly #brokers: Brokers;
  readonly #options: TransactionalClientOptions;
  /** By partition, within the current epoch. */
  readonly #sequences = new Map<number, number>();
  #identity = { producerId: -1, producerEpoch: -1 };

  private constructor(brokers: Brokers, options: TransactionalClientOptions) {
    this.#brokers = brokers;
    this.#options = options;
  }

  static async open(brokers: Brokers, options: TransactionalClientOptions): Promise<Kip890Client> {
    const client = new Kip890Client(brokers, options);
    const body = { transactionalId: options.id, transactionTimeoutMs: TRANSACTION_TIMEOUT_MS };
    const response = await client.#retry("InitProducerId", async () =>
      client.#request(initProducerId, INIT_PRODUCER_ID_VERSION, await client.#coordinator("transaction"), body),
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
      const response = await this.#request(
        produce,
        PRODUCE_VERSION,
        await this.#brokers.leader(topic, partition),
        body,
      );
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
        await this.#coordinator("group"),
        body,
      );
      return response.topics[0]!.partitions[0]!;
    });
  }

  async end(result: "commit" | "abort"): Promise<void> {
    const body = { ...this.#identity, transactionalId: this.#options.id, committed: result === "commit" };
    const response = await this.#retry("EndTxn", async () =>
      this.#request(endTxn, END_TXN_VERSION, await this.#coordinator("transaction"), body),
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
      try {
        const response = await attempt().catch((error: Error) => {
          throw new Error(`${name}: ${error.message}`, { cause: error });
        });
        checkResponse(name, { errorCode: response.errorCode });
        return response;
      } catch (error) {
        if (error instanceof FatalError || performance.now() >= deadlineMs) throw error;
      }
      await sleep(RETRY_MS);
    }
  }

  #coordinator(kind: "group" | "transaction"): Promise<Address> {
    return this.#brokers.coordinator(kind, this.#options.id);
  }

  #request<Api extends AnyApi>(
    api: Api,
    version: number,
    broker: Address,
    body: RequestInputOf<Api>,
  ): Promise<ResponseOf<Api>> {
    return this.#brokers.request(broker, api, body, {
      versionMin: version,
      versionMax: version,
      timeoutMs: REQUEST_MS_MAX,
    });
  }
}
