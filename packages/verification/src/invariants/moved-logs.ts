import type { ObservedPartition, ObservedReplica } from "./observed.ts";
import type { Partition } from "./tracked-state.ts";
import { demand } from "./violation.ts";

/** Returns the guaranteed replica count: the smaller of the counts before and after a reassignment. */
export function replicaCountOf({ replicas, reassignment }: ObservedPartition): number {
  return replicas.length - Math.max(reassignment?.adding.length ?? 0, reassignment?.removing.length ?? 0);
}

/** Returns whether the member was removed in a later epoch, which this stale leader does not know yet. */
export function hasLeft(
  removedIn: ReadonlyMap<number, number>,
  member: number,
  leadingEpoch: number | undefined,
): boolean {
  return (leadingEpoch ?? 0) < (removedIn.get(member) ?? 0);
}

/** Requires enough other replicas to have the committed records when a reassigned replica's log is removed. */
export function demandCopies(node: number, { topic, key, config }: ObservedReplica, partition: Partition): void {
  const { durableEndOffsets, highWatermark, replicaCountMin, copiesWereLost } = partition;
  const holders = [...durableEndOffsets].filter(([, endOffset]) => endOffset >= highWatermark);
  const promised = Math.min(config.minInsyncReplicas, replicaCountMin);
  demand(
    copiesWereLost || highWatermark === 0 || holders.length >= promised,
    "a log is removed before enough replicas have its records",
    () =>
      `${topic}-${key.partition} on node ${node}: ${highWatermark} are committed, and nodes ` +
      `${[...durableEndOffsets].map((each) => each.join(" up to ")).join(", ")} are durable`,
  );
}
