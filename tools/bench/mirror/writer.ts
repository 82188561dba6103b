/** Writes prepared batches to the source, so that loading it is cheap. */
import { randomBytes } from "node:crypto";
import { encodeBatch, initProducerId, produce, readBatches, stampCrc } from "@chronik/kafka-protocol";
import { type Cluster, findOffsets, findPartitions, LATEST, withRetries } from "../../../packages/client/src/index.ts";
import { addTopic } from "../../servers/client.ts";
import type { Stage } from "./stage.ts";

export const PARTITIONS = 12;
/** The most that Kafka allows an idempotent producer. */
const REQUESTS_IN_FLIGHT = 5;
const PRODUCER_ID_AT = 43;
const PRODUCER_EPOCH_AT = 51;
const BASE_SEQUENCE_AT = 53;
/** The last version that names topics. */
const PRODUCE_VERSION = 12;

/** A topic of the source. */
export interface Backlog {
  readonly topic: string;
  readonly records: number;
  /** The size of its batches at the source. */
  readonly bytes: number;
}

/** Returns an uncompressed batch of random values. */
export function randomBatch(recordCount: number, valueBytes: number): Uint8Array {
  const record = () => ({ timestamp: Date.now(), key: null, value: randomBytes(valueBytes) });
  return encodeBatch({ records: Array.from({ length: recordCount }, record) });
}

/** An idempotent producer, as Kafka's is by default. The mirror must remove its id from every batch. */
export class TopicWriter implements Backlog {
  readonly topic: string;
  records = 0;
  bytes = 0;
  readonly #source: Cluster;
  readonly #broker: number;
  readonly #producerId: number;

  private constructor(source: Cluster, broker: number, topic: string, producerId: number) {
    this.topic = topic;
    this.#source = source;
    this.#broker = broker;
    this.#producerId = producerId;
  }

  /** Creates the topic on a source with a single broker. */
  static async create(source: Cluster, topic: string, partitionCount: number = PARTITIONS): Promise<TopicWriter> {
    await addTopic(source, topic, partitionCount);
    // Apache Kafka lists the leaders of a new topic before they serve it.
    await findOffsets(source, await findPartitions(source, topic), LATEST);
    const [broker] = await source.brokers();
    const { producerId } = await withRetries(async () => {
      const body = { transactionalId: null, transactionTimeoutMs: 0 };
      const response = await source.request(broker!, initProducerId, body);
      source.checkResponse(initProducerId, "a producer id", response);
      return response;
    });
    return new TopicWriter(source, broker!, topic, producerId);
  }

  /** Appends the batch to each of the first partitions. Resolves to their end offset once Kafka has acknowledged it. */
  async write(batch: Uint8Array, partitionCount: number = PARTITIONS): Promise<number> {
    const records = Buffer.from(batch);
    const [first] = readBatches(records);
    records.writeBigInt64BE(BigInt(this.#producerId), PRODUCER_ID_AT);
    records.writeInt16BE(0, PRODUCER_EPOCH_AT);
    records.writeInt32BE(this.records / partitionCount, BASE_SEQUENCE_AT);
    stampCrc(records, 0, records.length);
    this.records += partitionCount * first!.header.recordsCount;
    this.bytes += partitionCount * records.length;
    const endOffset = this.records / partitionCount;
    const partitionData = Array.from({ length: partitionCount }, (_, index) => ({ index, records }));
    const body = {
      transactionalId: null,
      acks: -1,
      timeoutMs: 30_000,
      topicData: [{ name: this.topic, partitionData }],
    };
    const { responses } = await this.#source.request(this.#broker, produce, body, { versionMax: PRODUCE_VERSION });
    for (const each of responses[0]!.partitionResponses) this.#source.checkResponse(produce, this.topic, each);
    return endOffset;
  }
}

/** Creates a topic, and writes the batches in rotation until it has at least this many bytes, times the scale. */
export async function loadBacklog(
  { source, scale, signal }: Stage,
  topic: string,
  batches: readonly Uint8Array[],
  bytes: number,
): Promise<Backlog> {
  const writer = await TopicWriter.create(source, topic);
  let turn = 0;
  const keepWriting = async () => {
    while (writer.bytes < bytes * scale) {
      signal.throwIfAborted();
      await writer.write(batches[turn++ % batches.length]!);
    }
  };
  await Promise.all(Array.from({ length: REQUESTS_IN_FLIGHT }, keepWriting));
  return writer;
}
