import {
  addOffsetsToTxn,
  addPartitionsToTxn,
  encodeBatch,
  endTxn,
  errorCodes,
  findCoordinator,
  initProducerId,
  produce,
  txnOffsetCommit,
} from "@chronik/kafka-protocol";
import type { TestClient } from "./test-client.ts";
import type { TestCluster } from "./test-cluster.ts";

const TRANSACTIONAL_ID = "app";
const GROUP_KEY = 0;
const TRANSACTION_KEY = 1;

/** A transactional producer for step-by-step tests. Each method retries until its request succeeds. */
export class TestProducer {
  readonly #world: TestCluster;
  readonly #client: TestClient;
  readonly #hasEpochPerTransaction: boolean;
  readonly #sequences = new Map<string, number>();
  #identity = { transactionalId: TRANSACTIONAL_ID, producerId: -1, producerEpoch: -1 };

  constructor(world: TestCluster, client: TestClient, transactionVersion: number) {
    this.#world = world;
    this.#client = client;
    this.#hasEpochPerTransaction = transactionVersion >= 2;
  }

  init(): void {
    const request = { transactionalId: TRANSACTIONAL_ID, transactionTimeoutMs: 600_000 };
    this.#retry(() => this.#adopt(this.#client.request(this.coordinator(), initProducerId, request, { version: 4 })));
  }

  /** Adds partition 0 of the topic to the transaction, as clients do before `transaction.version` 2. */
  add(topic: string): void {
    const request = {
      v3AndBelowTransactionalId: TRANSACTIONAL_ID,
      v3AndBelowProducerId: this.#identity.producerId,
      v3AndBelowProducerEpoch: this.#identity.producerEpoch,
      v3AndBelowTopics: [{ name: topic, partitions: [0] }],
    };
    this.#retry(() => {
      const response = this.#client.request(this.coordinator(), addPartitionsToTxn, request, { version: 3 });
      return response?.resultsByTopicV3AndBelow[0]?.resultsByPartition[0]?.partitionErrorCode;
    });
  }

  /** Writes one record to partition 0 of the topic. */
  send(topic: string, value: string): void {
    if (!this.#hasEpochPerTransaction) this.add(topic);
    const baseSequence = this.#sequences.get(topic) ?? 0;
    const records = [{ timestamp: 1000, key: null, value: new TextEncoder().encode(value) }];
    const batch = encodeBatch({ ...this.#identity, records, baseSequence, transactional: true });
    const topicData = [{ name: topic, partitionData: [{ index: 0, records: batch }] }];
    const request = { transactionalId: TRANSACTIONAL_ID, acks: -1, timeoutMs: 5000, topicData };
    const version = this.#hasEpochPerTransaction ? 12 : 9;
    this.#retry(() => {
      const leader = this.#client.leader(topic, 0);
      if (leader === undefined) return undefined;
      return this.#client.request(leader, produce, request, { version })?.responses[0]?.partitionResponses[0]
        ?.errorCode;
    });
    this.#sequences.set(topic, baseSequence + 1);
  }

  sendOffset(groupId: string, topic: string, committedOffset: number): void {
    const group = { ...this.#identity, groupId };
    if (!this.#hasEpochPerTransaction) {
      this.#retry(() => this.#client.request(this.coordinator(), addOffsetsToTxn, group, { version: 3 })?.errorCode);
    }
    const request = { ...group, topics: [{ name: topic, partitions: [{ partitionIndex: 0, committedOffset }] }] };
    const version = this.#hasEpochPerTransaction ? 5 : 3;
    this.#retry(() => {
      const response = this.#client.request(this.groupCoordinator(groupId), txnOffsetCommit, request, { version });
      return response?.topics[0]?.partitions[0]?.errorCode;
    });
  }

  end(result: "commit" | "abort"): void {
    const request = { ...this.#identity, committed: result === "commit" };
    this.#retry(() => {
      const version = this.#hasEpochPerTransaction ? 5 : 3;
      const response = this.#client.request(this.coordinator(), endTxn, request, { version });
      return this.#hasEpochPerTransaction ? this.#adopt(response) : response?.errorCode;
    });
  }

  coordinator(): number {
    return this.#findCoordinator(TRANSACTION_KEY, TRANSACTIONAL_ID);
  }

  groupCoordinator(groupId: string): number {
    return this.#findCoordinator(GROUP_KEY, groupId);
  }

  #findCoordinator(keyType: number, key: string): number {
    let node = -1;
    this.#retry(() => {
      const request = { keyType, coordinatorKeys: [key] };
      const found = this.#client.request(this.#world.cluster.readyNodes[0]!, findCoordinator, request)?.coordinators[0];
      node = found?.nodeId ?? -1;
      return found?.errorCode;
    });
    return node;
  }

  #adopt(response: { errorCode: number; producerId: number; producerEpoch: number } | undefined): number | undefined {
    if (response?.errorCode === errorCodes.NONE) {
      const { producerId, producerEpoch } = response;
      this.#identity = { transactionalId: TRANSACTIONAL_ID, producerId, producerEpoch };
      this.#sequences.clear();
    }
    return response?.errorCode;
  }

  #retry(request: () => number | undefined): void {
    this.#world.eventually(() => request() === errorCodes.NONE);
  }
}
