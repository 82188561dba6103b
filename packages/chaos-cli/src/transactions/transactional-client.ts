/**
 * An initialized transactional producer that runs one transaction at a time. It is unusable after any error, and the
 * outcome of a pending commit is unknown until a successor has initialized the same id.
 */
export interface TransactionalClient {
  /** Sends one record and resolves to its offset when it is acknowledged. The first record begins a transaction. */
  send(partition: number, value: string): Promise<number>;
  /** Adds the number of copied inputs to the transaction as the group's offset. */
  commitOffset(offset: number): Promise<void>;
  /** Resolves when the outcome is guaranteed. */
  end(result: "commit" | "abort"): Promise<void>;
  close(): Promise<void>;
}

export interface TransactionalClientOptions {
  readonly topic: string;
  /** Offsets are committed for partition 0 of this topic. */
  readonly inputTopic: string;
  /** The transactional id, which is also the group id. */
  readonly id: string;
}
