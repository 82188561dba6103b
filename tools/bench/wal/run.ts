/** One timed run. */
export interface Run {
  readonly ms: number;
  readonly appends: number;
  readonly bytes: number;
  /** Latency of each append, or of each group in the bare loop. */
  readonly latenciesMs: readonly number[];
}

export function megabytesPerSecond({ bytes, ms }: Pick<Run, "bytes" | "ms">): number {
  return bytes / 1_000 / ms;
}
