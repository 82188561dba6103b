import { type BatchHeader, errorCodes, errorInfo } from "@chronik/kafka-protocol";
import type { Services } from "../../requests/index.ts";
import { OrderedWork } from "../replica/append/ordered-work.ts";
import type { Partition } from "../replica/partition.ts";
import type { Verification } from "../replica/transactions/verifications.ts";
import type { AddPartitions } from "./ports.ts";

/** The first version that supports TRANSACTION_ABORTABLE (KIP-890). */
const ABORTABLE_VERSION = 11;
/** The first version in which the leader adds the partition to the transaction. */
export const ADDS_PARTITIONS_VERSION = 12;
/** Doubles with each retry. A healthy coordinator's write takes a few milliseconds. */
const RETRY_MS_MIN = 3;
/** About 100 ms in total, like Kafka's default `add.partitions.to.txn.retry.backoff.max.ms`. */
const RETRIES_MAX = 5;

/** A transactional batch before validation. */
export interface TransactionalBatch {
  readonly partition: Pick<Partition, "key" | "topic" | "verification" | "isInDoubt">;
  readonly header: Pick<BatchHeader, "producerId" | "producerEpoch" | "baseSequence">;
  readonly transactionalId: string;
  readonly apiVersion: number;
}

/**
 * Either permission to append, with a verification if the batch opens the transaction in its partition, or an error for
 * the client.
 */
export type Admission =
  | { readonly kind: "admitted"; readonly verification: Verification | null }
  | { readonly kind: "refused"; readonly error: number; readonly message: string | null };

/**
 * Verifies a transaction with its coordinator before a partition accepts its first batch. This prevents hanging
 * transactions that the coordinator does not know about.
 *
 * Invariant: a producer's batches continue in arrival order.
 */
export class ProducedTransactions {
  readonly #services: Pick<Services, "ports">;
  readonly #coordinators: AddPartitions;
  /** Verifications in progress, by partition and producer. */
  readonly #verifying = new OrderedWork<string>();

  constructor(services: Pick<Services, "ports">, coordinators: AddPartitions) {
    this.#services = services;
    this.#coordinators = coordinators;
  }

  /** Calls `done` once, before returning if no verification is needed. */
  admit(batch: TransactionalBatch, done: (admission: Admission) => void): void {
    const { topicId, partition } = batch.partition.key;
    this.#verifying.add([topicId, partition, batch.header.producerId].join(), (next) => {
      this.#verify(batch, 0, (admission) => {
        done(admission);
        next();
      });
    });
  }

  #verify(batch: TransactionalBatch, retries: number, done: (admission: Admission) => void): void {
    const { partition, header, transactionalId, apiVersion } = batch;
    if (partition.isInDoubt(header.producerId)) {
      const message = "the producer's previous transaction is being recovered after an unclean leader election";
      return done({ kind: "refused", error: errorCodes.NOT_ENOUGH_REPLICAS, message });
    }
    const verification = partition.verification(header);
    if (verification === null) return done({ kind: "admitted", verification });
    const { producerId, producerEpoch } = header;
    const verifyOnly = apiVersion < ADDS_PARTITIONS_VERSION;
    const transaction = {
      transactionalId,
      producerId,
      producerEpoch,
      verifyOnly,
      transactionVersion: verifyOnly ? 0 : 2,
    };
    const partitions = [{ topic: partition.topic, partition: partition.key.partition }];
    this.#coordinators.addPartitions({ ...transaction, partitions }, ([error = errorCodes.UNKNOWN_SERVER_ERROR]) => {
      if (error === errorCodes.NONE) return done({ kind: "admitted", verification });
      // The coordinator is adding other partitions or ending the previous transaction. That is faster than a client
      // retry.
      if (error === errorCodes.CONCURRENT_TRANSACTIONS && !verifyOnly && retries < RETRIES_MAX) {
        const delayMs = RETRY_MS_MIN * 2 ** retries;
        this.#services.ports.timers.set(delayMs, () => this.#verify(batch, retries + 1, done));
      } else {
        done(rejectionFor(error, apiVersion));
      }
    });
  }
}

/** Maps a coordinator error to one that clients of this version handle, as Kafka does. */
function rejectionFor(error: number, apiVersion: number): Admission {
  switch (error) {
    case errorCodes.PRODUCER_FENCED:
      return { kind: "refused", error: errorCodes.INVALID_PRODUCER_EPOCH, message: null };
    case errorCodes.INVALID_TXN_STATE:
      return notAdded();
    case errorCodes.TRANSACTION_ABORTABLE:
      return apiVersion < ABORTABLE_VERSION ? notAdded() : { kind: "refused", error, message: null };
    case errorCodes.CONCURRENT_TRANSACTIONS:
      return apiVersion < ADDS_PARTITIONS_VERSION
        ? verificationFailed(error)
        : { kind: "refused", error, message: null };
    case errorCodes.NETWORK_EXCEPTION:
    case errorCodes.COORDINATOR_LOAD_IN_PROGRESS:
    case errorCodes.COORDINATOR_NOT_AVAILABLE:
    case errorCodes.NOT_COORDINATOR:
      return verificationFailed(error);
    default:
      return { kind: "refused", error, message: null };
  }
}

function notAdded(): Admission {
  const message = "the partition was not added to the transaction";
  return { kind: "refused", error: errorCodes.INVALID_TXN_STATE, message };
}

/** Produce clients do not expect coordinator errors. They retry NOT_ENOUGH_REPLICAS without refreshing metadata. */
function verificationFailed(error: number): Admission {
  const message = `cannot verify the transaction with its coordinator: ${errorInfo(error)?.name ?? error}`;
  return { kind: "refused", error: errorCodes.NOT_ENOUGH_REPLICAS, message };
}
