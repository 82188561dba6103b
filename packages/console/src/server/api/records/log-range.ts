import { ClientError, type Cluster, EARLIEST, keyOf, LATEST } from "@chronik/client";
import { type DescribedTopic, partitionOf } from "../described-topic.ts";
import { type LedPartition, lookUpOffsets, NEWEST_TIME } from "../offsets.ts";

/** The readable offset range of a partition. */
export interface LogRange extends LedPartition {
  readonly start: number;
  /** The high watermark. */
  readonly end: number;
}

/** Maximum number of partitions read together. */
export const PARTITIONS_MAX = 100;

/**
 * Returns the ranges of the partitions to read, and separately the partitions whose leader is missing or failed.
 *
 * @param wanted Null for all partitions. If there are too many, those with the newest records are chosen.
 * @throws ClientError if none of them has a leader.
 */
export async function logRanges(
  cluster: Cluster,
  topic: DescribedTopic,
  wanted: readonly number[] | null,
): Promise<{ readonly ranges: readonly LogRange[]; readonly unavailable: readonly number[] }> {
  const chosen = wanted === null ? topic.partitions : wanted.map((number) => partitionOf(topic, number));
  const candidates = chosen.map(({ partitionIndex, leaderId }) => {
    return { topic: topic.name!, partition: partitionIndex, leaderId };
  });
  const together = candidates.length <= PARTITIONS_MAX ? candidates : await newestOf(cluster, candidates);
  const [starts, ends] = await Promise.all([
    lookUpOffsets(cluster, together, { timestamp: EARLIEST }),
    lookUpOffsets(cluster, together, { timestamp: LATEST }),
  ]);
  const ranges = together.flatMap((candidate) => {
    const start = starts.get(keyOf(candidate));
    const end = ends.get(keyOf(candidate));
    return start === undefined || end === undefined ? [] : [{ ...candidate, start: start.offset, end: end.offset }];
  });
  const isRead = ({ partition }: LedPartition) => ranges.some((range) => range.partition === partition);
  const unavailable = candidates.filter((each) => each.leaderId < 0 || (together.includes(each) && !isRead(each)));
  if (ranges.length > 0) return { ranges, unavailable: unavailable.map(({ partition }) => partition) };
  const which = wanted?.length === 1 ? `partition ${wanted[0]}` : "no partition";
  const has = wanted?.length === 1 ? "has no leader" : "has a leader";
  throw new ClientError("NOT_NOW", `${which} of ${topic.name} ${has}; a node may be down`);
}

async function newestOf(cluster: Cluster, candidates: readonly LedPartition[]): Promise<readonly LedPartition[]> {
  const newest = await lookUpOffsets(cluster, candidates, { timestamp: NEWEST_TIME });
  const timeOf = (candidate: LedPartition) => newest.get(keyOf(candidate))?.timestamp ?? -1;
  return candidates
    .toSorted((a, b) => timeOf(b) - timeOf(a))
    .slice(0, PARTITIONS_MAX)
    .sort((a, b) => a.partition - b.partition);
}
