/**
 * What requests make of a transactional id. Pure functions: they know neither logs nor clocks, and whoever calls them writes the record that they ask for
 * before anything of it counts.
 *
 * The protocol is Kafka's: KIP-98, fencing by KIP-360, and from `transaction.version` 2 on KIP-890, by which each end of a transaction raises the epoch.
 */
import { errorCodes } from "@chronik/kafka-protocol";
import type { TopicPartition } from "../delivery/ports.ts";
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
  | { readonly kind: "refuse"; readonly error: number }
  /** All is as the request wants it. */
  | { readonly kind: "keep"; readonly metadata: TransactionMetadata }
  | { readonly kind: "change"; readonly to: TransactionMetadata }
  /** To be decided again with a producer id that nobody has had. */
  | { readonly kind: "needsProducerId" };

/** What a decision depends on beside the request. */
export interface Situation {
  /** Undefined where nothing is stored for the id. */
  readonly current: TransactionMetadata | undefined;
  /** Whether a record of this id is on its way, or may yet turn out to be in the log. */
  readonly busy: boolean;
  /** False where `current` is what the id will be once its records that are on their way are committed. */
  readonly isCommitted: boolean;
  readonly nowMs: number;
  /** One that nobody has had; null until a decision has asked for it. */
  readonly newProducerId: number | null;
}

export type TransactionResult = "commit" | "abort";

export interface InitRequest {
  readonly timeoutMs: number;
  /** What the producer has, where it wants to go on after an error (KIP-360); null for one that starts. */
  readonly expected: ProducerIdentity | null;
  /** The cluster's `transaction.version`. */
  readonly transactionVersion: number;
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
 * InitProducerId. Where a transaction is open, it is aborted first: then the decision leads to PrepareAbort, and the producer has to ask again.
 */
export function decideInit(request: InitRequest, situation: Situation): Decision {
  const { current, busy, nowMs, newProducerId } = situation;
  const { expected, timeoutMs } = request;
  if (busy) return refuse(errorCodes.CONCURRENT_TRANSACTIONS);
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
  if (isEnding(current)) return refuse(errorCodes.CONCURRENT_TRANSACTIONS);
  if (expected !== null && !mayGoOn(current, expected)) return refuse(errorCodes.PRODUCER_FENCED);
  if (current.status === "Ongoing") {
    SIMULATION: globalThis.chronikSometimes?.("a producer finds the transaction of its predecessor open");
    return decideFence(request.transactionVersion, situation);
  }
  const { producerId, producerEpoch, lastProducerEpoch } = current;
  // The answer to the same request was lost. Nobody else has come since, or there would be no last epoch.
  if (expected !== null && expected.producerEpoch !== producerEpoch && expected.producerEpoch === lastProducerEpoch) {
    return change({ ...current, ...begins });
  }
  if (expected !== null && expected.producerEpoch !== producerEpoch) return refuse(errorCodes.PRODUCER_FENCED);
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

/** AddPartitionsToTxn, and AddOffsetsToTxn. The first partitions open a transaction. */
export function decideAdd(request: AddRequest, { current, busy, isCommitted, nowMs }: Situation): Decision {
  // First: the producer may have been told of an id and epoch that count only when that record does.
  if (busy || (current !== undefined && isEnding(current))) return refuse(errorCodes.CONCURRENT_TRANSACTIONS);
  if (current?.producerId !== request.producerId) return refuse(errorCodes.INVALID_PRODUCER_ID_MAPPING);
  if (current.producerEpoch !== request.producerEpoch) return refuse(errorCodes.PRODUCER_FENCED);
  const isOpen = current.status === "Ongoing";
  // Without an epoch of its own, this can be a transaction that has ended, for a coordinator that has not heard of its successor. What it writes is lost.
  const isSure = isCommitted && request.transactionVersion >= EPOCH_PER_TRANSACTION;
  if (isOpen && isSure && hasPartitions(current.partitions, request.partitions)) {
    return { kind: "keep", metadata: current };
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

/** One error for each partition: whether it belongs to the producer's open transaction. */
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

/** EndTxn. A decision to change leads to PrepareCommit or PrepareAbort. */
export function decideEnd(request: EndRequest, situation: Situation): Decision {
  return request.transactionVersion >= EPOCH_PER_TRANSACTION
    ? decideEndWithEpoch(request, situation)
    : decideEndWithoutEpoch(request, situation);
}

/** Before KIP-890: the epoch stays, so that a repeated request cannot be told from one that comes too late. */
function decideEndWithoutEpoch(request: EndRequest, situation: Situation): Decision {
  const { current, busy } = situation;
  if (current?.producerId !== request.producerId) return refuse(errorCodes.INVALID_PRODUCER_ID_MAPPING);
  if (current.producerEpoch !== request.producerEpoch) return refuse(errorCodes.PRODUCER_FENCED);
  if (busy || isEnding(current)) return refuse(errorCodes.CONCURRENT_TRANSACTIONS);
  if (current.status === "Ongoing") return prepare(request, situation, current);
  const wanted = request.result === "commit" ? "CompleteCommit" : "CompleteAbort";
  // That may be the transaction before, for a coordinator that has not heard of its successor. What it writes is lost.
  return current.status === wanted
    ? change({ ...current, updatedMs: situation.nowMs })
    : refuse(errorCodes.INVALID_TXN_STATE);
}

/**
 * With KIP-890 a request with the last epoch is a repeated one, and gets the same answer again. With the current one, an abort is always possible: the
 * producer may not know whether anything of its transaction has arrived.
 */
function decideEndWithEpoch(request: EndRequest, situation: Situation): Decision {
  const { current, busy } = situation;
  if (busy || (current !== undefined && isEnding(current))) return refuse(errorCodes.CONCURRENT_TRANSACTIONS);
  if (current === undefined) return refuse(errorCodes.INVALID_PRODUCER_ID_MAPPING);
  const isComplete = current.status === "CompleteCommit" || current.status === "CompleteAbort";
  const isRepeated = isComplete && isLastIdentity(current, request);
  if (current.producerId !== request.producerId && !isRepeated) return refuse(errorCodes.INVALID_PRODUCER_ID_MAPPING);
  if (current.producerEpoch !== request.producerEpoch && !isRepeated) return refuse(errorCodes.PRODUCER_FENCED);
  if (isRepeated) {
    SIMULATION: globalThis.chronikSometimes?.("a producer asks again for the end of its transaction");
    const ended = current.status === "CompleteCommit" ? "commit" : "abort";
    return request.result === ended ? { kind: "keep", metadata: current } : refuse(errorCodes.INVALID_TXN_STATE);
  }
  if (current.status !== "Ongoing" && request.result === "commit") return refuse(errorCodes.INVALID_TXN_STATE);
  return prepare(request, situation, current);
}

/** Aborts an open transaction whose producer is to be kept from going on with it: it took too long, or another one has come. */
export function decideFence(transactionVersion: number, situation: Situation): Decision {
  const { current, busy, nowMs } = situation;
  if (busy) return refuse(errorCodes.CONCURRENT_TRANSACTIONS);
  if (current?.status !== "Ongoing") return refuse(errorCodes.INVALID_TXN_STATE);
  if (transactionVersion >= EPOCH_PER_TRANSACTION) {
    return prepare({ result: "abort", transactionVersion }, situation, current);
  }
  return change({
    ...current,
    status: "PrepareAbort",
    previousProducerId: current.producerId,
    producerEpoch: Math.min(current.producerEpoch + 1, EPOCH_MAX),
    lastProducerEpoch: NO_PRODUCER_EPOCH,
    updatedMs: nowMs,
    transactionVersion: 0,
  });
}

/** What comes after PrepareCommit or PrepareAbort, once each partition has its marker. */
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

/** Whether that is what the producer had before the end of its last transaction gave it what it has now. */
function isLastIdentity(current: TransactionMetadata, asked: ProducerIdentity): boolean {
  if (current.producerId === asked.producerId) return current.producerEpoch === asked.producerEpoch + 1;
  return (
    current.previousProducerId === asked.producerId && isExhausted(asked.producerEpoch) && current.producerEpoch === 0
  );
}

/** Whether the id is the producer's own. Its epoch is compared afterwards. */
function mayGoOn(current: TransactionMetadata, expected: ProducerIdentity): boolean {
  if (expected.producerId === current.producerId) return true;
  return expected.producerId === current.previousProducerId && isExhausted(expected.producerEpoch);
}

/** Nobody is given the last epoch: whoever has the one before it goes on with another producer id. */
function isExhausted(producerEpoch: number): boolean {
  return producerEpoch >= EPOCH_MAX - 1;
}

function refuse(error: number): Decision {
  return { kind: "refuse", error };
}

function change(to: TransactionMetadata): Decision {
  return { kind: "change", to };
}
