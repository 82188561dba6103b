import { Brokers } from "../brokers.ts";
import type { ClusterUnderTest } from "../cluster-under-test.ts";
import { readLog } from "../log-reader.ts";
import type { CommittedRecord } from "./committed-fetch.ts";

interface CommittedReaderOptions {
  readonly cluster: ClusterUnderTest;
  readonly topic: string;
  readonly signal: AbortSignal;
}

/** Incrementally reads the committed records of a topic, each offset once. */
export class CommittedReader {
  readonly #options: CommittedReaderOptions;
  /** By partition. */
  #next: ReadonlyMap<number, number> = new Map();

  constructor(options: CommittedReaderOptions) {
    this.#options = options;
  }

  /**
   * Reads at least to the current end of each partition.
   *
   * @throws Error if a transaction hangs or a partition cannot be read.
   */
  async readOn(onRecord: (partition: number, record: CommittedRecord) => void): Promise<void> {
    const { cluster, topic, signal } = this.#options;
    await cluster.waitForSync(topic);
    const brokers = new Brokers(cluster.access);
    this.#next = await readLog(brokers, { topic, from: this.#next, signal }, (partition, records) => {
      for (const record of records) onRecord(partition, record);
    }).finally(() => brokers.close());
  }
}
