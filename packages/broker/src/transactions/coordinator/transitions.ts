/**
 * State transitions of a transactional id, as pure functions without I/O or clocks. The caller must commit the
 * resulting record before a decision takes effect.
 *
 * The protocol is Kafka's: KIP-98, fencing as in KIP-360, and from `transaction.version` 2 on KIP-890, which bumps the
 * epoch at the end of each transaction.
 */

import { errorCodes } from "@chronik/kafka-protocol";
import { assert } from "@chronik/wal/internal";
import type { TopicPartition } from "../../partitions/index.ts";
import {
  EPOCH_MAX,
  EPOCH_PER_TRANSACTION,
  hasPartitions,
  isEnding,
  NO_PARTITIONS,
  NO_PRODUCER_EPOCH,
  NO_PRODUCER_ID,
  type ProducerIdentity,
  type TransactionMetadata,
  withPartitions,
} from "./transaction-metadata.ts";

export type Decision =
  | { readonly kind: "reject"; readonly error: number }
  /** The request is already satisfied. */
  | { readonly kind: "keep"; readonly metadata: TransactionMetadata }
  | { readonly kind: "change"; readonly to: TransactionMetadata }
  /** The caller must allocate a producer id and decide again. */
  | { readonly kind: "needsProducerId" };

/** The inputs of a decision other than the request. */
export interface Situation {
  /** Undefined if nothing is stored for the id. */
  readonly current: TransactionMetadata | undefined;
  /** Whether a record of this id is in flight or in doubt. */
  readonly busy: boolean;
  /** False if `current` includes in-flight records. */
  readonly isCommitted: boolean;
  readonly nowMs: number;
  /** A newly allocated producer id; null until a decision requests one. */
  readonly newProducerId: number | null;
}

export type TransactionResult = "commit" | "abort";

export interface InitRequest {
  readonly timeoutMs: number;
  /** The producer's current id and epoch if it is recovering from an error (KIP-360); null for a new producer. */
  readonly expected: ProducerIdentity | null;
  /**
   * Whether partitions may have seen later epochs than the stored one. A starting producer then gets a new producer id,
   * which also keeps its markers from ending a transaction that the coordinator has lost. Default: false.
   */
  readonly mayBeStale?: boolean;
}

export interface AddRequest extends ProducerIdentity {
  readonly partitions: readonly TopicPartition[];
  readonly transactionVersion: number;
}

export interface EndRequest extends ProducerIdentity {
  readonly result: TransactionResult;
  readonly transactionVersion: number;
}

/**
 * Decides InitProducerId. An open transaction is aborted first: the result is PrepareAbort, and the producer must
 * retry.
 */
export function decideInit(request: InitRequest, situation: Situation): Decision {
  const { current, busy, nowMs, newProducerId } = situation;
  const { expected, timeoutMs } = request;
  if (busy) return reject(errorCodes.CONCURRENT_TRANSACTIONS);
  const begins = { status: "Empty", timeoutMs, partitions: NO_PARTITIONS, startedMs: -1, updatedMs: nowMs } as const;
  if (current === undefined) {
    if (newProducerId === null) return { kind: "needsProducerId" };
    const fresh = { previousProducerId: NO_PRODUCER_ID, nextProducerId: NO_PRODUCER_ID, transactionVersion: 0 };
    return change({
      ...fresh,
      ...begins,
      producerId: newProducerId,
      producerEpoch: 0,
      lastProducerEpoch: NO_PRODUCER_EPOCH,
    });
  }
  if (isEnding(current)) return reject(errorCodes.CONCURRENT_TRANSACTIONS);
  if (expected !== null && !ownsProducerId(current, expected)) return reject(errorCodes.PRODUCER_FENCED);
  if (current.status === "Ongoing") {
    SIMULATION: globalThis.chronikSometimes?.("a producer finds the transaction of its predecessor open");
    return decideFence(situation);
  }
  const { producerId, producerEpoch, lastProducerEpoch } = current;
  // A retry after a lost response. No other producer has started since, or the last epoch would be unset.
  if (expected !== null && expected.producerEpoch !== producerEpoch && expected.producerEpoch === lastProducerEpoch) {
    return change({ ...current, ...begins });
  }
  if (expected !== null && expected.producerEpoch !== producerEpoch) return reject(errorCodes.PRODUCER_FENCED);
  const raised = {
    ...current,
    ...begins,
    previousProducerId: producerId,
    lastProducerEpoch: expected === null ? NO_PRODUCER_EPOCH : producerEpoch,
  };
  const keepsId = !isExhausted(producerEpoch) && !(request.mayBeStale === true && expected === null);
  if (keepsId) return change({ ...raised, producerEpoch: producerEpoch + 1 });
  if (newProducerId === null) return { kind: "needsProducerId" };
  return change({ ...raised, producerId: newProducerId, producerEpoch: 0 });
}

/** Decides AddPartitionsToTxn and AddOffsetsToTxn. The first partitions open a transaction. */
export function decideAdd(request: AddRequest, { current, busy, isCommitted, nowMs }: Situation): Decision {
  // Checked first: the producer may have an id and epoch that become valid only when the pending record commits.
  if (busy || (current !== undefined && isEnding(current))) return reject(errorCodes.CONCURRENT_TRANSACTIONS);
  if (current?.producerId !== request.producerId) return reject(errorCodes.INVALID_PRODUCER_ID_MAPPING);
  if (current.producerEpoch !== request.producerEpoch) return reject(errorCodes.PRODUCER_FENCED);
  const isOpen = current.status === "Ongoing";
  // Without an epoch per transaction, a deposed coordinator could be looking at a transaction that has ended.
  const isSure = isCommitted && request.transactionVersion >= EPOCH_PER_TRANSACTION;
  if (isOpen && hasPartitions(current.partitions, request.partitions)) {
    return isSure ? { kind: "keep", metadata: current } : change(leadershipCheck(current));
  }
  return change({
    ...current,
    status: "Ongoing",
    previousProducerId: current.producerId,
    partitions: withPartitions(isOpen ? current.partitions : NO_PARTITIONS, request.partitions),
    startedMs: isOpen ? current.startedMs : nowMs,
    updatedMs: nowMs,
    transactionVersion: request.transactionVersion,
  });
}

/** Returns one error code per partition: 0 if it is in the producer's open transaction. */
export function verifyPartitions(
  request: ProducerIdentity & { readonly partitions: readonly TopicPartition[] },
  current: TransactionMetadata | undefined,
): readonly number[] {
  const all = (error: number) => request.partitions.map(() => error);
  if (current?.producerId !== request.producerId) return all(errorCodes.INVALID_PRODUCER_ID_MAPPING);
  if (current.producerEpoch !== request.producerEpoch) return all(errorCodes.PRODUCER_FENCED);
  if (isEnding(current)) return all(errorCodes.CONCURRENT_TRANSACTIONS);
  return request.partitions.map((partition) =>
    hasPartitions(current.partitions, [partition]) ? errorCodes.NONE : errorCodes.TRANSACTION_ABORTABLE,
  );
}

/** Decides EndTxn. For an open transaction the result is PrepareCommit or PrepareAbort. */
export function decideEnd(request: EndRequest, situation: Situation): Decision {
  return request.transactionVersion >= EPOCH_PER_TRANSACTION
    ? decideEndWithEpoch(request, situation)
    : decideEndWithoutEpoch(request, situation);
}

/** Before KIP-890 the epoch does not change, so a retry cannot be distinguished from a delayed request. */
function decideEndWithoutEpoch(request: EndRequest, situation: Situation): Decision {
  const { current, busy } = situation;
  if (current?.producerId !== request.producerId) return reject(errorCodes.INVALID_PRODUCER_ID_MAPPING);
  if (current.producerEpoch !== request.producerEpoch) return reject(errorCodes.PRODUCER_FENCED);
  if (busy || isEnding(current)) return reject(errorCodes.CONCURRENT_TRANSACTIONS);
  if (current.status === "Ongoing") return prepare(request, situation, current);
  const wanted = request.result === "commit" ? "CompleteCommit" : "CompleteAbort";
  // A deposed coordinator could be looking at the previous transaction.
  return current.status === wanted ? change(leadershipCheck(current)) : reject(errorCodes.INVALID_TXN_STATE);
}

/**
 * With KIP-890, a request with the previous epoch is a retry and gets the same response. With the current epoch an
 * abort is always allowed, because the producer may not know whether its transaction has started.
 */
function decideEndWithEpoch(request: EndRequest, situation: Situation): Decision {
  const { current, busy } = situation;
  if (busy || (current !== undefined && isEnding(current))) return reject(errorCodes.CONCURRENT_TRANSACTIONS);
  if (current === undefined) return reject(errorCodes.INVALID_PRODUCER_ID_MAPPING);
  const isComplete = current.status === "CompleteCommit" || current.status === "CompleteAbort";
  const isRepeated = isComplete && isLastIdentity(current, request);
  if (current.producerId !== request.producerId && !isRepeated) return reject(errorCodes.INVALID_PRODUCER_ID_MAPPING);
  if (current.producerEpoch !== request.producerEpoch && !isRepeated) return reject(errorCodes.PRODUCER_FENCED);
  if (isRepeated) {
    SIMULATION: globalThis.chronikSometimes?.("a producer retries EndTxn");
    const ended = current.status === "CompleteCommit" ? "commit" : "abort";
    return request.result === ended ? { kind: "keep", metadata: current } : reject(errorCodes.INVALID_TXN_STATE);
  }
  if (current.status !== "Ongoing" && request.result === "commit") return reject(errorCodes.INVALID_TXN_STATE);
  return prepare(request, situation, current);
}

/** Aborts an open transaction and fences its producer, after a timeout or because a new producer has started. */
export function decideFence(situation: Situation): Decision {
  const { current, busy } = situation;
  if (busy) return reject(errorCodes.CONCURRENT_TRANSACTIONS);
  if (current?.status !== "Ongoing") return reject(errorCodes.INVALID_TXN_STATE);
  return prepare({ result: "abort", transactionVersion: EPOCH_PER_TRANSACTION }, situation, current);
}

/**
 * Returns the record that a coordinator writes before a response that changes nothing but would be wrong if its state
 * were stale: the id's unchanged state, or a tombstone for an unknown id. The write fails if the coordinator has been
 * deposed. The record is a copy, because the shard tells in-flight records apart by identity.
 */
export function leadershipCheck<State extends TransactionMetadata | null>(current: State): State {
  return current && { ...current };
}

/** Asserts that a record may follow the last one of its id. Null is a tombstone. */
export function assertTransition(from: TransactionMetadata | undefined, to: TransactionMetadata | null): void {
  if (from === undefined) return;
  assert(to !== null, "only expiration removes a transactional id");
  // A new producer id starts at epoch 0, and after a metadata rollback it may equal the old one.
  const isNewProducer = to.producerId !== from.producerId || to.producerEpoch === 0;
  assert(isNewProducer || to.producerEpoch >= from.producerEpoch, "a producer epoch never decreases");
  if (to.status === from.status) return;
  assert(from.status !== "Ongoing" || isEnding(to), "an open transaction ends only with markers");
  assert(from.status !== "PrepareCommit" || to.status === "CompleteCommit", "a decision to commit is final");
  assert(from.status !== "PrepareAbort" || to.status === "CompleteAbort", "a decision to abort is final");
}

/** Returns the state that follows PrepareCommit or PrepareAbort once all markers are written. */
export function completed(current: TransactionMetadata, nowMs: number): TransactionMetadata {
  const { status, producerId, nextProducerId, transactionVersion } = current;
  const changesId = transactionVersion >= EPOCH_PER_TRANSACTION && nextProducerId !== NO_PRODUCER_ID;
  return {
    ...current,
    status: status === "PrepareCommit" ? "CompleteCommit" : "CompleteAbort",
    previousProducerId: producerId,
    nextProducerId: NO_PRODUCER_ID,
    partitions: NO_PARTITIONS,
    updatedMs: nowMs,
    ...(changesId && { producerId: nextProducerId, producerEpoch: 0 }),
  };
}

function prepare(
  { result, transactionVersion }: Pick<EndRequest, "result" | "transactionVersion">,
  { nowMs, newProducerId }: Situation,
  current: TransactionMetadata,
): Decision {
  const { producerId, producerEpoch } = current;
  const ends = {
    ...current,
    status: result === "commit" ? "PrepareCommit" : "PrepareAbort",
    previousProducerId: producerId,
    nextProducerId: NO_PRODUCER_ID,
    startedMs: current.status === "Ongoing" ? current.startedMs : nowMs,
    updatedMs: nowMs,
    transactionVersion,
  } as const;
  if (transactionVersion < EPOCH_PER_TRANSACTION) return change(ends);
  const raised = {
    ...ends,
    producerEpoch: Math.min(producerEpoch + 1, EPOCH_MAX),
    lastProducerEpoch: producerEpoch,
  };
  if (!isExhausted(producerEpoch)) return change(raised);
  if (newProducerId === null) return { kind: "needsProducerId" };
  return change({ ...raised, nextProducerId: newProducerId });
}

/** Whether this is the id and epoch that the producer had before its last transaction ended. */
function isLastIdentity(current: TransactionMetadata, asked: ProducerIdentity): boolean {
  if (current.producerId === asked.producerId) return current.producerEpoch === asked.producerEpoch + 1;
  return (
    current.previousProducerId === asked.producerId && isExhausted(asked.producerEpoch) && current.producerEpoch === 0
  );
}

/** Whether the producer id matches. The epoch is checked separately. */
function ownsProducerId(current: TransactionMetadata, expected: ProducerIdentity): boolean {
  if (expected.producerId === current.producerId) return true;
  return expected.producerId === current.previousProducerId && isExhausted(expected.producerEpoch);
}

/** The maximum epoch is reserved, so a producer at the epoch before it must switch to a new producer id. */
function isExhausted(producerEpoch: number): boolean {
  return producerEpoch >= EPOCH_MAX - 1;
}

function reject(error: number): Decision {
  return { kind: "reject", error };
}

function change(to: TransactionMetadata): Decision {
  return { kind: "change", to };
}
