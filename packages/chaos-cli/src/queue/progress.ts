/** Tracks the confirmed completions of each partition. */
export class Progress {
  readonly #partitions: { count: number; lastMs: number | undefined }[];
  #longestStallMs = 0;

  constructor(partitionCount: number) {
    this.#partitions = Array.from({ length: partitionCount }, () => ({ count: 0, lastMs: undefined }));
  }

  /** The longest time between two completions in one partition. */
  get longestStallMs(): number {
    return this.#longestStallMs;
  }

  /** By partition. */
  get counts(): number[] {
    return this.#partitions.map(({ count }) => count);
  }

  noteCompletion(index: number): void {
    const partition = this.#partitions[index]!;
    const nowMs = performance.now();
    this.#longestStallMs = Math.max(this.#longestStallMs, nowMs - (partition.lastMs ?? nowMs));
    partition.lastMs = nowMs;
    partition.count++;
  }
}
