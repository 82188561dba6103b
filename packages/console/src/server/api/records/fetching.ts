import { type Cluster, ISOLATION, type IsolationLevel } from "@chronik/client";
import { errorCodes, type FetchResponse, fetch } from "@chronik/kafka-protocol";

/** An offset range of a partition, read forward. */
export interface OffsetRange {
  readonly partition: number;
  /** The next offset to read. */
  offset: number;
  /** Exclusive. */
  readonly end: number;
}

/** Where a fetch starts. */
export interface FetchPosition {
  readonly partition: number;
  offset: number;
  /** The leader epoch of the last batch that was read, which lets the broker detect a truncation. */
  epoch?: number | undefined;
}

export type FetchedPartition = FetchResponse["responses"][number]["partitions"][number];

export interface FetchOptions {
  readonly topic: string;
  readonly isolation: IsolationLevel;
  /** How long the broker may wait for records. */
  readonly waitMs: number;
  /** Default: {@link PARTITION_BYTES}. The first batch is returned regardless of its size. */
  readonly partitionBytes?: number;
}

const PARTITION_BYTES = 1024 * 1024;
const RESPONSE_BYTES = 8 * 1024 * 1024;

/** Fetches from a leader without a consumer group. */
export async function fetchFrom(
  cluster: Cluster,
  leader: number,
  ranges: readonly FetchPosition[],
  { topic, isolation, waitMs, partitionBytes = PARTITION_BYTES }: FetchOptions,
): Promise<{ readonly partitions: readonly FetchedPartition[]; readonly isThrottled: boolean }> {
  const partitions = ranges.map(({ partition, offset, epoch = -1 }) => {
    return { partition, fetchOffset: offset, lastFetchedEpoch: epoch, partitionMaxBytes: partitionBytes };
  });
  const limits = { maxWaitMs: waitMs, minBytes: 1, maxBytes: RESPONSE_BYTES };
  const body = { ...limits, isolationLevel: ISOLATION[isolation], topics: [{ topic, partitions }] };
  // Version 13 and later identify topics by id.
  const response = await cluster.request(leader, fetch, body, { versionMax: 12 });
  if (response.errorCode !== errorCodes.NONE) throw cluster.responseError(fetch, `topic ${topic}`, response.errorCode);
  return { partitions: response.responses[0]?.partitions ?? [], isThrottled: response.throttleTimeMs > 0 };
}
