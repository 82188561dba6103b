import { type Cluster, keyOf } from "@chronik/client";
import { type LedPartition, lookUpOffsets } from "../offsets.ts";

/**
 * Returns the partitions that may have a record below the given offset that is newer than `oldestMs`. Producers choose
 * the timestamps, so only the leader's time index can tell this without reading the whole partition.
 */
export async function findPartitionsWithNewer(
  cluster: Cluster,
  partitions: readonly LedPartition[],
  offsets: ReadonlyMap<number, number>,
  oldestMs: number,
): Promise<number[]> {
  const unfinished = partitions.filter(({ partition }) => offsets.has(partition));
  const found = await lookUpOffsets(cluster, unfinished, { timestamp: oldestMs + 1 });
  const mayHaveNewer = (each: LedPartition) => {
    const first = found.get(keyOf(each))?.offset;
    return first === undefined || (first >= 0 && first < offsets.get(each.partition)!);
  };
  return unfinished.filter(mayHaveNewer).map(({ partition }) => partition);
}
