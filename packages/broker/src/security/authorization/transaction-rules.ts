import {
  addOffsetsToTxn,
  addPartitionsToTxn,
  describeTransactions,
  endTxn,
  errorCodes,
  initProducerId,
  listTransactions,
  txnOffsetCommit,
} from "@chronik/kafka-protocol";
import type { Rights } from "./rights.ts";
import { open, perItem, type Rule, sinceVersion, whole } from "./rule.ts";

const writeTransaction = (rights: Rights, { transactionalId }: { readonly transactionalId: string }) =>
  rights.error("write", "transactionalId", transactionalId);

/** Rules for idempotent and transactional producers. */
export const TRANSACTION_RULES = [
  whole(
    initProducerId,
    (rights, { transactionalId }) => {
      if (transactionalId !== null) return writeTransaction(rights, { transactionalId });
      return rights.may("idempotentWrite", "cluster") ? errorCodes.NONE : rights.errorWithAny("write", "topic");
    },
    (_request, errorCode) => ({ errorCode, producerId: -1, producerEpoch: -1 }),
  ),
  // From version 4 on, only brokers send this request.
  sinceVersion(
    4,
    whole(addPartitionsToTxn, (rights) => rights.error("clusterAction", "cluster")),
    addPartitionsRule(),
  ),
  whole(addOffsetsToTxn, (rights, request) => {
    return writeTransaction(rights, request) || rights.error("read", "group", request.groupId);
  }),
  whole(endTxn, writeTransaction),
  perItem(txnOffsetCommit, "topics", "topics", {
    whole: (rights, request) => writeTransaction(rights, request) || rights.error("read", "group", request.groupId),
    item: (rights, topic) => rights.topicError("read", topic),
    denied: ({ name, topicId, partitions }, errorCode) => ({
      name,
      topicId,
      partitions: partitions.map(({ partitionIndex }) => ({ partitionIndex, errorCode })),
    }),
  }),
  perItem(describeTransactions, "transactionalIds", "transactionStates", {
    item: (rights, transactionalId) => rights.error("describe", "transactionalId", transactionalId),
    denied: (transactionalId, errorCode) => ({ transactionalId, errorCode }),
    shown: (state, rights) => ({
      ...state,
      topics: state.topics?.filter(({ topic = "" }) => rights.may("describe", "topic", topic)),
    }),
  }),
  open(listTransactions, (response, rights) => ({
    ...response,
    transactionStates: response.transactionStates?.filter(({ transactionalId }) =>
      rights.may("describe", "transactionalId", transactionalId),
    ),
  })),
] as const;

/** All partitions are added or none: if one is denied, the others get OPERATION_NOT_ATTEMPTED. */
function addPartitionsRule(): Rule<typeof addPartitionsToTxn> {
  return {
    api: addPartitionsToTxn,
    authorize(request, rights) {
      const { v3AndBelowTopics: topics, v3AndBelowTransactionalId: transactionalId } = request;
      const whole = writeTransaction(rights, { transactionalId });
      const errors = topics.map(({ name }) => whole || rights.error("write", "topic", name));
      if (errors.every((error) => error === errorCodes.NONE)) return { request };
      const resultsByTopicV3AndBelow = topics.map(({ name, partitions }, index) => ({
        name,
        resultsByPartition: partitions.map((partitionIndex) => ({
          partitionIndex,
          partitionErrorCode: errors[index] || errorCodes.OPERATION_NOT_ATTEMPTED,
        })),
      }));
      return { response: { resultsByTopicV3AndBelow } };
    },
  };
}
