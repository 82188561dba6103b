export interface Transaction {
  get<Value>(key: string): Promise<Value | undefined>;
  set(key: string, value: unknown): Promise<void>;
}

/** What the service needs from its database. In the tests, the simulator's store provides it. */
export interface Database {
  /** Runs a serializable transaction. */
  transaction<Result>(body: (transaction: Transaction) => Promise<Result>): Promise<Result>;
}
