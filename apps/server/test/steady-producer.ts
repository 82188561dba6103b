import { setTimeout as sleep } from "node:timers/promises";
import type { Address } from "@chronik/common";
import {
  createTopics,
  decodeRecords,
  encodeBatch,
  errorCodes,
  errorInfo,
  fetch,
  initProducerId,
  metadata,
  produce,
  readBatches,
} from "@chronik/kafka-protocol";
import { AdminClient } from "./admin-client.ts";
import type { SendRequest } from "./send-request.ts";

const RETRY_MS = 50;

/** An idempotent producer that writes 0, 1, 2, … to one partition, retrying each until it is acknowledged. */
export class SteadyProducer {
  acknowledged = 0;
  readonly #anyNode: AdminClient;
  readonly #send: SendRequest | undefined;
  readonly #topic: string;
  #isStopping = false;
  #running: Promise<void> = Promise.resolve();

  constructor(servers: readonly Address[], topic: string, send?: SendRequest) {
    this.#anyNode = new AdminClient(servers, send);
    this.#send = send;
    this.#topic = topic;
  }

  /** Creates the topic on these nodes and starts producing. */
  async start(brokerIds: readonly number[]): Promise<void> {
    const assignments = [{ partitionIndex: 0, brokerIds }];
    const topic = { name: this.#topic, numPartitions: -1, replicationFactor: -1, assignments };
    const { topics } = await this.#anyNode.ask(createTopics, { topics: [topic], timeoutMs: 30_000 });
    if (topics[0]?.errorCode !== errorCodes.NONE) throw new Error(`no topic: ${topics[0]?.errorMessage}`);
    const { producerId, producerEpoch } = await this.#identity();
    this.#running = this.#run({ producerId, producerEpoch });
  }

  /** A new cluster may not have producer ids yet and returns a retriable error. */
  async #identity(): Promise<{ producerId: number; producerEpoch: number }> {
    for (;;) {
      const response = await this.#anyNode.ask(initProducerId, { transactionalId: null, transactionTimeoutMs: 0 });
      if (response.errorCode === errorCodes.NONE) return response;
      if (!errorInfo(response.errorCode)?.retriable) throw new Error(`no producer id: error ${response.errorCode}`);
      await sleep(RETRY_MS);
    }
  }

  async stop(): Promise<void> {
    this.#isStopping = true;
    await this.#running;
  }

  /** Returns all values in order. */
  async consume(): Promise<number[]> {
    const { client, topicId } = await this.#leader();
    const values: number[] = [];
    for (;;) {
      const partitions = [{ partition: 0, fetchOffset: values.length, partitionMaxBytes: 1_000_000 }];
      const { responses } = await client.ask(fetch, { maxWaitMs: 0, minBytes: 0, topics: [{ topicId, partitions }] });
      const bytes = responses[0]?.partitions[0]?.records ?? new Uint8Array(0);
      if (bytes.length === 0) return values;
      for (const { position } of readBatches(bytes)) {
        for (const { value } of decodeRecords(bytes, position)) values.push(Number(Buffer.from(value ?? [])));
      }
    }
  }

  async #run(producer: { producerId: number; producerEpoch: number }): Promise<void> {
    while (!this.#isStopping) {
      const value = Buffer.from(String(this.acknowledged));
      const batch = { ...producer, baseSequence: this.acknowledged, records: [{ timestamp: 0, key: null, value }] };
      while (!(await this.#isWritten(encodeBatch(batch)).catch(() => false))) await sleep(RETRY_MS);
      this.acknowledged++;
    }
  }

  async #isWritten(records: Uint8Array): Promise<boolean> {
    const { client, topicId } = await this.#leader();
    const topicData = [{ topicId, partitionData: [{ index: 0, records }] }];
    const { responses } = await client.ask(produce, { acks: -1, timeoutMs: 5000, topicData });
    const errorCode = responses[0]?.partitionResponses[0]?.errorCode;
    return errorCode === errorCodes.NONE || errorCode === errorCodes.DUPLICATE_SEQUENCE_NUMBER;
  }

  async #leader(): Promise<{ client: AdminClient; topicId: string }> {
    const { brokers, topics } = await this.#anyNode.ask(metadata, { topics: [{ name: this.#topic }] });
    const topic = topics[0];
    const leader = brokers.find(({ nodeId }) => nodeId === topic?.partitions[0]?.leaderId);
    if (topic === undefined || leader === undefined) throw new Error("the partition has no leader");
    return { client: new AdminClient([leader], this.#send), topicId: topic.topicId };
  }
}
