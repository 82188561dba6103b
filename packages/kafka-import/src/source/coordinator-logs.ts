/**
 * Scans the internal topics to report groups and transactions in the import plan, to decide how each transaction that
 * is still open in a partition log must be completed, and to check that the state of share groups is readable.
 */
import { readdirSync } from "node:fs";
import { join } from "node:path";
import type { OpenTransaction } from "@chronik/broker/recovery";
import { nodeDecompression } from "@chronik/common/compression";
import {
  type DecodedRecord,
  decodeRecords,
  groupMetadataKey,
  isControlBatch,
  offsetCommitKey,
  ProtocolError,
  shareSnapshotKey,
  shareSnapshotValue,
  shareUpdateKey,
  shareUpdateValue,
  type TransactionResult,
  transactionLogKey,
  transactionLogValue,
} from "@chronik/kafka-protocol";
import { isLogFileName } from "@chronik/wal/internal";
import { ImportRejectedError } from "../import-rejected-error.ts";
import { type KafkaReplica, replicaName } from "./kafka-log-dir.ts";
import { SegmentReader } from "./segment-reader.ts";

/** A summary of Kafka's coordinator logs. */
export interface CoordinatorFindings {
  /** Consumer and streams groups that have committed offsets or members. */
  readonly groups: ReadonlySet<string>;
  /** By topic: one more than the highest partition that has a committed offset. */
  readonly committedPartitionCounts: ReadonlyMap<string, number>;
  readonly shareGroups: ReadonlySet<string>;
  /** Chronik keeps only their committed offsets. */
  readonly streamsGroups: ReadonlySet<string>;
  readonly transactions: readonly LiveTransaction[];
  /** The last decided transaction of each transactional id. */
  readonly ended: readonly EndedTransaction[];
}

/** The outcome of a transaction and its partitions. */
export interface EndedTransaction {
  readonly result: TransactionResult;
  readonly producerId: number;
  /** The epoch for its markers. */
  readonly producerEpoch: number;
  /** As `topic-partition`. */
  readonly partitions: ReadonlySet<string>;
}

/** A transaction that its coordinator has not completed. */
export interface LiveTransaction {
  readonly transactionalId: string;
  readonly producerId: number;
  readonly timeoutMs: number;
  /** As `topic-partition`. */
  readonly partitions: ReadonlySet<string>;
}

export const OFFSETS_TOPIC = "__consumer_offsets";
export const TRANSACTIONS_TOPIC = "__transaction_state";
export const SHARE_STATE_TOPIC = "__share_group_state";

/** Key types of groups that do not use the classic protocol. As in a classic key, the group id follows the type. */
const CONSUMER_GROUP_KIND = 3;
const SHARE_GROUP_KIND = 11;
const STREAMS_GROUP_KIND = 17;
/** Kafka's transaction status codes. */
const ONGOING = 1;
const DECIDED: ReadonlyMap<number, TransactionResult> = new Map([
  [2, "commit"],
  [3, "abort"],
]);

interface Transactions {
  readonly live: Map<string, LiveTransaction>;
  readonly ended: Map<string, EndedTransaction>;
}

/** @throws ImportRejectedError if the state of share groups is not readable. */
export function readCoordinatorLogs(replicas: readonly KafkaReplica[]): CoordinatorFindings {
  const offsets = new Map<string, Set<string>>();
  const shareGroups = new Set<string>();
  const streamsGroups = new Set<string>();
  const byKind = new Map([
    [SHARE_GROUP_KIND, shareGroups],
    [STREAMS_GROUP_KIND, streamsGroups],
  ]);
  const transactions: Transactions = { live: new Map(), ended: new Map() };
  for (const replica of replicas) {
    if (replica.topic === OFFSETS_TOPIC) {
      eachRecord(replica, (record) => noteGroup(record, offsets, byKind));
    } else if (replica.topic === TRANSACTIONS_TOPIC) {
      eachRecord(replica, (record) => noteTransaction(record, transactions));
    } else if (replica.topic === SHARE_STATE_TOPIC) {
      eachRecord(replica, (record) => checkShareState(record, replica));
    }
  }
  return {
    groups: new Set([...offsets.keys(), ...streamsGroups]),
    committedPartitionCounts: countPartitions(offsets),
    shareGroups,
    streamsGroups,
    transactions: [...transactions.live.values()],
    ended: [...transactions.ended.values()],
  };
}

/**
 * Determines the outcome of a transaction that has no marker in a partition log. Returns `live` if the coordinator will
 * complete it, or null if no coordinator knows it. Returns the outcome if the coordinator decided it and notified the
 * producer, but the broker stopped before the marker was written.
 */
export function outcomeOf(
  { transactions, ended }: CoordinatorFindings,
  { producerId }: OpenTransaction,
  partition: string,
): "live" | EndedTransaction | null {
  const matches = (other: LiveTransaction | EndedTransaction) =>
    other.producerId === producerId && other.partitions.has(partition);
  return transactions.some(matches) ? "live" : (ended.find(matches) ?? null);
}

/** Stops at the first corrupt batch, which the import of that log reports. */
function eachRecord({ path }: KafkaReplica, note: (record: DecodedRecord) => void): void {
  for (const name of readdirSync(path).filter(isLogFileName).sort()) {
    const reader = new SegmentReader(join(path, name));
    for (const { header, bytes } of reader) {
      if (isControlBatch(header.attributes)) continue;
      for (const record of decodeRecords(bytes, 0, { compression: nodeDecompression })) note(record);
    }
    if (reader.badEnd !== null) return;
  }
}

function noteGroup(
  { key, value }: DecodedRecord,
  offsets: Map<string, Set<string>>,
  byKind: ReadonlyMap<number, Set<string>>,
): void {
  if (key === null || key.length < 2) return;
  const kind = (key[0]! << 8) | key[1]!;
  const others = byKind.get(kind);
  if (others !== undefined) {
    const group = groupIn(key);
    if (value === null) others.delete(group);
    else others.add(group);
    return;
  }
  const isOffset = offsetCommitKey.accepts(key);
  if (!isOffset && !groupMetadataKey.accepts(key) && kind !== CONSUMER_GROUP_KIND) return;
  const group = isOffset ? offsetCommitKey.decode(key).group : groupIn(key);
  const entries = offsets.get(group) ?? new Set<string>();
  const name = Buffer.from(key).toString("latin1");
  if (value === null) entries.delete(name);
  else entries.add(name);
  if (entries.size > 0) offsets.set(group, entries);
  else offsets.delete(group);
}

/** @param offsets The keys of each group's live records, in Latin-1. */
function countPartitions(offsets: ReadonlyMap<string, ReadonlySet<string>>): Map<string, number> {
  const counts = new Map<string, number>();
  for (const keys of offsets.values()) {
    for (const text of keys) {
      const key = Buffer.from(text, "latin1");
      if (!offsetCommitKey.accepts(key)) continue;
      const { topic, partition } = offsetCommitKey.decode(key);
      counts.set(topic, Math.max(counts.get(topic) ?? 0, partition + 1));
    }
  }
  return counts;
}

function groupIn(key: Uint8Array): string {
  return groupMetadataKey.decode(Uint8Array.of(0, groupMetadataKey.kinds[0]!, ...key.subarray(2))).group;
}

/** A record that the share coordinator cannot decode would make its whole partition unavailable. */
function checkShareState({ key, value }: DecodedRecord, replica: KafkaReplica): void {
  if (key === null || value === null) return;
  try {
    if (shareSnapshotKey.accepts(key)) shareSnapshotValue.decode(value);
    else if (shareUpdateKey.accepts(key)) shareUpdateValue.decode(value);
  } catch (error) {
    if (!(error instanceof ProtocolError)) throw error;
    throw new ImportRejectedError(
      `${replicaName(replica)} has share group state in an unsupported format (${error.message}). Exclude the ` +
        `state with --without ${SHARE_STATE_TOPIC}`,
    );
  }
}

function noteTransaction({ key, value }: DecodedRecord, { live, ended }: Transactions): void {
  if (key === null || !transactionLogKey.accepts(key)) return;
  const { transactionalId } = transactionLogKey.decode(key);
  live.delete(transactionalId);
  if (value === null) return;
  const {
    producerId,
    producerEpoch,
    transactionStatus,
    transactionTimeoutMs: timeoutMs,
    ...stored
  } = transactionLogValue.decode(value).value;
  const result = DECIDED.get(transactionStatus);
  if (transactionStatus !== ONGOING && result === undefined) return;
  const names = (stored.transactionPartitions ?? []).flatMap(({ topic, partitionIds }) =>
    partitionIds.map((partition) => `${topic}-${partition}`),
  );
  const partitions = new Set(names);
  live.set(transactionalId, { transactionalId, producerId, timeoutMs, partitions });
  // Remember the prepare record, because the completion record lists no partitions.
  if (result !== undefined) ended.set(transactionalId, { result, producerId, producerEpoch, partitions });
}
