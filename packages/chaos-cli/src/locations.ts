const RANGES_SHOWN_MAX = 10;
const RANGES_REPORTED_MAX = 1000;

/** The first and the last number of a consecutive run. */
export type Range = readonly [first: number, last: number];

/** Where a record is, or where it was acknowledged. */
export interface RecordPosition {
  readonly topic?: string | undefined;
  readonly partition: number;
  /** Undefined or negative if it is unknown. */
  readonly offset?: number | undefined;
}

/** The records of one partition that have the same problem. */
export interface ProblemLocation {
  /** The name of the problem, such as `missing` or `duplicated`. */
  readonly problem: string;
  /** Null if the records did not name their topic. */
  readonly topic: string | null;
  readonly partition: number;
  /** Number of distinct offsets, including any that `offsets` omits. */
  readonly count: number;
  /** The first 1,000 ranges, each as `[first, last]`, in ascending order. */
  readonly offsets: readonly Range[];
  /** Number of further records, whose offset no acknowledgment named. */
  readonly unknownOffsets: number;
}

interface Entry extends Pick<ProblemLocation, "problem" | "topic" | "partition"> {
  readonly offsets: Set<number>;
  unknownOffsets: number;
}

/** Collects the positions of records by problem and partition. */
export class Locations {
  readonly #entries = new Map<string, Entry>();

  add(problem: string, { topic, partition, offset = -1 }: RecordPosition): void {
    const key = JSON.stringify([problem, topic, partition]);
    const entry = this.#entries.getOrInsertComputed(key, () => ({
      problem,
      topic: topic ?? null,
      partition,
      offsets: new Set<number>(),
      unknownOffsets: 0,
    }));
    if (offset >= 0) entry.offsets.add(offset);
    else entry.unknownOffsets++;
  }

  /** Returns the locations, ordered by partition. */
  list(): ProblemLocation[] {
    return [...this.#entries.values()]
      .map(({ offsets, ...entry }) => {
        return { ...entry, count: offsets.size, offsets: rangesOf(offsets).slice(0, RANGES_REPORTED_MAX) };
      })
      .sort((a, b) => a.partition - b.partition);
  }
}

/** Returns the `locations` member of a verdict, which is absent if there are none. */
export function locationsMember(...sources: Locations[]): { readonly locations?: readonly ProblemLocation[] } {
  const locations = sources.flatMap((source) => source.list());
  return locations.length === 0 ? {} : { locations };
}

/** Formats the locations of one problem, such as `orders partition 0 offsets 3, 7-9`. */
export function formatLocations(locations: readonly ProblemLocation[], problem: string): string {
  return locations
    .filter((each) => each.problem === problem)
    .map(({ topic, partition, count, offsets, unknownOffsets }) => {
      const parts = [topic, `partition ${partition}`];
      if (count > 0) parts.push(count === 1 ? "offset" : "offsets", formatRanges(offsets, count));
      if (unknownOffsets > 0) parts.push(`(${unknownOffsets} without a known offset)`);
      return parts.filter((part) => part !== null).join(" ");
    })
    .join(" and ");
}

/** Returns one phrase for each problem, such as `missing at orders partition 0 offset 3`. */
export function describeLocations(locations: readonly ProblemLocation[] = []): string[] {
  const problems = new Set(locations.map(({ problem }) => problem));
  return [...problems].map((problem) => `${problem} at ${formatLocations(locations, problem)}`);
}

/** Formats ids as ranges, such as `3, 7-9`. */
export function formatIds(ids: readonly number[]): string {
  return formatRanges(rangesOf(ids), ids.length);
}

function formatRanges(ranges: readonly Range[], count: number): string {
  const parts = ranges.slice(0, RANGES_SHOWN_MAX).map(([from, to]) => (from === to ? `${from}` : `${from}-${to}`));
  return ranges.length > RANGES_SHOWN_MAX ? `${parts.join(", ")}, … (${count} in all)` : parts.join(", ");
}

function rangesOf(numbers: Iterable<number>): Range[] {
  const ranges: [number, number][] = [];
  for (const number of Float64Array.from(numbers).sort()) {
    const last = ranges.at(-1);
    if (last !== undefined && number <= last[1] + 1) last[1] = number;
    else ranges.push([number, number]);
  }
  return ranges;
}
