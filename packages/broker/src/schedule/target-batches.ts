import { encodeBatch } from "@chronik/kafka-protocol";
import { partitionOf } from "@chronik/kafka-protocol/internal";
import { NO_LEADER, type TopicImage } from "../metadata/index.ts";
import type { OutboxBatch, Payload } from "./stored-records.ts";

/** Small, because a share consumer downloads a whole batch even if it acquires only one of its records. */
const BATCH_BYTES = 32 * 1024;
const TOTAL_BYTES = 512 * 1024;
const RECORD_OVERHEAD_BYTES = 16;
const SEQUENCE_LIMIT = 2 ** 31;

/** The identity under which one leadership of a schedule topic writes to one target topic. */
export interface TargetProducer {
  readonly producerId: number;
  readonly topicId: string;
  /** The next sequence number of each partition. */
  readonly sequences: Map<number, number>;
  /** The next partition for records without a key. */
  nextPartition: number;
}

/** Distributes the records of one outbox over the partitions of the target topic, with one batch for each. */
export class TargetBatches {
  readonly #topic: TopicImage;
  readonly #producer: TargetProducer;
  readonly #batches = new Map<number, { readonly records: Payload[]; sizeBytes: number }>();
  readonly #busy: ReadonlySet<number>;
  #keyless: number;
  #sizeBytes = 0;
  #isFull = false;

  /** @param busy The partitions that have an earlier batch in the outbox. Records without a key avoid them. */
  constructor(topic: TopicImage, producer: TargetProducer, busy: ReadonlySet<number>) {
    this.#busy = busy;
    this.#topic = topic;
    this.#producer = producer;
    this.#keyless = this.#available(producer.nextPartition);
  }

  /** Whether the caller should leave further records to the next outbox. */
  get isFull(): boolean {
    return this.#isFull;
  }

  partitionOf(key: Uint8Array | null): number {
    return key === null ? this.#keyless : partitionOf(key, this.#topic.partitions.length);
  }

  /** Returns the approximate size of the record. */
  add(record: Payload): number {
    const { key, value, headers } = record;
    const partition = this.partitionOf(key);
    const batch = this.#batches.get(partition) ?? { records: [], sizeBytes: 0 };
    this.#batches.set(partition, batch);
    let sizeBytes = RECORD_OVERHEAD_BYTES + (key?.length ?? 0) + (value?.length ?? 0);
    for (const header of headers) sizeBytes += (header.keyBytes ?? header.key).length + (header.value?.length ?? 0);
    batch.records.push(record);
    batch.sizeBytes += sizeBytes;
    this.#sizeBytes += sizeBytes;
    this.#isFull ||= this.#sizeBytes >= TOTAL_BYTES;
    if (batch.sizeBytes < BATCH_BYTES) return sizeBytes;
    if (key === null) this.#keyless = this.#available(partition + 1);
    this.#isFull ||= key !== null || this.#batches.has(this.#keyless);
    return sizeBytes;
  }

  /** The target's leader sets the timestamps. */
  encode(): OutboxBatch[] {
    const { producerId, sequences } = this.#producer;
    return Array.from(this.#batches, ([partition, batch]) => {
      const records = batch.records.map((record) => ({ ...record, timestamp: 0 }));
      const baseSequence = sequences.get(partition) ?? 0;
      return { partition, bytes: encodeBatch({ producerId, producerEpoch: 0, baseSequence, records }) };
    });
  }

  /** Advances the producer, once the batches are in the log. */
  commit(): void {
    const { sequences } = this.#producer;
    for (const [partition, { records }] of this.#batches) {
      sequences.set(partition, ((sequences.get(partition) ?? 0) + records.length) % SEQUENCE_LIMIT);
    }
    if (this.#batches.has(this.#keyless)) this.#keyless++;
    this.#producer.nextPartition = this.#keyless;
  }

  /** Returns the first partition from `start` on that is not busy, and preferably one that has a leader. */
  #available(start: number): number {
    const { partitions } = this.#topic;
    let leaderless: number | undefined;
    for (let step = 0; step < partitions.length; step++) {
      const partition = (start + step) % partitions.length;
      if (this.#busy.has(partition)) continue;
      if (partitions[partition]!.leader !== NO_LEADER) return partition;
      leaderless ??= partition;
    }
    return leaderless ?? start % partitions.length;
  }
}
