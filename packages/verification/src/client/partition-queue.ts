import { errorCodes } from "@chronik/kafka-protocol";
import type { History } from "../history/history.ts";
import type { SendOperation } from "../history/operation.ts";
import type { BatchOutcome } from "./batch-sender.ts";
import { errorName, isRejection, isRetriable } from "./produce-errors.ts";
import { ProducerBatch } from "./producer-batch.ts";
import type { ProducerIdentities, ProducerIdentity } from "./producer-identity.ts";

export interface PartitionQueueOptions {
  readonly history: History;
  /** Null if the producer is not idempotent. */
  readonly identities: ProducerIdentities | null;
  readonly inFlightMax: number;
  readonly batchRecords: number;
  readonly valueBytes: number;
  readonly lingerMs: number;
  readonly deliveryTimeoutMs: number;
  readonly retryBackoffMs: number;
}

const SEQUENCE_MODULUS = 2 ** 31;
/** Brokers detect duplicates among this many recent batches of a producer. */
const BATCHES_REMEMBERED = 5;

/**
 * The ordered queue of one partition's batches, with their sequence numbers.
 *
 * Invariants:
 * - A batch is never overtaken by a later batch that has not been sent yet.
 * - A batch is resent only after the earlier batches have responses, or together with them. Kafka's clients do the
 *   same, and ADR 12 requires it.
 * - A batch keeps its identity and sequence while any attempt may have been written, so it appears in the log at most
 *   once. Only batches that are certainly not in the log are resent under a new identity; uncertain ones are recorded
 *   as such and dropped. Kafka's producer is less strict and may write duplicates.
 * - A batch with an unknown outcome is followed by no more batches than brokers remember, so they can still deduplicate
 *   it.
 * - After a sequence gap (a batch was abandoned, or the broker reports a missing one), nothing is sent until all
 *   in-flight requests complete. A new epoch then starts at sequence 0 (KIP-360).
 */
export class PartitionQueue {
  readonly #partition: number;
  readonly #options: PartitionQueueOptions;
  #batches: ProducerBatch[] = [];
  #inFlightCount = 0;
  #identity: ProducerIdentity | null = null;
  #nextSequence = 0;
  #nextOrdinal = 0;
  #lastAckedSequence = -1;
  #gap = false;

  constructor(partition: number, options: PartitionQueueOptions) {
    this.#partition = partition;
    this.#options = options;
  }

  /** Number of records whose outcome has not been recorded yet. */
  get recordCount(): number {
    return this.#batches.reduce((count, batch) => count + batch.sends.length, 0);
  }

  get idle(): boolean {
    return this.#batches.length === 0 && this.#inFlightCount === 0;
  }

  /** Whether any batch is not in flight. */
  get hasWaiting(): boolean {
    return this.#batches.some((batch) => !batch.inFlight);
  }

  /** Adds a record. Returns its batch if that is new. */
  add(send: SendOperation, nowMs: number): ProducerBatch | null {
    const last = this.#batches.at(-1);
    const isOpen =
      last !== undefined && !this.#isFull(last) && !last.inFlight && last.retryAtMs === 0 && last.baseSequence < 0;
    if (isOpen && !last.uncertain) {
      last.sends.push(send);
      return null;
    }
    const { valueBytes } = this.#options;
    const batch = new ProducerBatch(this.#partition, [send], nowMs, { valueBytes, transactional: false });
    this.#batches.push(batch);
    return batch;
  }

  /** Returns the batch to send now, if any. */
  next(nowMs: number): ProducerBatch | null {
    if (this.#gap && !this.#closeGap()) return null;
    if (this.#inFlightCount >= this.#options.inFlightMax) return null;
    const batch = this.#batches.find((candidate) => !candidate.inFlight);
    if (batch === undefined || batch.retryAtMs > nowMs) return null;
    if (!this.#isFull(batch) && batch.createdAtMs + this.#options.lingerMs > nowMs) return null;
    if (this.#options.identities === null) return batch;
    if (batch.identity !== null) return this.#hasEarlierInFlight(batch, nowMs) ? null : batch;
    return this.#hasIdentity() && this.#isRemembered() ? batch : null;
  }

  /** Counts the batch returned by {@link next} as in flight, and gives it its sequence numbers. */
  sent(batch: ProducerBatch, nowMs: number): void {
    batch.sentAtMs = nowMs;
    this.#inFlightCount++;
    if (this.#options.identities === null || batch.identity !== null) return;
    batch.identity = this.#identity;
    batch.baseSequence = this.#nextSequence;
    batch.ordinal = this.#nextOrdinal++;
    this.#nextSequence = (this.#nextSequence + batch.sends.length) % SEQUENCE_MODULUS;
  }

  /** Handles the end of an attempt. */
  onOutcome(outcome: BatchOutcome, nowMs: number): void {
    const { batch } = outcome;
    batch.inFlight = false;
    batch.retryAtMs = nowMs + this.#options.retryBackoffMs;
    this.#inFlightCount--;
    if (outcome.kind === "failed") batch.uncertain ||= outcome.sent;
    if (outcome.kind === "failed" || batch.settled) return;
    const { errorCode, baseOffset } = outcome;
    // DUPLICATE_SEQUENCE_NUMBER means that the batch is in the log, but the broker no longer knows its offset.
    if (errorCode === errorCodes.NONE || errorCode === errorCodes.DUPLICATE_SEQUENCE_NUMBER) {
      return this.#acked(batch, baseOffset);
    }
    if (!isRejection(errorCode)) batch.uncertain = true;
    if (batch.identity !== null && this.#breaksSequence(batch, errorCode)) this.#gap = true;
    const canRetry = this.#gap || errorCode === errorCodes.OUT_OF_ORDER_SEQUENCE_NUMBER || isRetriable(errorCode);
    if (!canRetry) this.#giveUp(batch, errorName(errorCode));
  }

  /** Abandons batches that exceeded the delivery timeout. */
  expire(nowMs: number): void {
    for (let first = this.#batches[0]; first !== undefined; first = this.#batches[0]) {
      if (first.createdAtMs + this.#options.deliveryTimeoutMs > nowMs) return;
      this.#giveUp(first, "delivery timed out");
    }
  }

  /** Records the known outcome of all batches when the producer is killed. */
  abandon(): void {
    for (const batch of [...this.#batches]) this.#giveUp(batch, "the producer died");
  }

  #isFull({ sends }: ProducerBatch): boolean {
    return sends.length >= this.#options.batchRecords;
  }

  #acked(batch: ProducerBatch, baseOffset: number): void {
    if (batch.identity !== null && batch.identity === this.#identity) {
      const last = batch.baseSequence + batch.sends.length - 1;
      this.#lastAckedSequence = Math.max(this.#lastAckedSequence, last);
    }
    this.#batches.splice(this.#batches.indexOf(batch), 1);
    batch.succeed(this.#options.history, baseOffset);
  }

  #giveUp(batch: ProducerBatch, reason: string): void {
    if (batch.identity !== null) this.#gap = true;
    this.#batches.splice(this.#batches.indexOf(batch), 1);
    batch.abandon(this.#options.history, reason);
  }

  /**
   * Returns whether the error proves a gap. OUT_OF_ORDER_SEQUENCE_NUMBER does so only for the next expected sequence,
   * because no in-flight batch can precede that one.
   */
  #breaksSequence(batch: ProducerBatch, errorCode: number): boolean {
    if (errorCode === errorCodes.INVALID_PRODUCER_EPOCH || errorCode === errorCodes.UNKNOWN_PRODUCER_ID) return true;
    return errorCode === errorCodes.OUT_OF_ORDER_SEQUENCE_NUMBER && batch.baseSequence === this.#lastAckedSequence + 1;
  }

  /** Starts over with a new identity once nothing is in flight. */
  #closeGap(): boolean {
    if (this.#inFlightCount > 0) return false;
    for (const batch of [...this.#batches]) {
      if (batch.uncertain) this.#giveUp(batch, "its sequence can no longer be continued");
      batch.identity = null;
      batch.baseSequence = -1;
    }
    if (this.#identity !== null) this.#options.identities?.giveUp(this.#identity);
    this.#identity = null;
    this.#gap = false;
    return true;
  }

  /** Returns whether a preceding batch is still in flight from an earlier send, possibly to another leader. */
  #hasEarlierInFlight(batch: ProducerBatch, nowMs: number): boolean {
    const before = this.#batches.slice(0, this.#batches.indexOf(batch));
    return before.some(({ inFlight, sentAtMs }) => inFlight && sentAtMs < nowMs);
  }

  /** Returns whether brokers would still remember the oldest pending batch after one more is sent. */
  #isRemembered(): boolean {
    const oldest = this.#batches[0]!;
    return oldest.identity === null || this.#nextOrdinal - oldest.ordinal < BATCHES_REMEMBERED;
  }

  /** Adopts the producer's current identity, unless batches with an older identity remain. */
  #hasIdentity(): boolean {
    const current = this.#options.identities!.current();
    if (current === null) return false;
    if (current === this.#identity) return true;
    if (this.#identity !== null && this.#batches.some((batch) => batch.identity !== null)) return false;
    if (this.#inFlightCount > 0) return false;
    this.#identity = current;
    this.#nextSequence = 0;
    this.#nextOrdinal = 0;
    this.#lastAckedSequence = -1;
    return true;
  }
}
