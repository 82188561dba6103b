import {
  addPartitionsToTxn,
  errorCodes,
  type RequestOf,
  type ResponseInputOf,
  type ResponseOf,
} from "@chronik/kafka-protocol";
import { mapConcurrently } from "../../map-concurrently.ts";
import { isCoordinatorTopic } from "../../metadata/index.ts";
import type { AddPartitionsRequest } from "../../partitions/index.ts";
import { type ElementOf, type Handler, handler } from "../../requests/index.ts";
import type { TransactionCoordinator } from "../coordinator/transaction-coordinator.ts";
import { EPOCH_PER_TRANSACTION } from "../coordinator/transaction-metadata.ts";
import { fencedError } from "./end-txn.ts";

type Request = RequestOf<typeof addPartitionsToTxn>;
type Topics = Request["v3AndBelowTopics"];
type TopicResults = ResponseOf<typeof addPartitionsToTxn>["resultsByTopicV3AndBelow"];
type TransactionResult = ElementOf<ResponseInputOf<typeof addPartitionsToTxn>["resultsByTransaction"]>;

/** First version that is sent only by brokers and batches several transactions. */
const BROKERS_VERSION = 4;

/**
 * AddPartitionsToTxn (key 24).
 *
 * Behavior: adds partitions to the producer's transaction; the first ones open it. If one partition cannot be added,
 * none is, and the others get OPERATION_NOT_ATTEMPTED. In verify-only mode, reports whether each partition is in the
 * transaction (KIP-890).
 *
 * Version notes: v0 and v1 return INVALID_PRODUCER_EPOCH instead of PRODUCER_FENCED (KIP-588). Up to v3 the sender is a
 * client, which may not add the coordinators' internal topics. From v4 on it is a broker, which batches transactions
 * and adds partitions only for clients with an epoch per transaction. v5 only adds TRANSACTION_ABORTABLE.
 */
export function addPartitionsToTxnHandler(transactions: TransactionCoordinator): Handler<typeof addPartitionsToTxn> {
  return handler(addPartitionsToTxn, (request, { apiVersion }, respond) => {
    if (apiVersion < BROKERS_VERSION) {
      const isKnown = apiVersion >= 2;
      return addForClient(transactions, request, (results) =>
        respond({ resultsByTopicV3AndBelow: withFencedError(results, isKnown) }),
      );
    }
    const add = (one: Request["transactions"][number], done: (result: TransactionResult) => void) => {
      const { topics, ...transaction } = one;
      addAll(transactions, { ...transaction, transactionVersion: EPOCH_PER_TRANSACTION }, topics, (topicResults) =>
        done({ transactionalId: one.transactionalId, topicResults }),
      );
    };
    mapConcurrently(request.transactions, add, (resultsByTransaction) => respond({ resultsByTransaction }));
  });
}

function addForClient(
  transactions: TransactionCoordinator,
  request: Request,
  done: (results: TopicResults) => void,
): void {
  const { v3AndBelowTopics: topics } = request;
  if (topics.some(({ name }) => isCoordinatorTopic(name))) {
    const { OPERATION_NOT_ATTEMPTED, TOPIC_AUTHORIZATION_FAILED } = errorCodes;
    return done(
      resultsOf(topics, (name) => (isCoordinatorTopic(name) ? TOPIC_AUTHORIZATION_FAILED : OPERATION_NOT_ATTEMPTED)),
    );
  }
  const transaction = {
    transactionalId: request.v3AndBelowTransactionalId,
    producerId: request.v3AndBelowProducerId,
    producerEpoch: request.v3AndBelowProducerEpoch,
    verifyOnly: false,
    transactionVersion: 0,
  };
  addAll(transactions, transaction, topics, done);
}

function addAll(
  transactions: TransactionCoordinator,
  transaction: Omit<AddPartitionsRequest, "partitions">,
  topics: Topics,
  done: (results: TopicResults) => void,
): void {
  const partitions = topics.flatMap(({ name, partitions: ids }) =>
    ids.map((partition) => ({ topic: name, partition })),
  );
  transactions.addPartitions({ ...transaction, partitions }, (errors) => {
    let next = 0;
    done(resultsOf(topics, () => errors[next++]!));
  });
}

/** Calls `errorOf` once per partition, in order. */
function resultsOf(topics: Topics, errorOf: (topic: string) => number): TopicResults {
  return topics.map(({ name, partitions }) => ({
    name,
    resultsByPartition: partitions.map((partitionIndex) => ({ partitionIndex, partitionErrorCode: errorOf(name) })),
  }));
}

function withFencedError(results: TopicResults, isKnown: boolean): TopicResults {
  return results.map(({ name, resultsByPartition }) => ({
    name,
    resultsByPartition: resultsByPartition.map(({ partitionIndex, partitionErrorCode }) => ({
      partitionIndex,
      partitionErrorCode: fencedError(partitionErrorCode, { isKnown }),
    })),
  }));
}
