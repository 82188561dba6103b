import type { RecordView } from "../../../api.ts";

/** The records of each partition, by offset. */
export type ByPartition = ReadonlyMap<number, readonly RecordView[]>;

/**
 * Merges partitions by timestamp and returns the oldest or newest `count` records. The order within a partition is
 * preserved regardless of producer timestamps, so only a prefix or suffix of it is taken.
 */
export function pick(lists: ByPartition, count: number, which: "oldest" | "newest"): RecordView[] {
  const isNewest = which === "newest";
  const rest = [...lists.values()].filter((list) => list.length > 0).map((list) => ({ list, taken: 0 }));
  const headOf = ({ list, taken }: (typeof rest)[number]) => list[isNewest ? list.length - 1 - taken : taken]!;
  const picked: RecordView[] = [];
  while (picked.length < count && rest.length > 0) {
    let best = 0;
    for (let at = 1; at < rest.length; at++) {
      const later = (headOf(rest[at]!).timestampMs ?? 0) - (headOf(rest[best]!).timestampMs ?? 0);
      // Alternate on ties, because one batch with a single timestamp could fill the page.
      const isNext = later === 0 ? rest[at]!.taken < rest[best]!.taken : isNewest === later > 0;
      if (isNext) best = at;
    }
    const chosen = rest[best]!;
    picked.push(headOf(chosen));
    chosen.taken++;
    if (chosen.taken === chosen.list.length) rest.splice(best, 1);
  }
  return isNewest ? picked.reverse() : picked;
}

/**
 * Like {@link pick} for the newest records, but ends before the first one that an unread record could precede.
 *
 * @param readBackToMs For each partition that has unread records below its list, the time that reading has reached.
 */
export function pickComplete(
  lists: ByPartition,
  count: number,
  readBackToMs: ReadonlyMap<number, number>,
): RecordView[] {
  const left = new Map([...lists].map(([partition, list]) => [partition, list.length]));
  const limitOf = (partition: number) => (left.get(partition) ? undefined : readBackToMs.get(partition)) ?? -Infinity;
  let limitMs = Math.max(...[...readBackToMs.keys()].map(limitOf));
  const complete: RecordView[] = [];
  for (const record of pick(lists, count, "newest").reverse()) {
    if ((record.timestampMs ?? 0) < limitMs) break;
    complete.push(record);
    left.set(record.partition, left.get(record.partition)! - 1);
    limitMs = Math.max(limitMs, limitOf(record.partition));
  }
  return complete.reverse();
}

export function byPartition(records: readonly RecordView[]): Map<number, RecordView[]> {
  return Map.groupBy(records, ({ partition }) => partition);
}
