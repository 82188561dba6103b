import { type BatchHeader, errorCodes, errorInfo } from "@chronik/kafka-protocol";
import type { AddPartitions } from "../coordinator/delivery/ports.ts";
import { LEVELS } from "../metadata/feature-level.ts";
import { OrderedWork } from "../partition/ordered-work.ts";
import type { Partition } from "../partition/partition.ts";
import type { Verification } from "../partition/verifications.ts";
import type { Services } from "./services.ts";

/** The first version whose clients know TRANSACTION_ABORTABLE (KIP-890). */
const ABORTABLE_VERSION = 11;
/** The first version whose clients leave it to the partition's leader to add it to the transaction. */
const ADDS_PARTITIONS_VERSION = 12;
/** Doubles with each retry. What a coordinator writes takes a few milliseconds, where nothing is wrong. */
const RETRY_MS_MIN = 3;
/** About 100 ms of waiting in all, as by Kafka's default of `add.partitions.to.txn.retry.backoff.max.ms`. */
const RETRIES_MAX = 5;

/** A batch of a transaction, about to be read. */
export interface TransactionalBatch {
  readonly partition: Pick<Partition, "key" | "topic" | "verification" | "isInDoubt">;
  readonly header: Pick<BatchHeader, "producerId" | "producerEpoch" | "baseSequence">;
  readonly transactionalId: string;
  readonly apiVersion: number;
}

/** What becomes of it: it can be appended, with a verification where it opens the transaction in its partition; or the error for the client. */
export type Admission =
  | { readonly kind: "admitted"; readonly verification: Verification | null }
  | { readonly kind: "refused"; readonly error: number; readonly message: string | null };

/**
 * Asks the coordinator of a transaction before a partition takes its first batch: no transaction is open in a partition that its coordinator does not know
 * of, and never ends.
 *
 * Invariant: the batches of a producer go on in the order in which they came.
 */
export class ProducedTransactions {
  readonly #services: Pick<Services, "image" | "ports">;
  readonly #coordinators: AddPartitions;
  /** By partition and producer, where something is being asked. */
  readonly #asking = new OrderedWork<string>();

  constructor(services: Pick<Services, "image" | "ports">, coordinators: AddPartitions) {
    this.#services = services;
    this.#coordinators = coordinators;
  }

  /** `done` is called once; before this returns where nobody has to be asked. */
  admit(batch: TransactionalBatch, done: (admission: Admission) => void): void {
    if (this.#services.image().featureLevel < LEVELS.transactions) {
      const message = "transactions need the new version on all nodes of the cluster";
      return done({ kind: "refused", error: errorCodes.INVALID_TXN_STATE, message });
    }
    const { topicId, partition } = batch.partition.key;
    this.#asking.add([topicId, partition, batch.header.producerId].join(), (next) => {
      this.#ask(batch, 0, (admission) => {
        done(admission);
        next();
      });
    });
  }

  #ask(batch: TransactionalBatch, retries: number, done: (admission: Admission) => void): void {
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
      // Its coordinator is adding the partitions of other leaders, or still ending the transaction before: the client would wait longer than that takes.
      if (error === errorCodes.CONCURRENT_TRANSACTIONS && !verifyOnly && retries < RETRIES_MAX) {
        const delayMs = RETRY_MS_MIN * 2 ** retries;
        this.#services.ports.timers.set(delayMs, () => this.#ask(batch, retries + 1, done));
      } else {
        done(refusalFor(error, apiVersion));
      }
    });
  }
}

/** What clients of this version make the best of, as with Kafka. */
function refusalFor(error: number, apiVersion: number): Admission {
  switch (error) {
    case errorCodes.PRODUCER_FENCED:
      return { kind: "refused", error: errorCodes.INVALID_PRODUCER_EPOCH, message: null };
    case errorCodes.INVALID_TXN_STATE:
      return notAdded();
    case errorCodes.TRANSACTION_ABORTABLE:
      return apiVersion < ABORTABLE_VERSION ? notAdded() : { kind: "refused", error, message: null };
    case errorCodes.CONCURRENT_TRANSACTIONS:
      return apiVersion < ADDS_PARTITIONS_VERSION ? askedInVain(error) : { kind: "refused", error, message: null };
    case errorCodes.NETWORK_EXCEPTION:
    case errorCodes.COORDINATOR_LOAD_IN_PROGRESS:
    case errorCodes.COORDINATOR_NOT_AVAILABLE:
    case errorCodes.NOT_COORDINATOR:
      return askedInVain(error);
    default:
      return { kind: "refused", error, message: null };
  }
}

function notAdded(): Admission {
  const message = "the partition was not added to the transaction";
  return { kind: "refused", error: errorCodes.INVALID_TXN_STATE, message };
}

/** Producers know no error of coordinators. They send again after this one, and do not ask for new metadata first. */
function askedInVain(error: number): Admission {
  const message = `cannot ask the transaction's coordinator: ${errorInfo(error)?.name ?? error}`;
  return { kind: "refused", error: errorCodes.NOT_ENOUGH_REPLICAS, message };
}
