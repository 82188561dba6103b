import { hasLeft } from "./moved-logs.ts";
import type { ObservedReplica } from "./observed.ts";
import type { Partition, Watched } from "./tracked-state.ts";
import { demand } from "./violation.ts";

/** The context for checking a replica after a step. */
export interface CheckContext {
  readonly partition: Partition;
  /** The replica's state before the step. */
  readonly watched: Watched;
  /** Returns whether the known state of the member refers to a disk that it no longer has. */
  readonly isOutdated: (member: number) => boolean;
}

/** Requires a replica that joined the ISR within the same epoch to have all committed records. */
export function demandJoined(
  { topic, key, isr, highWatermark, leadingEpoch }: ObservedReplica,
  { partition, watched, isOutdated }: CheckContext,
): void {
  if (isr === watched.isr) return;
  const { durableEndOffsets, removedIn } = partition;
  const lacking = isr
    .filter((member) => !watched.isr?.includes(member) && !hasLeft(removedIn, member, leadingEpoch))
    .filter((member) => !isOutdated(member))
    .find((member) => (durableEndOffsets.get(member) ?? 0) < watched.highWatermark);
  demand(
    lacking === undefined,
    "a replica joins the ISR without all committed records",
    () => `${topic}-${key.partition}: ${lackOf(lacking!, partition)}, and ${highWatermark} are committed`,
  );
}

/**
 * Requires eligible leader replicas to have all committed records, unless they are marked as unproven. Only the newest
 * metadata is checked, because an older image may predate later commits.
 */
export function demandEligible({ topic, key, image }: ObservedReplica, { partition, isOutdated }: CheckContext): void {
  if (image.partitionEpoch <= partition.partitionEpoch) return;
  partition.partitionEpoch = image.partitionEpoch;
  partition.failed = image.failed ?? [];
  const { durableEndOffsets, highWatermark } = partition;
  const lacking = image.elr
    ?.filter((member) => !isOutdated(member) && !image.unproven?.includes(member))
    .find((member) => (durableEndOffsets.get(member) ?? 0) < highWatermark);
  demand(
    lacking === undefined,
    "an eligible leader replica lacks committed records",
    () => `${topic}-${key.partition}: ${lackOf(lacking!, partition)}, and ${highWatermark} are committed`,
  );
}

/**
 * Requires a leader to advance the high watermark only over records that the whole ISR has on disk, and only while the
 * ISR is large enough.
 */
export function demandRaised(replica: ObservedReplica, { partition, watched, isOutdated }: CheckContext): void {
  const { highWatermark, isr, config, image, leadingEpoch } = replica;
  const { isr: isrBefore, node } = watched;
  const { durableEndOffsets, lostEndOffsets, deletedEndOffsets, removedIn } = partition;
  const at = () => `${replica.topic}-${replica.key.partition} on node ${node}, high watermark ${highWatermark}`;
  const least = Math.min(config.minInsyncReplicas, image.replicas.length - (image.reassignment?.adding.length ?? 0));
  // The ISR may have shrunk later in the same step. A new leader treats deleted records as committed, which does not
  // count as advancing.
  const sufficed =
    Math.max(isr.length, isrBefore?.length ?? 0) >= least || highWatermark <= replica.replica.log.logStartOffset;
  demand(sufficed, "the high watermark advances below min.insync.replicas", () => `${at()}: ISR ${isr}`);
  // An acknowledgment from a member whose log has since failed may still be in flight. It counts until the leader
  // learns of the failure. The same holds for a member that has learned of the topic's deletion before the leader.
  const failed = image.partitionEpoch < partition.partitionEpoch ? partition.failed : [];
  const acknowledgedBy = (member: number) =>
    Math.max(
      durableEndOffsets.get(member) ?? deletedEndOffsets.get(member) ?? 0,
      failed.includes(member) ? (lostEndOffsets.get(member) ?? 0) : 0,
    );
  const behind = isr
    .filter((member) => !isOutdated(member) && !hasLeft(removedIn, member, leadingEpoch))
    .find((member) => acknowledgedBy(member) < highWatermark);
  demand(
    behind === undefined,
    "the high watermark is beyond what the ISR has on disk",
    () => `${at()}: ${lackOf(behind!, partition)}`,
  );
}

function lackOf(member: number, { durableEndOffsets }: Partition): string {
  return `node ${member} is durable up to ${durableEndOffsets.get(member) ?? 0}`;
}
