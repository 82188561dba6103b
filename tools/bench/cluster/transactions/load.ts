export interface Load {
  /** Records per transaction. */
  readonly records: number;
  readonly recordBytes: number;
  /** Numbers of concurrent producers, measured one after another. */
  readonly producers: readonly number[];
  /** Duration of a turn. */
  readonly seconds: number;
  /** Measured turns per cluster. */
  readonly rounds: number;
  /** Duration of the warm-up turn. */
  readonly warmUpSeconds: number;
}

/** One cluster's result in one turn. */
export interface Turn {
  readonly target: string;
  readonly producers: number;
  readonly transactionsPerSecond: number;
  /** Median time from beginning a transaction until its commit is acknowledged. */
  readonly medianMs: number;
  /** Cluster CPU time per transaction. */
  readonly cpuMs: number;
}
