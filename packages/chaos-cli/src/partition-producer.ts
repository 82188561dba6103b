import { setTimeout as sleep } from "node:timers/promises";
import type { Producer } from "kafkajs";
import { ackedRecords } from "./acked-producer.ts";
import { makeRecord } from "./record.ts";
import type { Acks } from "./verdict.ts";

/** Small, frequent requests, so that a fault is likely to hit one in flight. Throughput does not matter here. */
const RECORDS_PER_REQUEST = 5;
const PAUSE_MS = 10;

export interface PartitionProducerOptions {
  readonly topic: string;
  readonly run: string;
  readonly partition: number;
  /** Partition count of the topic. Record ids are global, and each producer uses every `partitionCount`-th id. */
  readonly partitionCount: number;
  readonly acks: Acks;
}

/**
 * Produces continuously to one partition. A request never spans partitions, because if one changes its
 * leader, KafkaJS 2.2.4 may skip the other and still report success.
 */
export class PartitionProducer {
  readonly #producer: Producer;
  readonly #options: PartitionProducerOptions;
  /** Resolves after {@link stop} once the in-flight request is acknowledged. Rejects if a request fails permanently. */
  readonly done: Promise<void>;
  #nextId: number;
  #stopping = false;
  /** Number of acknowledged requests. */
  ackCount = 0;
  #ackedMs = performance.now();
  #longestGapMs = 0;

  constructor(producer: Producer, options: PartitionProducerOptions) {
    this.#producer = producer;
    this.#options = options;
    this.#nextId = options.partition;
    this.done = this.#run();
    // Avoid an unhandled rejection. Callers that await `done` still get the error.
    this.done.catch(() => {});
  }

  /** Returns the longest gap between acknowledgments since the last call, including the current gap. */
  takeLongestGapMs(): number {
    const gapMs = Math.max(this.#longestGapMs, performance.now() - this.#ackedMs);
    this.#longestGapMs = 0;
    return gapMs;
  }

  /** Stops sending new requests. */
  stop(): void {
    this.#stopping = true;
  }

  async #run(): Promise<void> {
    const { topic, run, partition, partitionCount, acks } = this.#options;
    while (!this.#stopping) {
      const ids = Array.from({ length: RECORDS_PER_REQUEST }, (_, index) => this.#nextId + index * partitionCount);
      this.#nextId += RECORDS_PER_REQUEST * partitionCount;
      const messages = ids.map((id) => makeRecord(id, run, partition));
      const [result] = await this.#producer.send({ topic, acks: -1, messages });
      if (result?.errorCode !== 0) throw new Error(`error ${result?.errorCode} for a produce request`);
      for (const record of ackedRecords(ids, result)) acks.add(record);
      this.#noteAck();
      await sleep(PAUSE_MS);
    }
  }

  #noteAck(): void {
    const nowMs = performance.now();
    this.#longestGapMs = Math.max(this.#longestGapMs, nowMs - this.#ackedMs);
    this.#ackedMs = nowMs;
    this.ackCount++;
  }
}
