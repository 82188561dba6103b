/** How a transaction ended, for one partition. */
export interface TransactionEnd {
  readonly producerId: number;
  readonly producerEpoch: number;
  /** The epoch of the coordinator that decided it. */
  readonly coordinatorEpoch: number;
  readonly result: "commit" | "abort";
  /** The transaction's `transaction.version`. From version 2 on, each transaction has its own producer epoch. */
  readonly transactionVersion: number;
}
