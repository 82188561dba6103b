import { keyOf } from "@chronik/client";
import { type LedPartition, lookUpOffsets } from "../offsets.ts";
import { Scan, type ScanOptions } from "./scan.ts";

export interface NewerLeft {
  /** The partitions that have such a record. */
  readonly found: readonly number[];
  /** The partitions that could not be checked in time. */
  readonly unchecked: readonly number[];
}

interface Options extends Pick<ScanOptions, "cluster" | "topic" | "untilMs"> {
  /** By partition: the offset below which later pages read. */
  readonly offsets: ReadonlyMap<number, number>;
  readonly oldestMs: number;
  readonly withAborted: boolean;
}

/**
 * Finds the partitions whose later pages have a record that is newer than `oldestMs`. Producers choose the timestamps,
 * so only the leader's time index can rule that out without reading the whole partition. The index also matches
 * transaction markers, which carry the time of the commit, so a match is confirmed by reading from there.
 */
export async function findNewerLeft(
  partitions: readonly LedPartition[],
  { offsets, oldestMs, withAborted, ...options }: Options,
): Promise<NewerLeft> {
  const unfinished = partitions.filter(({ partition }) => offsets.has(partition));
  const firsts = await lookUpOffsets(options.cluster, unfinished, { timestamp: oldestMs + 1 });
  const ranges = unfinished.flatMap((each) => {
    const offset = firsts.get(keyOf(each))?.offset ?? -1;
    return offset < 0 ? [] : [{ partition: each.partition, offset, end: offsets.get(each.partition)! }];
  });
  const found = new Set<number>();
  await new Scan(ranges, {
    ...options,
    history: new Map(),
    decode: async (record) => record,
    skips: (_, { timestamp, transaction }) => timestamp <= oldestMs || (transaction === "aborted" && !withAborted),
    visit({ partition }) {
      found.add(partition);
      return false;
    },
  }).run();
  const unchecked = [
    ...unfinished.filter((each) => !firsts.has(keyOf(each))),
    ...ranges.filter(({ partition, offset, end }) => offset < end && !found.has(partition)),
  ];
  return { found: [...found].sort((a, b) => a - b), unchecked: unchecked.map(({ partition }) => partition) };
}
