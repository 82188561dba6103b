import {
  type AnyApi,
  addOffsetsToTxn,
  addPartitionsToTxn,
  encodeBatch,
  endTxn,
  initProducerId,
  produce,
  type RequestInputOf,
  type ResponseOf,
  txnOffsetCommit,
} from "@chronik/kafka-protocol";
import { type Cluster, withRetries } from "../../../../packages/client/src/index.ts";
import { findLeaders } from "../../../../packages/client/src/topics/partitions.ts";

/** The maximum, so that no transaction times out while the nodes restart. */
const TRANSACTION_TIMEOUT_MS = 900_000;
/** Later versions of AddPartitionsToTxn are for brokers, and the other requests need no later one. */
const VERSION_MAX = 3;

/**
 * Writes transactions to the first partition of topics. It repeats each request until it succeeds, so unlike with a
 * client library, the outcome of every transaction is known.
 */
export class TransactionalProducer {
  readonly #client: Cluster;
  readonly #id: { transactionalId: string; producerId: number; producerEpoch: number };
  readonly #sequences = new Map<string, number>();

  constructor(client: Cluster, transactionalId: string) {
    this.#client = client;
    this.#id = { transactionalId, producerId: -1, producerEpoch: -1 };
  }

  async init(): Promise<void> {
    const body = { ...this.#id, transactionTimeoutMs: TRANSACTION_TIMEOUT_MS };
    const { producerId, producerEpoch } = await this.#request(initProducerId, body, (response) => response);
    Object.assign(this.#id, { producerId, producerEpoch });
  }

  async send(topic: string, value: string): Promise<void> {
    const { transactionalId, producerId, producerEpoch } = this.#id;
    const partitions = {
      v3AndBelowTransactionalId: transactionalId,
      v3AndBelowProducerId: producerId,
      v3AndBelowProducerEpoch: producerEpoch,
      v3AndBelowTopics: [{ name: topic, partitions: [0] }],
    };
    await this.#request(addPartitionsToTxn, partitions, ({ resultsByTopicV3AndBelow: [result] }) => ({
      errorCode: result!.resultsByPartition[0]!.partitionErrorCode,
    }));
    const baseSequence = this.#sequences.get(topic) ?? 0;
    const record = { timestamp: Date.now(), key: null, value: Buffer.from(value), headers: [] };
    const records = encodeBatch({ producerId, producerEpoch, baseSequence, transactional: true, records: [record] });
    const body = {
      transactionalId,
      acks: -1,
      timeoutMs: 15_000,
      topicData: [{ name: topic, partitionData: [{ index: 0, records }] }],
    };
    const leader = async () => [...(await findLeaders(this.#client, [{ topic, partition: 0 }])).keys()][0]!;
    await this.#request(produce, body, ({ responses }) => responses[0]!.partitionResponses[0]!, leader);
    this.#sequences.set(topic, baseSequence + 1);
  }

  async sendOffset(groupId: string, topic: string, committedOffset: number): Promise<void> {
    await this.#request(addOffsetsToTxn, { ...this.#id, groupId }, (response) => response);
    const body = {
      ...this.#id,
      groupId,
      topics: [{ name: topic, partitions: [{ partitionIndex: 0, committedOffset }] }],
    };
    const coordinator = () => this.#client.coordinatorOf(groupId);
    await this.#request(txnOffsetCommit, body, ({ topics }) => topics[0]!.partitions[0]!, coordinator);
  }

  async end(committed: boolean): Promise<void> {
    await this.#request(endTxn, { ...this.#id, committed }, (response) => response);
  }

  #request<Api extends AnyApi>(
    api: Api,
    body: RequestInputOf<Api>,
    statusOf: (response: ResponseOf<Api>) => { readonly errorCode: number },
    findNode = () => this.#client.coordinatorOf(this.#id.transactionalId, "transactional id"),
  ): Promise<ResponseOf<Api>> {
    return withRetries(async () => {
      const response = await this.#client.request(await findNode(), api, body, { versionMax: VERSION_MAX });
      this.#client.checkResponse(api, api.name, statusOf(response));
      return response;
    });
  }
}
