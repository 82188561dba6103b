import {
  type Cluster,
  keyOf,
  type OffsetQuery,
  type OffsetResult,
  requestOffsets,
  type TopicPartition,
} from "@chronik/client";
import { errorCodes } from "@chronik/kafka-protocol";

/** For {@link lookUpOffsets}: selects the record with the largest timestamp. */
export const NEWEST_TIME = -3;

/** A broker looks up all partitions of a request synchronously, so keep requests small. */
const PARTITIONS_AT_ONCE = 100;

/** A partition and its leader, according to the metadata. */
export interface LedPartition extends TopicPartition {
  /** Negative if there is no leader. */
  readonly leaderId: number;
}

export type FoundOffset = Pick<OffsetResult, "offset" | "timestamp">;

/**
 * Returns offsets keyed by `keyOf`. Omits partitions that have no leader or whose leader fails, so that a page never
 * waits for them.
 */
export async function lookUpOffsets(
  cluster: Cluster,
  partitions: readonly LedPartition[],
  { timestamp }: Pick<OffsetQuery, "timestamp">,
): Promise<ReadonlyMap<string, FoundOffset>> {
  const led = Map.groupBy(
    partitions.filter(({ leaderId }) => leaderId >= 0),
    ({ leaderId }) => leaderId,
  );
  const query = { timestamp, isolation: "read_uncommitted" } as const;
  const results = await Promise.allSettled(
    Array.from(led, ([leader, own]) => listInBatches(cluster, leader, own, query)),
  );
  const found = results.flatMap((result) => (result.status === "fulfilled" ? result.value : []));
  return new Map(found.filter(({ errorCode }) => errorCode === errorCodes.NONE).map((each) => [keyOf(each), each]));
}

/** Requests the offsets in sequential batches. */
async function listInBatches(
  cluster: Cluster,
  leader: number,
  partitions: readonly TopicPartition[],
  query: OffsetQuery,
): Promise<OffsetResult[]> {
  const found: OffsetResult[] = [];
  for (let at = 0; at < partitions.length; at += PARTITIONS_AT_ONCE) {
    found.push(...(await requestOffsets(cluster, leader, partitions.slice(at, at + PARTITIONS_AT_ONCE), query)));
  }
  return found;
}
