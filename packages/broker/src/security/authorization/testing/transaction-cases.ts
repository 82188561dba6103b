import * as kafka from "@chronik/kafka-protocol";
import {
  bothWithPartitions,
  type Case,
  NO_CLUSTER,
  NO_GROUP,
  NO_TOPIC,
  NO_TRANSACTION,
  openWithPartitions,
  partition,
  secretDenied,
  when,
} from "./case.ts";

const NOT_IN_TRANSACTION = { errorCode: NO_TRANSACTION };
const additions = {
  v3AndBelowTransactionalId: "t",
  v3AndBelowTopics: ["secret", "open"].map((name) => ({ name, partitions: [0] })),
};
const additionErrors = (...errors: number[]) => ({
  resultsByTopicV3AndBelow: errors.map((partitionErrorCode, index) => ({
    name: ["secret", "open"][index]!,
    resultsByPartition: [{ partitionIndex: 0, partitionErrorCode }],
  })),
});
const inTransaction = { transactionalId: "t", groupId: "hidden" };

/** Cases for idempotent and transactional producers. */
export const TRANSACTION_CASES: readonly Case[] = [
  ...when(
    kafka.initProducerId,
    {
      denied: ["write transactionalId t"],
      request: { transactionalId: "t" },
      response: { ...NOT_IN_TRANSACTION, producerId: -1 },
    },
    { denied: ["idempotentWrite cluster"], request: { transactionalId: null }, handled: {}, response: {} },
    {
      denied: ["idempotentWrite cluster", "write any topic"],
      request: { transactionalId: null },
      response: { errorCode: NO_CLUSTER, producerId: -1, producerEpoch: -1 },
    },
  ),
  ...when(
    kafka.addPartitionsToTxn,
    {
      denied: ["clusterAction cluster"],
      request: { transactions: [{ transactionalId: "t", topics: [{ name: "open", partitions: [0] }] }] },
      response: { errorCode: NO_CLUSTER },
    },
    {
      version: 3,
      denied: ["write topic secret"],
      request: additions,
      response: additionErrors(NO_TOPIC, kafka.errorCodes.OPERATION_NOT_ATTEMPTED),
    },
    {
      version: 3,
      denied: ["write transactionalId t"],
      request: additions,
      response: additionErrors(NO_TRANSACTION, NO_TRANSACTION),
    },
  ),
  ...when(
    kafka.addOffsetsToTxn,
    { denied: ["write transactionalId t"], request: inTransaction, response: NOT_IN_TRANSACTION },
    { denied: ["read group hidden"], request: inTransaction, response: { errorCode: NO_GROUP } },
  ),
  ...when(kafka.endTxn, {
    denied: ["write transactionalId t"],
    request: { transactionalId: "t" },
    response: NOT_IN_TRANSACTION,
  }),
  ...when(
    kafka.txnOffsetCommit,
    {
      version: 5,
      denied: ["read topic secret"],
      request: { ...inTransaction, topics: bothWithPartitions.topics },
      handled: openWithPartitions,
      response: secretDenied,
    },
    ...[
      { denied: ["write transactionalId t", "read group hidden"], errorCode: NO_TRANSACTION },
      { denied: ["read group hidden"], errorCode: NO_GROUP },
    ].map(({ denied, errorCode }) => ({
      version: 5,
      denied,
      request: { ...inTransaction, ...openWithPartitions },
      response: { topics: [{ name: "open", partitions: [{ ...partition, errorCode }] }] },
    })),
  ),
  ...when(
    kafka.describeTransactions,
    {
      denied: ["describe transactionalId t"],
      request: { transactionalIds: ["t", "mine"] },
      handled: { transactionalIds: ["mine"] },
      response: { transactionStates: [{ transactionalId: "t", ...NOT_IN_TRANSACTION }] },
    },
    {
      denied: ["describe topic secret"],
      request: { transactionalIds: ["mine"] },
      handled: {},
      handlerResponse: {
        transactionStates: [{ transactionalId: "mine", topics: [{ topic: "secret" }, { topic: "open" }] }],
      },
      response: { transactionStates: [{ transactionalId: "mine", topics: [{ topic: "open" }] }] },
    },
  ),
  ...when(kafka.listTransactions, {
    denied: ["describe transactionalId t"],
    request: {},
    handled: {},
    handlerResponse: { transactionStates: [{ transactionalId: "t" }, { transactionalId: "mine" }] },
    response: { transactionStates: [{ transactionalId: "mine" }] },
  }),
];
