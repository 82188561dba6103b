import { describeTransactions, errorCodes, type ResponseInputOf } from "@chronik/kafka-protocol";
import { type ElementOf, type Handler, handler } from "../../requests/index.ts";
import type { TransactionCoordinator } from "../coordinator/transaction-coordinator.ts";

type Described = ElementOf<ResponseInputOf<typeof describeTransactions>["transactionStates"]>;

/**
 * DescribeTransactions (key 65).
 *
 * Behavior: returns the state of each transactional id, with the partitions that may still need a marker. An unknown or
 * expired id gets TRANSACTIONAL_ID_NOT_FOUND, an id of another coordinator NOT_COORDINATOR.
 */
export function describeTransactionsHandler(
  transactions: TransactionCoordinator,
): Handler<typeof describeTransactions> {
  return handler(describeTransactions, (request, _context, respond) => {
    respond({ transactionStates: request.transactionalIds.map((id) => describe(transactions, id)) });
  });
}

function describe(transactions: TransactionCoordinator, transactionalId: string): Described {
  const found = transactions.describe(transactionalId);
  if (typeof found === "number") {
    const nothing = { transactionState: "", transactionTimeoutMs: 0, transactionStartTimeMs: 0, topics: [] };
    return { errorCode: found, transactionalId, ...nothing, producerId: 0, producerEpoch: 0 };
  }
  return {
    errorCode: errorCodes.NONE,
    transactionalId,
    transactionState: found.status,
    transactionTimeoutMs: found.timeoutMs,
    transactionStartTimeMs: found.startedMs,
    producerId: found.producerId,
    producerEpoch: found.producerEpoch,
    topics: Array.from(found.partitions, ([topic, partitions]) => ({ topic, partitions: [...partitions] })),
  };
}
