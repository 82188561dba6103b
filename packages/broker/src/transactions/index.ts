/** The transaction coordinator, and the delivery of its markers to partitions. */

export { isEnding, type TransactionMetadata } from "./coordinator/transaction-metadata.ts";
export { TransactionsOffered } from "./handlers/transactions-offered.ts";
export { type TransactionSubsystem, transactionSubsystem } from "./subsystem.ts";
