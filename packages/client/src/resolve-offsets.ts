import type { Cluster } from "./cluster.ts";
import type { OffsetSpec } from "./offset-spec.ts";
import { EARLIEST, findOffsets, keyOf, LATEST, type TopicPartition } from "./partitions.ts";

/** Resolves an offset specification for each partition, keyed by `keyOf` and clamped to the log's range. */
export async function resolveOffsets(
  cluster: Cluster,
  partitions: readonly TopicPartition[],
  spec: OffsetSpec,
): Promise<Map<string, number>> {
  if (spec.kind === "start") return findOffsets(cluster, partitions, EARLIEST);
  const ends = await findOffsets(cluster, partitions, LATEST);
  if (spec.kind === "end") return ends;
  if (spec.kind === "time") {
    const found = await findOffsets(cluster, partitions, spec.timestamp);
    return new Map([...found].map(([key, offset]) => [key, offset < 0 ? ends.get(key)! : offset]));
  }
  const starts = await findOffsets(cluster, partitions, EARLIEST);
  return new Map(
    partitions.map(keyOf).map((key) => [key, Math.min(Math.max(spec.offset, starts.get(key)!), ends.get(key)!)]),
  );
}
