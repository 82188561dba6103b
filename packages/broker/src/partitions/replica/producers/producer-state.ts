import {
  type BatchHeader,
  decodeEndTxnMarker,
  decodeProducerSnapshot,
  decodeRecords,
  encodeProducerSnapshot,
  errorCodes,
  isControlBatch,
  isTransactionalBatch,
  NO_PRODUCER_EPOCH,
  NO_PRODUCER_ID,
  NO_SEQUENCE,
  type ProducerSnapshotEntry,
  ProtocolError,
} from "@chronik/kafka-protocol";
import { producerSnapshotSize } from "@chronik/kafka-protocol/internal";
import { LogTransactions } from "../transactions/log-transactions.ts";
import type { TransactionEnd } from "../transactions/transaction-end.ts";
import { isSequenceAfter, SEQUENCE_MODULUS } from "./sequences.ts";

/** The producer fields of a batch header (KIP-98). Sequences count records, per producer id and partition. */
export interface ProducerBatch {
  readonly producerId: number;
  readonly producerEpoch: number;
  /** −1 in batches that a coordinator writes for a producer. */
  readonly baseSequence: number;
  readonly recordCount: number;
  readonly baseOffset: number;
  /** As stored in the log; −1 if there is none. */
  readonly maxTimestamp: number;
  /** Default false. */
  readonly isTransactional?: boolean | undefined;
}

/** A transaction marker in the log. */
export interface ProducerMarker extends Omit<TransactionEnd, "transactionVersion"> {
  readonly offset: number;
  readonly timestamp: number;
}

export type SequenceVerdict =
  | { readonly kind: "append" }
  /** This exact batch is already in the log, at `baseOffset`. */
  | { readonly kind: "duplicate"; readonly baseOffset: number }
  | { readonly kind: "refused"; readonly error: number };

/** The log alone cannot decide about an unknown producer; see `UnknownProducers`. */
export type LogVerdict = SequenceVerdict | { readonly kind: "unknownProducer" };

/** A producer and its last write. */
export interface ActiveProducer {
  readonly producerId: number;
  readonly producerEpoch: number;
  /** −1 if this epoch has no sequence yet. */
  readonly lastSequence: number;
  /** −1 if its last batch has none. */
  readonly lastTimestamp: number;
  /** From its last marker in this partition; −1 if there is none. */
  readonly coordinatorEpoch: number;
  /** The first offset of its open transaction; −1 if there is none. */
  readonly currentTxnStartOffset: number;
}

/** Determines which producers have been idle for long enough to expire. */
export interface IdleLimits {
  readonly idleMsMax: number;
  /** The expiry time for `idleMsMax`. */
  readonly nowMs: number;
  /** The wall clock. Default: `nowMs`. */
  readonly stampMs?: number;
  /** The batches below this offset, of those that were loaded at startup, are `idleMsMax` old. Default: all are. */
  readonly oldEndOffset?: number;
}

/**
 * How many batches a producer may have in flight (`max.in.flight.requests.per.connection` of an idempotent producer).
 */
const BATCHES_REMEMBERED = 5;
const TRANSACTION_VERSION_2 = 2;
const EPOCH_MAX = 2 ** 15 - 1;
const NO_COORDINATOR_EPOCH = -1;
const NO_OFFSET = -1;

interface RememberedBatch {
  readonly baseSequence: number;
  readonly lastSequence: number;
  readonly baseOffset: number;
  readonly lastOffset: number;
}

interface Producer {
  epoch: number;
  coordinatorEpoch: number;
  /** The offset and timestamp of its last batch or marker. */
  lastOffset: number;
  lastTimestamp: number;
  /** The same for its last batch with a sequence, in any epoch, or else for its first write. */
  sequenceOffset: number;
  sequenceTimestamp: number;
  /** When {@link ProducerStates.forgetIdle} first saw the last write; null if it has not run since. */
  seenMs: number | null;
  /** Oldest first, at most {@link BATCHES_REMEMBERED}, all of `epoch`, and all with sequences. */
  readonly batches: RememberedBatch[];
  /** Whether the log is known to have the beginning of `epoch`. Snapshots do not keep this. */
  hasEpochStart: boolean;
}

/**
 * A partition's producer state: recent batches and transactions per producer, which make a retried Produce a no-op.
 *
 * Invariant: it is a function of the partition's batches, in log order, so a leader and its followers reach the same
 * decisions, except that one may not know a sequence. After a truncation it is rebuilt from the log.
 */
export class ProducerStates {
  readonly transactions = new LogTransactions();
  readonly #producers = new Map<number, Producer>();
  readonly #expiredUntilMs: () => number;
  /** Below this offset, compaction may have removed batches that this state has not seen. */
  #incompleteBelow = 0;

  /** @param expiredUntilMs Returns the latest timestamp that is old enough to have expired. Default: none is. */
  constructor(expiredUntilMs: () => number = () => Number.NEGATIVE_INFINITY) {
    this.#expiredUntilMs = expiredUntilMs;
  }

  get producerCount(): number {
    return this.#producers.size;
  }

  /** Whether a leader may append this batch. Ignores `baseOffset`. */
  check(batch: ProducerBatch): LogVerdict {
    const producer = this.#producers.get(batch.producerId);
    if (producer === undefined) return { kind: "unknownProducer" };
    if (batch.producerEpoch < producer.epoch) return rejected(errorCodes.INVALID_PRODUCER_EPOCH);
    if (batch.producerEpoch > producer.epoch) {
      if (batch.baseSequence === 0) return { kind: "append" };
      return this.#mayBeRevived(producer)
        ? { kind: "unknownProducer" }
        : rejected(errorCodes.OUT_OF_ORDER_SEQUENCE_NUMBER);
    }
    if (!hasSequence(producer)) return { kind: "unknownProducer" };
    const lastSequence = sequenceAfter(batch.baseSequence, batch.recordCount - 1);
    const duplicate = producer.batches.find(
      (known) => known.baseSequence === batch.baseSequence && known.lastSequence === lastSequence,
    );
    if (duplicate !== undefined) return { kind: "duplicate", baseOffset: duplicate.baseOffset };
    const newest = producer.batches.at(-1);
    // An epoch that was bumped by a marker has no batches yet.
    const next = newest === undefined ? 0 : sequenceAfter(newest.lastSequence, 1);
    if (batch.baseSequence === next) return { kind: "append" };
    if (isSequenceAfter(batch.baseSequence, next) && this.#mayBeRevived(producer)) return { kind: "unknownProducer" };
    SIMULATION: globalThis.chronikSometimes?.("an out-of-order sequence is rejected");
    return rejected(errorCodes.OUT_OF_ORDER_SEQUENCE_NUMBER);
  }

  /**
   * Whether the producer's sequence may be stale. A producer expires, and compaction removes its last batches. An older
   * snapshot, or an earlier batch that compaction has kept, then brings it back, and its next batch seems to skip some.
   *
   * The timestamp alone does not show this, because an active producer may write old timestamps.
   */
  #mayBeRevived({ sequenceOffset, sequenceTimestamp }: Producer): boolean {
    return sequenceOffset < this.#incompleteBelow && sequenceTimestamp <= this.#expiredUntilMs();
  }

  /** Whether a leader may append a batch that a coordinator writes for a producer. */
  checkEpoch({ producerId, producerEpoch }: Pick<ProducerBatch, "producerId" | "producerEpoch">): SequenceVerdict {
    const isStale = producerEpoch < this.#epochOf(producerId);
    return isStale ? rejected(errorCodes.INVALID_PRODUCER_EPOCH) : { kind: "append" };
  }

  /** Whether a leader may append this marker. A duplicate after a coordinator failover is harmless. */
  checkEnd({ producerId, producerEpoch, coordinatorEpoch, transactionVersion }: TransactionEnd): SequenceVerdict {
    const epoch = this.#epochOf(producerId);
    const isOfEpoch = producerEpoch === epoch;
    const hasOwnEpoch = transactionVersion >= TRANSACTION_VERSION_2;
    // At the maximum epoch, the marker cannot have a higher one.
    const isRepeated = this.transactions.openSince(producerId) === undefined || producerEpoch === EPOCH_MAX;
    if (producerEpoch < epoch || (isOfEpoch && hasOwnEpoch && !isRepeated)) {
      return rejected(errorCodes.INVALID_PRODUCER_EPOCH);
    }
    const isFenced = coordinatorEpoch < (this.#producers.get(producerId)?.coordinatorEpoch ?? NO_COORDINATOR_EPOCH);
    return isFenced ? rejected(errorCodes.TRANSACTION_COORDINATOR_FENCED) : { kind: "append" };
  }

  /** Whether the producer has an open transaction in this epoch. */
  isInTransaction({ producerId, producerEpoch }: Pick<ProducerBatch, "producerId" | "producerEpoch">): boolean {
    return this.transactions.openSince(producerId) !== undefined && this.#epochOf(producerId) === producerEpoch;
  }

  /**
   * Applies the next batch of the log, which starts at `position` in `bytes`. Returns whether it is a marker.
   *
   * @throws ProtocolError if a control batch is malformed.
   */
  apply(header: BatchHeader, bytes: Uint8Array, position: number): boolean {
    const { attributes, producerId, producerEpoch, baseSequence, baseOffset, maxTimestamp } = header;
    if (producerId === NO_PRODUCER_ID) {
      // An empty batch stands for the batches that compaction has removed.
      if (header.recordsCount === 0) this.#incompleteBelow = baseOffset + header.lastOffsetDelta + 1;
      return false;
    }
    if (!isControlBatch(attributes)) {
      // Compaction removes records from batches but keeps their sequence range.
      const recordCount = header.lastOffsetDelta + 1;
      const isTransactional = isTransactionalBatch(attributes);
      this.appended({
        producerId,
        producerEpoch,
        baseSequence,
        recordCount,
        baseOffset,
        maxTimestamp,
        isTransactional,
      });
      return false;
    }
    const [record] = decodeRecords(bytes, position);
    const marker = record === undefined ? null : decodeEndTxnMarker(record);
    if (marker === null) return false;
    this.ended({ ...marker, producerId, producerEpoch, offset: baseOffset, timestamp: record!.timestamp });
    return true;
  }

  /** Records an appended batch. */
  appended(batch: ProducerBatch): void {
    const { producerId, baseSequence, baseOffset, recordCount } = batch;
    const lastOffset = baseOffset + recordCount - 1;
    const producer = this.#written(batch, lastOffset, batch.maxTimestamp);
    if (batch.isTransactional === true) this.transactions.written(producerId, baseOffset);
    if (baseSequence < 0) return;
    producer.sequenceOffset = lastOffset;
    producer.sequenceTimestamp = batch.maxTimestamp;
    const lastSequence = sequenceAfter(baseSequence, recordCount - 1);
    producer.batches.push({ baseSequence, lastSequence, baseOffset, lastOffset });
    if (producer.batches.length > BATCHES_REMEMBERED) producer.batches.shift();
  }

  /** Records an appended marker. */
  ended(marker: ProducerMarker): void {
    const { producerId, coordinatorEpoch, offset, timestamp, result } = marker;
    this.#written(marker, offset, timestamp).coordinatorEpoch = coordinatorEpoch;
    this.transactions.ended(producerId, offset, result);
  }

  #written(
    { producerId, producerEpoch: epoch }: Pick<ProducerBatch, "producerId" | "producerEpoch">,
    lastOffset: number,
    lastTimestamp: number,
  ): Producer {
    let producer = this.#producers.get(producerId);
    if (producer === undefined) {
      producer = {
        epoch,
        coordinatorEpoch: NO_COORDINATOR_EPOCH,
        lastOffset,
        lastTimestamp,
        sequenceOffset: lastOffset,
        sequenceTimestamp: lastTimestamp,
        seenMs: null,
        batches: [],
        hasEpochStart: false,
      };
      this.#producers.set(producerId, producer);
    }
    if (producer.epoch !== epoch) {
      producer.batches.length = 0;
      producer.hasEpochStart = true;
    }
    return Object.assign(producer, { epoch, lastOffset, lastTimestamp, seenMs: null });
  }

  #epochOf(producerId: number): number {
    return this.#producers.get(producerId)?.epoch ?? NO_PRODUCER_EPOCH;
  }

  /** Whether this batch is needed to detect retries, or is the marker that alone carries the producer's epoch. */
  remembers(producerId: number, lastOffset: number): boolean {
    const producer = this.#producers.get(producerId);
    if (producer === undefined) return false;
    if (producer.batches.length === 0) return producer.lastOffset === lastOffset;
    return producer.batches.some((batch) => batch.lastOffset === lastOffset);
  }

  /** Whether the producer's next sequence is certain. */
  knowsSequence(producerId: number): boolean {
    const producer = this.#producers.get(producerId);
    return producer !== undefined && hasSequence(producer) && !this.#mayBeRevived(producer);
  }

  /** Marks all producers as loaded at startup, so that their age does not begin again. */
  loaded(): void {
    for (const producer of this.#producers.values()) producer.seenMs = Number.NEGATIVE_INFINITY;
  }

  /**
   * Expires idle producers without an open transaction (`producer.id.expiration.ms`). Both the timestamp and the
   * arrival of the last batch must be old, because an active producer may write old timestamps.
   */
  forgetIdle({ nowMs, idleMsMax, stampMs = nowMs, oldEndOffset = Number.POSITIVE_INFINITY }: IdleLimits): void {
    for (const [producerId, producer] of this.#producers) {
      producer.seenMs ??= stampMs;
      if (producer.seenMs === Number.NEGATIVE_INFINITY && producer.lastOffset >= oldEndOffset) continue;
      const idleMs = nowMs - Math.max(producer.lastTimestamp, producer.seenMs);
      if (idleMs < idleMsMax || this.transactions.openSince(producerId) !== undefined) continue;
      SIMULATION: globalThis.chronikSometimes?.("a producer expires");
      this.#producers.delete(producerId);
    }
  }

  /**
   * Lists the producers that have an open transaction, but have not written since that time. Clients choose the
   * timestamps, so those count only for writes before the startup.
   */
  idleInTransaction(sinceMs: number): number[] {
    return Array.from(this.transactions.openProducers).filter((producerId) => {
      const { seenMs, lastTimestamp } = this.#producers.get(producerId)!;
      return seenMs !== null && (Number.isFinite(seenMs) ? seenMs : lastTimestamp) < sinceMs;
    });
  }

  active(): ActiveProducer[] {
    return Array.from(this.#producers, ([producerId, producer]) => {
      const { epoch: producerEpoch, lastTimestamp, coordinatorEpoch, batches } = producer;
      const lastSequence = batches.at(-1)?.lastSequence ?? NO_SEQUENCE;
      const currentTxnStartOffset = this.transactions.openSince(producerId) ?? NO_OFFSET;
      return { producerId, producerEpoch, lastSequence, lastTimestamp, coordinatorEpoch, currentTxnStartOffset };
    });
  }

  clear(): void {
    this.#producers.clear();
    this.transactions.clear();
    this.#incompleteBelow = 0;
  }

  /** Encodes the producers in Kafka's producer snapshot format, followed by the ended transactions. */
  encode(): Uint8Array {
    let count = 0;
    for (const { batches } of this.#producers.values()) count += Math.max(1, batches.length);
    const producers = encodeProducerSnapshot(this.#entries(), count);
    const transactions = this.transactions.encode();
    if (transactions.length === 0) return producers;
    const bytes = new Uint8Array(producers.length + transactions.length);
    bytes.set(producers);
    bytes.set(transactions, producers.length);
    return bytes;
  }

  /** Returns what is remembered of the writes below the offset, for {@link addEarlier}. */
  entriesBefore(offset: number): ProducerSnapshotEntry[] {
    return offset === 0 ? [] : [...this.#entries()].filter(({ lastOffset }) => lastOffset < offset);
  }

  /** Adds writes that precede the log. Their transactions are not added: those are derived from the log alone. */
  addEarlier(entries: readonly ProducerSnapshotEntry[]): void {
    const earlier = new ProducerStates();
    for (const entry of entries) earlier.#restoreEntry(entry);
    for (const [producerId, before] of earlier.#producers) {
      this.#incompleteBelow = Math.max(this.#incompleteBelow, before.lastOffset + 1);
      const own = this.#producers.get(producerId);
      if (own === undefined) this.#producers.set(producerId, before);
      else if (own.epoch === before.epoch) {
        const firstOffset = own.batches[0]?.baseOffset ?? Number.POSITIVE_INFINITY;
        own.batches.unshift(...before.batches.filter(({ lastOffset }) => lastOffset < firstOffset));
        own.batches.splice(0, own.batches.length - BATCHES_REMEMBERED);
      }
    }
  }

  *#entries(): Generator<ProducerSnapshotEntry> {
    for (const [producerId, producer] of this.#producers) {
      const { epoch: producerEpoch, lastTimestamp: timestamp, coordinatorEpoch, batches } = producer;
      const currentTxnFirstOffset = this.transactions.openSince(producerId) ?? NO_OFFSET;
      const common = { producerId, producerEpoch, timestamp, coordinatorEpoch, currentTxnFirstOffset };
      if (batches.length === 0) {
        yield { ...common, lastSequence: NO_SEQUENCE, lastOffset: producer.lastOffset, offsetDelta: 0 };
      }
      for (const { lastSequence, baseOffset, lastOffset } of batches) {
        yield { ...common, lastSequence, lastOffset, offsetDelta: lastOffset - baseOffset };
      }
    }
  }

  /** Restores a snapshot that {@link encode} took at `endOffset`. Returns false, changing nothing, if it is invalid. */
  restore({ endOffset, bytes }: { readonly endOffset: number; readonly bytes: Uint8Array }): boolean {
    try {
      const size = producerSnapshotSize(bytes);
      const entries = decodeProducerSnapshot(bytes.subarray(0, size));
      if (entries.some(({ lastOffset }) => lastOffset >= endOffset)) return false;
      const open = new Map<number, number>();
      for (const { producerId, currentTxnFirstOffset: offset } of entries) {
        if (offset !== NO_OFFSET) open.set(producerId, offset);
      }
      this.transactions.restore(bytes.subarray(size), [...open]);
      this.#producers.clear();
      for (const entry of entries) this.#restoreEntry(entry);
      // The snapshot does not record whether it was derived from a compacted log.
      this.#incompleteBelow = endOffset;
      return true;
    } catch (error) {
      if (error instanceof ProtocolError) return false;
      throw error;
    }
  }

  #restoreEntry(entry: ProducerSnapshotEntry): void {
    const { lastSequence, lastOffset, offsetDelta, timestamp, coordinatorEpoch } = entry;
    const producer = this.#written(entry, lastOffset, timestamp);
    producer.coordinatorEpoch = coordinatorEpoch;
    if (lastSequence === NO_SEQUENCE) return;
    const baseSequence = sequenceAfter(lastSequence, -offsetDelta);
    producer.batches.push({ baseSequence, lastSequence, baseOffset: lastOffset - offsetDelta, lastOffset });
  }
}

/** A marker alone does not tell the sequence: the producer's batches may have been deleted, or its state expired. */
function hasSequence({ batches, hasEpochStart }: Producer): boolean {
  return batches.length > 0 || hasEpochStart;
}

/** Adds to a sequence, wrapping in both directions within 0 to 2^31 − 1. */
function sequenceAfter(sequence: number, by: number): number {
  return (sequence + by + SEQUENCE_MODULUS) % SEQUENCE_MODULUS;
}

function rejected(error: number): SequenceVerdict {
  return { kind: "refused", error };
}
