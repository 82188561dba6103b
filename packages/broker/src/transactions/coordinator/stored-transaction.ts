import { ProtocolError, transactionLogKey, transactionLogValue } from "@chronik/kafka-protocol";
import type { CoordinatorRecord } from "../../coordinator/index.ts";
import { CoordinatorError } from "../../coordinator/index.ts";
import {
  NO_PARTITIONS,
  NO_PRODUCER_EPOCH,
  STATUSES,
  type TransactionMetadata,
  type TransactionStatus,
  withPartitions,
} from "./transaction-metadata.ts";

/**
 * A decoded record of `__transaction_state`, which uses Kafka's format. A null value is a tombstone that removes the
 * id.
 */
export interface StoredTransaction {
  readonly transactionalId: string;
  readonly value: TransactionMetadata | null;
}

/** The first version with tagged fields. */
const VALUE_VERSION = 1;

const STATUS_BY_NUMBER: ReadonlyMap<number, TransactionStatus> = new Map(
  Object.entries(STATUSES).map(([name, number]) => [number, name as TransactionStatus]),
);

/** @throws ProtocolError if a string is too long for its field. */
export function encodeTransaction({ transactionalId, value }: StoredTransaction): CoordinatorRecord {
  const key = transactionLogKey.encode({ transactionalId });
  return { key, value: value === null ? null : encodeValue(value) };
}

/**
 * Returns null for an unknown record type. The result does not reference the record's bytes.
 *
 * @throws CoordinatorError INVALID_RECORD if the record is corrupt.
 */
export function decodeTransaction({ key, value }: CoordinatorRecord): StoredTransaction | null {
  try {
    if (!transactionLogKey.accepts(key)) return null;
    const { transactionalId } = transactionLogKey.decode(key);
    return { transactionalId, value: value === null ? null : decodeValue(value) };
  } catch (error) {
    if (!(error instanceof ProtocolError)) throw error;
    throw new CoordinatorError("INVALID_RECORD", `a record of __transaction_state is corrupt: ${error.message}`, {
      cause: error,
    });
  }
}

function encodeValue(metadata: TransactionMetadata): Uint8Array {
  const { status, partitions } = metadata;
  const fields = {
    producerId: metadata.producerId,
    producerEpoch: metadata.producerEpoch,
    transactionTimeoutMs: metadata.timeoutMs,
    transactionStatus: STATUSES[status],
    transactionPartitions:
      status === "Empty" ? null : [...partitions].map(([topic, ids]) => ({ topic, partitionIds: [...ids] })),
    transactionLastUpdateTimestampMs: metadata.updatedMs,
    transactionStartTimestampMs: metadata.startedMs,
    previousProducerId: metadata.previousProducerId,
    nextProducerId: metadata.nextProducerId,
    clientTransactionVersion: metadata.transactionVersion,
  };
  return transactionLogValue.encode(fields, VALUE_VERSION);
}

function decodeValue(bytes: Uint8Array): TransactionMetadata {
  const { value } = transactionLogValue.decode(bytes);
  const status = STATUS_BY_NUMBER.get(value.transactionStatus);
  if (status === undefined) {
    const message = `a record of __transaction_state has the unknown status ${value.transactionStatus}`;
    throw new CoordinatorError("INVALID_RECORD", message);
  }
  const partitions = (value.transactionPartitions ?? []).flatMap(({ topic, partitionIds }) =>
    partitionIds.map((partition) => ({ topic, partition })),
  );
  return {
    status,
    producerId: value.producerId,
    producerEpoch: value.producerEpoch,
    previousProducerId: value.previousProducerId,
    nextProducerId: value.nextProducerId,
    lastProducerEpoch: NO_PRODUCER_EPOCH,
    timeoutMs: value.transactionTimeoutMs,
    partitions: withPartitions(NO_PARTITIONS, partitions),
    startedMs: value.transactionStartTimestampMs,
    updatedMs: value.transactionLastUpdateTimestampMs,
    transactionVersion: value.clientTransactionVersion,
  };
}
