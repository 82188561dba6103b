import type { Unreadable } from "../../api.ts";

/** Returns the partitions that could not be read at all, in order. */
export function unavailablePartitions(unreadable: readonly Unreadable[]): number[] {
  const partitions = unreadable.filter(({ offsets }) => offsets === null).map(({ partition }) => partition);
  return [...new Set(partitions)].sort((a, b) => a - b);
}

/** Describes what a record list omits. Several pages can report the same offsets. */
export function unreadableText(unreadable: readonly Unreadable[]): string {
  const partitions = unavailablePartitions(unreadable);
  const names = `${partitions.length === 1 ? "Partition" : "Partitions"} ${partitions.join(", ")}`;
  const gaps = unreadable.flatMap(({ partition, offsets }) => {
    if (offsets === null) return [];
    const { first, last } = offsets;
    // The offsets between the first and the last are not all tried.
    const which = first === last ? `Offset ${first} is` : `Offsets ${first} to ${last} are`;
    return `${which} not shown for partition ${partition}: it has corrupt data there, or the disk failed.`;
  });
  const unavailable = partitions.length === 0 ? [] : [`${names} could not be read; a node may be down.`];
  return ["This list is incomplete.", ...unavailable, ...new Set(gaps), "See the Cluster view for details."].join(" ");
}
