/** Transactions as their coordinators see them. */
import { describeTransactions, errorCodes, initProducerId, listTransactions } from "@chronik/kafka-protocol";
import { ClientError } from "../client-error.ts";
import { type Cluster, withRetries } from "../cluster.ts";
import { comparePartitions, type TopicPartition } from "../topics/partitions.ts";

/** The current or last transaction of a transactional id. */
export interface Transaction {
  readonly transactionalId: string;
  /** Kafka's name of the state, such as `Ongoing` or `CompleteCommit`. */
  readonly state: string;
  readonly producerId: number;
  readonly producerEpoch: number;
  readonly coordinator: number;
  readonly timeoutMs: number;
  /** In milliseconds since the epoch. Null unless the transaction is in progress. */
  readonly startTime: number | null;
  readonly partitions: readonly TopicPartition[];
}

/** The states in which the coordinator has yet to write markers. */
const IN_PROGRESS: readonly string[] = ["Ongoing", "PrepareCommit", "PrepareAbort", "PrepareEpochFence"];

/** Lists the transactional ids that the client may describe, sorted by id. Waits for coordinators that are loading. */
export async function findTransactions(cluster: Cluster): Promise<Transaction[]> {
  const found = await withRetries(async () =>
    Promise.all((await cluster.brokers()).map((broker) => transactionsOn(cluster, broker))),
  );
  return found.flat().sort((a, b) => (a.transactionalId < b.transactionalId ? -1 : 1));
}

/** @throws ClientError if the transactional id does not exist. */
export function findTransaction(cluster: Cluster, transactionalId: string): Promise<Transaction> {
  return withRetries(async () => {
    const coordinator = await cluster.coordinatorOf(transactionalId, "transactional id");
    const [found] = await describeOn(cluster, coordinator, [transactionalId]);
    if (found !== undefined) return found;
    const message = `transactional id ${transactionalId} does not exist; list the ids with chronik transactions list`;
    throw new ClientError("REFUSED", message, { kafkaCode: errorCodes.TRANSACTIONAL_ID_NOT_FOUND });
  });
}

/** Aborts the open transaction of a transactional id and fences its producer, as a new instance of it would. */
export function fenceProducer(cluster: Cluster, { transactionalId, timeoutMs }: Transaction): Promise<void> {
  // The coordinator returns CONCURRENT_TRANSACTIONS, which is retriable, until the abort is complete.
  return withRetries(async () => {
    const coordinator = await cluster.coordinatorOf(transactionalId, "transactional id");
    const body = { transactionalId, transactionTimeoutMs: timeoutMs };
    const response = await cluster.request(coordinator, initProducerId, body);
    cluster.checkResponse(initProducerId, `transactional id ${transactionalId}`, response);
  });
}

async function transactionsOn(cluster: Cluster, broker: number): Promise<Transaction[]> {
  const response = await cluster.request(broker, listTransactions, { stateFilters: [], producerIdFilters: [] });
  cluster.checkResponse(listTransactions, "transactions", response);
  const ids = response.transactionStates.map(({ transactionalId }) => transactionalId);
  return ids.length === 0 ? [] : describeOn(cluster, broker, ids);
}

/** Omits ids that do not exist. */
async function describeOn(cluster: Cluster, coordinator: number, ids: readonly string[]): Promise<Transaction[]> {
  const { transactionStates } = await cluster.request(coordinator, describeTransactions, { transactionalIds: ids });
  return transactionStates
    .filter(({ errorCode }) => errorCode !== errorCodes.TRANSACTIONAL_ID_NOT_FOUND)
    .map((found) => {
      const { transactionalId, transactionState: state, producerId, producerEpoch, topics } = found;
      cluster.checkResponse(describeTransactions, `transactional id ${transactionalId}`, found);
      const partitions = topics.flatMap(({ topic, partitions: own }) => own.map((partition) => ({ topic, partition })));
      return {
        transactionalId,
        state,
        producerId,
        producerEpoch,
        coordinator,
        timeoutMs: found.transactionTimeoutMs,
        startTime: IN_PROGRESS.includes(state) ? found.transactionStartTimeMs : null,
        partitions: partitions.sort(comparePartitions),
      };
    });
}
