/** The transaction coordinator, and the delivery of its markers to partitions. */

export { TransactionCoordinator } from "./coordinator/transaction-coordinator.ts";
export { TransactionPartitions } from "./delivery/add-partitions.ts";
export { KnownPartitions } from "./delivery/known-partitions.ts";
export { LedPartitions, type LedPartitionsOptions } from "./delivery/led-partitions.ts";
export { MarkerDelivery } from "./delivery/marker-delivery.ts";
export { MarkerReceiver } from "./delivery/marker-receiver.ts";
export { MarkerRecovery } from "./delivery/marker-recovery.ts";
export { OutcomeLookup } from "./delivery/outcome-lookup.ts";
export type { PeerRequestPorts } from "./delivery/peer-request-batcher.ts";
export { PeerTransactionHandler } from "./delivery/peer-transaction-handler.ts";
export type { EndTransaction, TransactionOutcomes } from "./delivery/ports.ts";
export { addTransactionHandlers } from "./handlers/add-handlers.ts";
export { TransactionsOffered } from "./handlers/transactions-offered.ts";
