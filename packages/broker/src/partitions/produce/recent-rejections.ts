import { NO_PRODUCER_ID, readBatchHeader } from "@chronik/kafka-protocol";
import { type BatchSequence, isResentBefore, isSequenceAfter } from "../replica/producers/sequences.ts";

/** How long batches can be in flight behind a rejected one: the clients' default `request.timeout.ms`. */
const REMEMBERED_MS = 30_000;
/** Maximum number of entries. A producer has one per partition. */
const ENTRIES_MAX = 50_000;
const EXPIRATION_INTERVAL_MS = 1000;
/** No topic has a longer name, but a request may. */
const TOPIC_NAME_LENGTH_MAX = 249;
const ANY_TOPIC = "";
const ANY_BATCH: BatchSequence = { producerId: NO_PRODUCER_ID, producerEpoch: 0, baseSequence: 0 };

/** A producer's earliest rejected batch in a partition. */
interface Rejection extends Omit<BatchSequence, "producerId"> {
  readonly expiresAtMs: number;
}

/**
 * Remembers the batches of idempotent producers that this node has recently failed, for any reason (ADR 12).
 *
 * A partition cannot do that itself. For example, batch 1 arrives just before the node learns of a new topic and is
 * rejected, and batch 2 arrives just after (KAFKA-15591). Topics are identified by name, because a producer continues
 * its sequence in a recreated topic.
 */
export class RecentRejections {
  readonly #clock: { monotonicMs(): number };
  readonly #entries = new Map<string, Rejection>();
  /** Until this time, a rejection is missing from the entries because they were full. */
  #incompleteUntilMs = Number.NEGATIVE_INFINITY;
  #nextExpirationMs = Number.NEGATIVE_INFINITY;

  constructor(clock: { monotonicMs(): number }) {
    this.#clock = clock;
  }

  /** @param topic Undefined if the request has a topic id that this node does not know. */
  noteRejected(topic: string | undefined, partition: number, batch: BatchSequence | null): void {
    if (batch !== null && batch.producerId !== NO_PRODUCER_ID) this.#add(topic, partition, batch);
  }

  /** Records a batch whose header cannot be trusted, so that it may belong to any producer. */
  noteCorrupt(topic: string | undefined, partition: number): void {
    this.#add(topic, partition, ANY_BATCH);
  }

  /** Forgets the producer's rejection, because the log now knows its sequence. */
  noteAccepted(topic: string, partition: number, { producerId }: BatchSequence): void {
    if (this.#entries.size === 0 || producerId === NO_PRODUCER_ID) return;
    this.#entries.delete(keyOf(topic, partition, producerId));
  }

  /** Whether this node has rejected, or may have rejected, an earlier batch that the producer could still resend. */
  mayPrecede(topic: string, partition: number, { producerId, producerEpoch, baseSequence }: BatchSequence): boolean {
    if (producerId === NO_PRODUCER_ID) return false;
    const nowMs = this.#clock.monotonicMs();
    if (nowMs < this.#incompleteUntilMs) return true;
    if (this.#entries.size === 0) return false;
    this.#expire(nowMs);
    if (this.#entries.has(keyOf(topic, partition, ANY_BATCH.producerId))) return true;
    for (const name of [topic, ANY_TOPIC]) {
      const entry = this.#entries.get(keyOf(name, partition, producerId));
      if (entry?.producerEpoch === producerEpoch && isSequenceAfter(baseSequence, entry.baseSequence)) return true;
    }
    return false;
  }

  #add(topic: string | undefined, partition: number, batch: BatchSequence): void {
    if (topic !== undefined && topic.length > TOPIC_NAME_LENGTH_MAX) return;
    const nowMs = this.#clock.monotonicMs();
    this.#expire(nowMs);
    const expiresAtMs = nowMs + REMEMBERED_MS;
    const key = keyOf(topic ?? ANY_TOPIC, partition, batch.producerId);
    const known = this.#entries.get(key);
    if (known === undefined && this.#entries.size >= ENTRIES_MAX) {
      this.#incompleteUntilMs = expiresAtMs;
      return;
    }
    const { producerEpoch, baseSequence } = known === undefined || isResentBefore(batch, known) ? batch : known;
    this.#entries.set(key, { producerEpoch, baseSequence, expiresAtMs });
  }

  #expire(nowMs: number): void {
    if (nowMs < this.#nextExpirationMs) return;
    this.#nextExpirationMs = nowMs + EXPIRATION_INTERVAL_MS;
    for (const [key, { expiresAtMs }] of this.#entries) {
      if (expiresAtMs <= nowMs) this.#entries.delete(key);
    }
  }
}

/** Reads the sequence of a batch that has not been validated. Returns null if it has no readable header. */
export function readSequence(records: Uint8Array | null): BatchSequence | null {
  const read = records === null ? null : readBatchHeader(records);
  return read?.ok === true ? read.header : null;
}

function keyOf(topic: string, partition: number, producerId: number): string {
  return `${topic}/${partition}/${producerId}`;
}
