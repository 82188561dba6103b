/** Finds and reports the offsets that a leader cannot read, so that the records around them can be shown. */
import type { Cluster } from "@chronik/client";
import { errorCodes } from "@chronik/kafka-protocol";
import type { Unreadable } from "../../../api.ts";
import { fetchFrom, type OffsetRange } from "./fetching.ts";

/** Offsets that were skipped. */
export interface Gap {
  readonly partition: number;
  readonly from: number;
  /** Exclusive. */
  readonly to: number;
}

const SINGLE_STEPS = 32;

export function isUnreadable(errorCode: number | undefined): boolean {
  return errorCode === errorCodes.KAFKA_STORAGE_ERROR || errorCode === errorCodes.CORRUPT_MESSAGE;
}

/**
 * Returns the gap that starts at the unreadable offset of a range. The error does not include the size of a corrupt
 * batch, so this probes the first offsets one by one. It then takes growing steps and bisects, which can include intact
 * batches between two corrupt ones.
 */
export async function findGap(cluster: Cluster, leader: number, topic: string, range: OffsetRange): Promise<Gap> {
  const { partition, offset: from } = range;
  const options = { topic, isolation: "read_uncommitted", waitMs: 0, partitionBytes: 1 } as const;
  let lastUnreadable = from;
  let to = range.end;
  while (to - lastUnreadable > 1) {
    const step = Math.max(1, lastUnreadable - from - SINGLE_STEPS);
    const offset = lastUnreadable + Math.min(step, Math.floor((to - lastUnreadable) / 2));
    const { partitions } = await fetchFrom(cluster, leader, [{ partition, offset }], options);
    if (isUnreadable(partitions[0]?.errorCode)) lastUnreadable = offset;
    else to = offset;
  }
  return { partition, from, to };
}

/** Lists the unavailable partitions and the gaps, of which those that touch are joined. */
export function listUnreadable(unavailable: readonly number[], gaps: readonly Gap[]): Unreadable[] {
  const joined: Gap[] = [];
  for (const gap of gaps.toSorted((a, b) => a.partition - b.partition || a.from - b.from)) {
    const last = joined.at(-1);
    if (last?.partition !== gap.partition || last.to < gap.from) joined.push(gap);
    else joined[joined.length - 1] = { ...last, to: Math.max(last.to, gap.to) };
  }
  return [
    ...[...new Set(unavailable)].map((partition) => ({ partition, offsets: null })),
    ...joined.map(({ partition, from, to }) => ({ partition, offsets: { first: String(from), last: String(to - 1) } })),
  ];
}
