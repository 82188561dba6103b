import {
  type AnyApi,
  addPartitionsToTxn,
  createTopics,
  encodeBatch,
  findCoordinator,
  initProducerId,
  produce,
  type RequestInputOf,
  type ResponseOf,
  txnOffsetCommit,
} from "@chronik/kafka-protocol";
import { Connection } from "./connection.ts";
import { sendRequest } from "./send-request.ts";
import { GROUPS, type KnownValues, TOPICS, TRANSACTIONAL_IDS } from "./values.ts";

const WAIT_MS = 2000;
const TIMEOUT_MS = 60_000;
const PARTITIONS = [0, 1];

/**
 * Opens transactions so that fuzzed requests have valid producer ids and epochs, and get past the initial checks.
 * Earlier fuzzed requests may interfere, so any response is accepted.
 */
export class Transactions {
  readonly #port: number;
  readonly #known: KnownValues;
  #connection: Connection;

  constructor(port: number, known: KnownValues) {
    this.#port = port;
    this.#known = known;
    this.#connection = new Connection(port);
  }

  async open(): Promise<void> {
    const topics = TOPICS.map((name) => ({
      name,
      numPartitions: name === TOPICS[2] ? 50 : PARTITIONS.length,
      replicationFactor: 1,
      assignments: [],
      configs: [],
    }));
    await this.#request(createTopics, { topics, timeoutMs: WAIT_MS }, 7);
    await this.#request(findCoordinator, { keyType: 1, coordinatorKeys: TRANSACTIONAL_IDS }, 6);
    for (const transactionalId of TRANSACTIONAL_IDS) {
      const producer = await this.#request(initProducerId, { transactionalId, transactionTimeoutMs: TIMEOUT_MS }, 4);
      if (producer === null || producer.errorCode !== 0) continue;
      this.#known.learn(producer);
      const { producerId, producerEpoch } = producer;
      const identity = { transactionalId, producerId, producerEpoch };
      const v3AndBelowTopics = TOPICS.map((name) => ({ name, partitions: PARTITIONS }));
      const added = { v3AndBelowTransactionalId: transactionalId, v3AndBelowProducerId: producerId };
      const epoch = { v3AndBelowProducerEpoch: producerEpoch };
      await this.#request(addPartitionsToTxn, { ...added, ...epoch, v3AndBelowTopics }, 3);
      const records = encodeBatch({
        records: [{ timestamp: 0, key: null, value: Buffer.from("open") }],
        producerId,
        producerEpoch,
        baseSequence: 0,
        transactional: true,
      });
      const partitionData = PARTITIONS.map((index) => ({ index, records }));
      const topicData = TOPICS.map((name) => ({ name, partitionData }));
      await this.#request(produce, { transactionalId, acks: -1, timeoutMs: WAIT_MS, topicData }, 11);
      const partitions = PARTITIONS.map((partitionIndex) => ({ partitionIndex, committedOffset: 0 }));
      const offsets = { groupId: GROUPS[0]!, topics: TOPICS.map((name) => ({ name, partitions })) };
      await this.#request(txnOffsetCommit, { ...identity, ...offsets }, 5);
    }
  }

  close(): void {
    this.#connection.close();
  }

  async #request<Api extends AnyApi>(
    api: Api,
    body: RequestInputOf<Api>,
    version: number,
  ): Promise<ResponseOf<Api> | null> {
    if (this.#connection.isClosed) this.#connection = new Connection(this.#port);
    const response = await sendRequest(this.#connection, { api, version, body, waitMs: WAIT_MS });
    if (response !== "silent") return response;
    this.#connection.close();
    return null;
  }
}
