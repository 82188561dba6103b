import type { Producer, RecordMetadata } from "kafkajs";
import { makeRecord } from "./record.ts";
import type { AckedRecord } from "./verdict.ts";
import { within } from "./wait-for.ts";

/** Returns the records of one acknowledged batch, in which the ids have consecutive offsets. */
export function ackedRecords(ids: readonly number[], result: RecordMetadata): AckedRecord[] {
  const { topicName: topic, partition } = result;
  const base = Number(result.baseOffset ?? -1);
  return ids.map((id, index) => ({ id, topic, partition, offset: base < 0 ? undefined : base + index }));
}

/** Sends numbered records sequentially and remembers which were acknowledged. */
export class AckedProducer {
  readonly #producer: Producer;
  readonly #topic: string;
  readonly #run: string;
  readonly #timeoutMs: number | undefined;
  readonly acked: AckedRecord[] = [];
  #nextId = 0;

  /** Without `timeoutMs`, a request waits for as long as KafkaJS retries it. */
  constructor(producer: Producer, options: { topic: string; run: string; timeoutMs?: number }) {
    this.#timeoutMs = options.timeoutMs;
    this.#producer = producer;
    this.#topic = options.topic;
    this.#run = options.run;
  }

  /** Sends the next `count` records in one request. @throws Error if they are not acknowledged. */
  async send(count: number): Promise<void> {
    const first = this.#nextId;
    this.#nextId += count;
    const messages = Array.from({ length: count }, (_, index) => makeRecord(first + index, this.#run));
    const sent = this.#producer.send({ topic: this.#topic, acks: -1, messages });
    const timeoutMs = this.#timeoutMs;
    const [result] = await (timeoutMs === undefined ? sent : within({ what: "an acknowledgment", timeoutMs }, sent));
    if (result === undefined || result.errorCode !== 0)
      throw new Error(`error ${result?.errorCode} for a produce request`);
    const ids = messages.map((_, index) => first + index);
    for (const record of ackedRecords(ids, result)) this.acked.push(record);
  }
}
