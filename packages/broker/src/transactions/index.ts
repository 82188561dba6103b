/** The transaction coordinator, and the delivery of its markers to partitions. */

export { TransactionsOffered } from "./handlers/transactions-offered.ts";
export { type TransactionSubsystem, transactionSubsystem } from "./subsystem.ts";
