import { setTimeout as sleep } from "node:timers/promises";
import type { Producer, ProducerRecord, RecordMetadata } from "kafkajs";

const RETRY_MS = 50;
/** The errors of a leader that lacks batches which it or its predecessor has acknowledged to this producer. */
const SEQUENCE_ERRORS = ["OUT_OF_ORDER_SEQUENCE_NUMBER", "UNKNOWN_PRODUCER_ID"];

export interface ProducerGuard {
  /** Replaces the `acks` of every request. */
  readonly acks?: 1 | undefined;
  /** Creates a connected producer with a new producer id. */
  connect(): Promise<Producer>;
  /** Called with the broker's response, and the request's latency including retries. */
  onAcked(record: ProducerRecord, results: readonly RecordMetadata[], tookMs: number): void;
  /** Called if the broker has rejected the producer's sequence number, with Kafka's name of the error. */
  onSequenceError(topic: string, error: string): void;
  readonly signal: AbortSignal;
}

/**
 * Returns a producer whose `send` resolves only with a response of the broker. The caller must await each `send`, and
 * give it the records of one partition. Otherwise KafkaJS 2.2.4 can skip a partition or reuse sequence numbers, and
 * report success for records that the broker never wrote.
 */
export async function guardedProducer(guard: ProducerGuard): Promise<Producer> {
  let producer = await guard.connect();
  const send: Producer["send"] = async (record) => {
    const sentMs = performance.now();
    for (;;) {
      try {
        const results = await producer.send({ ...record, ...(guard.acks && { acks: guard.acks }) });
        // KafkaJS resolves without having sent anything if its metadata lacks the partition.
        if (results.length > 0 || record.acks === 0 || record.messages.length === 0) {
          guard.onAcked(record, results, performance.now() - sentMs);
          return results;
        }
      } catch (error) {
        const type = sequenceErrorOf(error);
        if (type === undefined) throw error;
        // KafkaJS cannot recover from this. With a new producer, the run continues and names the lost records.
        guard.onSequenceError(record.topic, type);
        producer = await guard.connect();
      }
      await sleep(RETRY_MS, undefined, { signal: guard.signal });
    }
  };
  return { ...producer, send };
}

/** KafkaJS may wrap the protocol error. */
function sequenceErrorOf(error: unknown): string | undefined {
  if (!(error instanceof Error)) return undefined;
  return SEQUENCE_ERRORS.find((type) => type === (error as { type?: unknown }).type) ?? sequenceErrorOf(error.cause);
}
