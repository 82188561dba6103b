import type { ProducerIds } from "../../metadata/index.ts";
import type { Services } from "../../requests/index.ts";
import type { AddHandlers } from "../../security/index.ts";
import type { TransactionCoordinator } from "../coordinator/transaction-coordinator.ts";
import type { EndTransaction } from "../delivery/ports.ts";
import { addOffsetsToTxnHandler } from "./add-offsets-to-txn.ts";
import { addPartitionsToTxnHandler } from "./add-partitions-to-txn.ts";
import { describeTransactionsHandler } from "./describe-transactions.ts";
import { endTxnHandler } from "./end-txn.ts";
import { initProducerIdHandler } from "./init-producer-id.ts";
import { listTransactionsHandler } from "./list-transactions.ts";
import type { TransactionsOffered } from "./transactions-offered.ts";
import { writeTxnMarkersHandler } from "./write-txn-markers.ts";

interface TransactionParts {
  readonly transactions: TransactionCoordinator;
  readonly offered: TransactionsOffered;
  /** The partitions that this node leads. */
  readonly partitions: EndTransaction;
}

/** Adds the APIs for producer ids and transactions. */
export function addTransactionHandlers(
  add: AddHandlers,
  services: Services & { readonly producerIds: ProducerIds },
  { transactions, offered, partitions }: TransactionParts,
): void {
  add(initProducerIdHandler(services, transactions, offered), writeTxnMarkersHandler(services, partitions));
  add(addPartitionsToTxnHandler(transactions), addOffsetsToTxnHandler(transactions), endTxnHandler(transactions));
  add(describeTransactionsHandler(transactions), listTransactionsHandler(services, transactions));
}
