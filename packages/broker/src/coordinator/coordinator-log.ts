import {
  type BatchHeader,
  type DecodedRecord,
  decodeEndTxnMarker,
  decodeRecords,
  encodeBatch,
  errorCodes,
  isControlBatch,
  isTransactionalBatch,
  NO_SEQUENCE,
  readBatches,
} from "@chronik/kafka-protocol";
import type { Partition, TransactionEnd, Verification } from "../partitions/index.ts";
import { checkProducedBatch, OrderedWork } from "../partitions/index.ts";
import type { Timers } from "../ports.ts";
import type {
  CoordinatorLog,
  CoordinatorRecord,
  LedPartition,
  LoggedBatch,
  TransactionalProducer,
  VerifiedProducer,
} from "./ports.ts";

/** Size of each read while loading a coordinator. */
const READ_BYTES = 256 * 1024;

export interface CoordinatorLogOptions {
  /** Returns a partition of the internal topic, or undefined if this node has no replica of it. */
  readonly partition: (index: number) => Partition | undefined;
  readonly nowMs: () => number;
  readonly timers: Timers;
  /** Called when a load must wait for a disk read. */
  readonly onDiskWait?: () => void;
}

/**
 * Implements the coordinator log on the partitions of an internal topic: an in-process equivalent of Produce and Fetch.
 */
export class PartitionCoordinatorLog implements CoordinatorLog {
  readonly #options: CoordinatorLogOptions;
  readonly #reading = new OrderedWork<"disk">();

  constructor(options: CoordinatorLogOptions) {
    this.#options = options;
  }

  append(
    at: LedPartition,
    records: readonly CoordinatorRecord[],
    done: (error: number) => void,
    producer?: VerifiedProducer,
  ): void {
    const { nowMs, timers } = this.#options;
    const later = (error: number) => timers.defer(() => done(error));
    const partition = this.#options.partition(at.partition);
    if (!leads(partition, at)) return later(errorCodes.NOT_LEADER_OR_FOLLOWER);
    const timestamp = nowMs();
    const bytes = encodeBatch({
      ...(producer && { producerId: producer.producerId, producerEpoch: producer.producerEpoch, transactional: true }),
      records: records.map((record) => ({ timestamp, ...record })),
    });
    const checked = checkProducedBatch(bytes, { bytesMax: partition.config.maxMessageBytes });
    if (checked.kind === "refused") return later(checked.error);
    const verification = producer?.verification;
    const batch = verification ? { ...checked.batch, verification } : checked.batch;
    // No deadline: while this node leads, only the outcome decides whether the shard's state may change.
    const outcome = partition.append(batch, { acks: "all", deadlineMs: Number.POSITIVE_INFINITY }, later);
    if (outcome.kind === "refused") later(coordinatorError(outcome.error, leads(partition, at)));
  }

  verification(at: LedPartition, producer: TransactionalProducer): Verification | null {
    return this.#options.partition(at.partition)?.verification({ ...producer, baseSequence: NO_SEQUENCE }) ?? null;
  }

  appendEnd(at: LedPartition, end: TransactionEnd, done: (error: number) => void): void {
    const partition = this.#options.partition(at.partition);
    if (!leads(partition, at)) return this.#options.timers.defer(() => done(errorCodes.NOT_LEADER_OR_FOLLOWER));
    partition.endTransaction(end, (error) => done(coordinatorError(error, leads(partition, at))));
  }

  whenCommitted(at: LedPartition, done: (error: number) => void): void {
    const later = (error: number) => this.#options.timers.defer(() => done(error));
    const partition = this.#options.partition(at.partition);
    if (partition === undefined) return later(errorCodes.NOT_LEADER_OR_FOLLOWER);
    partition.whenCommitted(at.leaderEpoch, later);
  }

  read(index: number, offset: number): { batches: readonly LoggedBatch[]; nextOffset: number } {
    const replica = this.#partition(index).replica;
    if (offset >= replica.logEndOffset) return { batches: [], nextOffset: offset };
    const bytes = replica.read({ offset, bytesMax: READ_BYTES });
    const batches: LoggedBatch[] = [];
    let nextOffset = offset;
    for (const { header, position } of readBatches(bytes)) {
      nextOffset = header.baseOffset + header.lastOffsetDelta + 1;
      const batch = loggedBatch(header, decodeRecords(bytes, position));
      if (batch !== null) batches.push(batch);
    }
    return { batches, nextOffset };
  }

  whenReadable(index: number, offset: number, done: () => void): void {
    const replica = this.#options.partition(index)?.replica;
    if (replica === undefined || offset >= replica.logEndOffset || replica.isRecent(offset))
      return this.#options.timers.defer(done);
    this.#options.onDiskWait?.();
    // One read at a time, even if many partitions are loading: the thread pool is small, and fsync needs it too.
    this.#reading.add("disk", (next) =>
      replica.readAhead({ offset, bytesMax: READ_BYTES }, () => {
        next();
        done();
      }),
    );
  }

  /** Deletes the committed records before `offset` on all replicas, if this node still leads the partition. */
  deleteBefore(at: LedPartition, offset: number): void {
    const partition = this.#options.partition(at.partition);
    if (leads(partition, at)) partition.logStart.follow(offset);
  }

  logStartOffset(index: number): number {
    return this.#partition(index).replica.logStartOffset;
  }

  logEndOffset(index: number): number {
    return this.#partition(index).replica.logEndOffset;
  }

  #partition(index: number): Partition {
    const partition = this.#options.partition(index);
    if (partition === undefined) throw new Error(`this node has no replica of coordinator partition ${index}`);
    return partition;
  }
}

/** Whether this node leads the partition in the coordinator's epoch. */
function leads(partition: Partition | undefined, at: LedPartition): partition is Partition {
  return partition?.leadingEpoch === at.leaderEpoch;
}

/** Returns null for a control batch that is not a transaction marker. */
export function loggedBatch(header: BatchHeader, decoded: readonly DecodedRecord[]): LoggedBatch | null {
  const { attributes, baseOffset, producerId, producerEpoch } = header;
  const producer = { producerId, producerEpoch };
  if (isControlBatch(attributes)) {
    const marker = decoded[0] === undefined ? null : decodeEndTxnMarker(decoded[0]);
    return marker === null ? null : { kind: "end", end: { ...producer, ...marker } };
  }
  const records = decoded.flatMap(({ key, value }) => (key === null ? [] : [{ key, value }]));
  return {
    kind: "records",
    baseOffset,
    records,
    producer: isTransactionalBatch(attributes) ? producer : null,
    ...(decoded.length <= header.lastOffsetDelta && { hasGaps: true }),
  };
}

/**
 * A full or overloaded disk wrote nothing and will recover. Report that as a retriable error: on a storage error the
 * coordinator would unload its shard, and no other node would take it over.
 */
function coordinatorError(error: number, stillLeads: boolean): number {
  return error === errorCodes.KAFKA_STORAGE_ERROR && stillLeads ? errorCodes.NOT_ENOUGH_REPLICAS : error;
}
