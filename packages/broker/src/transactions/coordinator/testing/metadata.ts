import type { TransactionMetadata } from "../transaction-metadata.ts";
import type { Situation } from "../transitions.ts";

export function transaction(fields: Partial<TransactionMetadata> = {}): TransactionMetadata {
  return {
    status: "Empty",
    producerId: 7,
    producerEpoch: 3,
    previousProducerId: -1,
    nextProducerId: -1,
    lastProducerEpoch: -1,
    timeoutMs: 60_000,
    partitions: new Map(),
    startedMs: -1,
    updatedMs: 1000,
    transactionVersion: 0,
    ...fields,
  };
}

/** An ongoing transaction with one partition. */
export function ongoing(fields: Partial<TransactionMetadata> = {}): TransactionMetadata {
  return transaction({ status: "Ongoing", startedMs: 1000, partitions: new Map([["t", new Set([0])]]), ...fields });
}

export function situation(current: TransactionMetadata | undefined, fields: Partial<Situation> = {}): Situation {
  return { current, busy: false, isCommitted: true, nowMs: 5000, newProducerId: null, ...fields };
}
