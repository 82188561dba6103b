import type { Cluster } from "../cluster.ts";
import { waitFor } from "../wait-for.ts";
import { sendRequest } from "../wire.ts";
import { type CommittedRecord, decodeCommittedFetch, encodeCommittedFetch } from "./committed-fetch.ts";

const REQUEST_MS_MAX = 5000;
/** Longer than the transaction timeout. A transaction that is still open after this is hanging. */
const STABLE_MS_MAX = 90_000;

/** Incrementally reads the committed records of a topic, each offset once. */
export class CommittedReader {
  readonly #cluster: Cluster;
  readonly #topic: string;
  readonly #signal: AbortSignal;
  /** By partition. */
  readonly #next = new Map<number, number>();

  constructor(options: { cluster: Cluster; topic: string; signal: AbortSignal }) {
    this.#cluster = options.cluster;
    this.#topic = options.topic;
    this.#signal = options.signal;
  }

  /**
   * Reads at least to the current end of each partition.
   *
   * @throws Error if a transaction hangs or a partition cannot be read.
   */
  async readOn(onRecord: (partition: number, record: CommittedRecord) => void): Promise<void> {
    const partitions = await this.#cluster.waitForSync(this.#topic);
    for (const { partition } of partitions)
      await this.#readPartition(partition, (record) => onRecord(partition, record));
  }

  async #readPartition(partition: number, onRecord: (record: CommittedRecord) => void): Promise<void> {
    let end: number | undefined;
    let seen = "nothing was read";
    const what = `the end of ${this.#topic}-${partition} to be stable`;
    const read = async (): Promise<true | undefined> => {
      const fetched = await this.#fetch(partition);
      const { nextOffset, highWatermark, lastStableOffset, records } = fetched;
      for (const record of records) onRecord(record);
      this.#next.set(partition, nextOffset);
      end ??= highWatermark;
      seen = `read up to ${nextOffset}, last stable offset ${lastStableOffset}, high watermark ${highWatermark}`;
      return nextOffset >= end ? true : undefined;
    };
    await waitFor({ what, timeoutMs: STABLE_MS_MAX, signal: this.#signal }, read).catch((error: unknown) => {
      throw new Error(`${(error as Error).message}: ${seen}`, { cause: error });
    });
  }

  async #fetch(partition: number) {
    const offset = this.#next.get(partition) ?? 0;
    const { leader } = (await this.#cluster.waitForSync(this.#topic))[partition]!;
    const request = encodeCommittedFetch(this.#topic, partition, offset);
    const fetched = decodeCommittedFetch(
      await sendRequest(this.#cluster.address(leader), request, REQUEST_MS_MAX),
      offset,
    );
    if (fetched.errorCode !== 0) throw new Error(`error ${fetched.errorCode} for a fetch`);
    return fetched;
  }
}
