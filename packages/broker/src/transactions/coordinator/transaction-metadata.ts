import type { TopicPartition } from "../../partitions/index.ts";

/** States of a transactional id, with Kafka's names and codes. */
export const STATUSES = {
  Empty: 0,
  Ongoing: 1,
  PrepareCommit: 2,
  PrepareAbort: 3,
  CompleteCommit: 4,
  CompleteAbort: 5,
} as const;

export type TransactionStatus = keyof typeof STATUSES;

/** States that Kafka keeps only in memory. They never occur here, but are valid in filters. */
const TRANSIENT_STATUSES: readonly string[] = ["Dead", "PrepareEpochFence"];

export const NO_PRODUCER_ID = -1;
export const NO_PRODUCER_EPOCH = -1;

/** The maximum epoch. It is never given to a producer, so a higher epoch is always available for fencing. */
export const EPOCH_MAX = 32_767;

/** From this `transaction.version` on, each transaction has its own epoch (KIP-890). */
export const EPOCH_PER_TRANSACTION = 2;

/** Partitions by topic. */
export type TransactionPartitions = ReadonlyMap<string, ReadonlySet<number>>;

export interface ProducerIdentity {
  readonly producerId: number;
  readonly producerEpoch: number;
}

/** The immutable state of a transactional id, as stored in one record of `__transaction_state`. */
export interface TransactionMetadata extends ProducerIdentity {
  readonly status: TransactionStatus;
  /** The producer id before the last change; {@link NO_PRODUCER_ID} if there was none. */
  readonly previousProducerId: number;
  /**
   * The producer id to use after a transaction that exhausted the epochs; {@link NO_PRODUCER_ID} if it does not change.
   */
  readonly nextProducerId: number;
  /**
   * The previous epoch if the same producer bumped it, otherwise {@link NO_PRODUCER_EPOCH}. Identifies a retried
   * InitProducerId (KIP-360). Kafka's record format has no field for it, so a failover loses it.
   */
  readonly lastProducerEpoch: number;
  readonly timeoutMs: number;
  readonly partitions: TransactionPartitions;
  /** Start time of the transaction; -1 if there has been none. */
  readonly startedMs: number;
  readonly updatedMs: number;
  /** The `transaction.version` of the request that started or ended the transaction. */
  readonly transactionVersion: number;
}

export const NO_PARTITIONS: TransactionPartitions = new Map();

/** Whether the outcome is decided but not all markers are written yet. */
export function isEnding({ status }: TransactionMetadata): boolean {
  return status === "PrepareCommit" || status === "PrepareAbort";
}

export function isStatusName(name: string): boolean {
  return Object.hasOwn(STATUSES, name) || TRANSIENT_STATUSES.includes(name);
}

export function hasPartitions(all: TransactionPartitions, wanted: readonly TopicPartition[]): boolean {
  return wanted.every(({ topic, partition }) => all.get(topic)?.has(partition) === true);
}

export function withPartitions(all: TransactionPartitions, added: readonly TopicPartition[]): TransactionPartitions {
  const result = new Map<string, Set<number>>();
  for (const [topic, partitions] of all) result.set(topic, new Set(partitions));
  for (const { topic, partition } of added) {
    const partitions = result.get(topic);
    if (partitions === undefined) result.set(topic, new Set([partition]));
    else partitions.add(partition);
  }
  return result;
}

export function listPartitions(partitions: TransactionPartitions): readonly TopicPartition[] {
  return [...partitions].flatMap(([topic, ids]) => [...ids].map((partition) => ({ topic, partition })));
}
