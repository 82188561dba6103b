/**
 * The history of a partition's lost records (ADR 51). New records reuse the lost offsets, so a position in the log is
 * meaningful only together with the leader epoch in which it was taken.
 */

import type { LogLoss, PartitionImage, ReplicaOffer } from "./image.ts";
import { followsOldRule } from "./replay/old-rules.ts";
import { tieredEndOffset, withOnlyTieredSegments } from "./sealed-records.ts";

type Losses = Pick<PartitionImage, "losses">;

/** Maximum number of losses that are kept for a partition. */
export const LOSSES_MAX = 100;

/** Returns the first offset that was lost after the leader epoch, or `Infinity` if nothing was. */
export function firstLostOffset({ losses }: Losses, leaderEpoch: number): number {
  return losses?.find((loss) => loss.leaderEpoch > leaderEpoch)?.endOffset ?? Number.POSITIVE_INFINITY;
}

/**
 * Returns an offset from which the partition has no record of the leader epoch, or `Infinity`. It is greater than
 * {@link firstLostOffset} if lost records have come back.
 */
export function epochLimit({ losses = [] }: Losses, leaderEpoch: number): number {
  const limitOf = ({ endOffset, returned }: LogLoss) =>
    returned !== undefined && leaderEpoch <= returned.lastEpoch ? returned.endOffset : endOffset;
  return Math.min(...losses.filter((loss) => loss.leaderEpoch > leaderEpoch).map(limitOf));
}

/** Returns the leader epoch that began with the last loss, or -1. */
export function lastLossEpoch({ losses }: Losses): number {
  return losses?.at(-1)?.leaderEpoch ?? -1;
}

/**
 * Records that the partition's current leader epoch begins with a log that may lack committed records.
 *
 * @param offer The leader's log. `lastEpoch` is needed only if the replica may have missed earlier losses.
 */
export function withLoss(
  elected: PartitionImage,
  offer: Pick<ReplicaOffer, "endOffset"> & Partial<Pick<ReplicaOffer, "lastEpoch">>,
  featureLevel: number,
): PartitionImage {
  const partition = withOnlyTieredSegments(elected);
  const { leaderEpoch, losses = [] } = partition;
  const { lastEpoch = -1 } = offer;
  // A leader whose log ends among the tiered records continues after them.
  const keptOffset = tieredEndOffset(partition);
  const log = { endOffset: Math.max(offer.endOffset, keptOffset) };
  const unclean = { requested: false, offers: [], last: { leaderEpoch, endOffset: log.endOffset } };
  if (followsOldRule({ featureLevel }, "forgetsLosses")) return { ...partition, unclean };
  // A replica that missed a loss brings the lost records back, in place of those that were written since.
  const sharedOffset = lastEpoch < 0 ? log.endOffset : Math.max(firstLostOffset(partition, lastEpoch), keptOffset);
  // The elected log may also hold records that were never committed. They do not count as new, so groups can skip them.
  const endOffset = Math.min(log.endOffset, sharedOffset);
  const earlier = losses.filter((loss) => loss.endOffset < endOffset);
  // New records reuse the lost offsets, and must not count as deleted.
  const start = (partition.tieredStartOffset ?? 0) > endOffset && { tieredStartOffset: endOffset };
  const hasReturned = endOffset < log.endOffset && !followsOldRule({ featureLevel }, "forgetsReturnedRecords");
  const loss = { leaderEpoch, endOffset, ...(hasReturned && { returned: { lastEpoch, endOffset: log.endOffset } }) };
  const lossReview = { acknowledgedEpoch: -1, ...partition.lossReview, isOpen: true };
  const review = !followsOldRule({ featureLevel }, "closesLosses") && { lossReview };
  // Nor may they count as skipped.
  const restoreGaps = partition.restoreGaps?.map((gap) => ({
    ...gap,
    firstOffset: Math.min(gap.firstOffset, endOffset),
    endOffset: Math.min(gap.endOffset, endOffset),
  }));
  return {
    ...partition,
    ...start,
    ...review,
    ...(restoreGaps && { restoreGaps }),
    unclean,
    losses: bounded([...earlier, loss]),
  };
}

/** The losses of a partition that no operator has acknowledged, taken together. */
export interface UnacknowledgedLoss {
  readonly partition: number;
  /** The leader epoch that began with the last of them. */
  readonly leaderEpoch: number;
  /** The lowest offset that any of them may have lost. */
  readonly firstOffset: number;
  /** False if all of them were recorded under the old rule `closesLosses`. */
  readonly isOpen: boolean;
  /** Set if they are only gaps in the tiered records, so that no offset is reused. */
  readonly isGap?: true;
}

/** Returns null if the partition has had no loss since the last one that was acknowledged. */
export function unacknowledgedLoss(image: PartitionImage): UnacknowledgedLoss | null {
  const loss = unacknowledgedLogLoss(image);
  const gap = image.lossReview?.gap;
  if (gap === undefined) return loss;
  if (loss === null) return { partition: image.partition, ...gap, isOpen: true, isGap: true };
  const leaderEpoch = Math.max(loss.leaderEpoch, gap.leaderEpoch);
  return { ...loss, leaderEpoch, firstOffset: Math.min(loss.firstOffset, gap.firstOffset), isOpen: true };
}

function unacknowledgedLogLoss(image: PartitionImage): UnacknowledgedLoss | null {
  const last = image.unclean?.last;
  const { acknowledgedEpoch = -1, isOpen = false } = image.lossReview ?? {};
  if (!last || last.leaderEpoch <= acknowledgedEpoch) return null;
  // Under the old rule `forgetsLosses`, only the last loss was recorded.
  const offset = Math.min(last.endOffset, firstLostOffset(image, acknowledgedEpoch));
  // The records that a restore lacks are those of its gap.
  const firstOffset = image.restoreGaps?.find(({ endOffset }) => endOffset === offset)?.firstOffset ?? offset;
  return { partition: image.partition, leaderEpoch: last.leaderEpoch, firstOffset, isOpen };
}

/** Merges the two closest losses. A position between them is then rewound a little too far, which skips nothing. */
function bounded(losses: readonly LogLoss[]): readonly LogLoss[] {
  if (losses.length <= LOSSES_MAX) return losses;
  const gaps = losses.slice(1).map(({ endOffset }, index) => endOffset - losses[index]!.endOffset);
  const at = gaps.indexOf(Math.min(...gaps));
  const merged = { leaderEpoch: losses[at + 1]!.leaderEpoch, endOffset: losses[at]!.endOffset };
  return [...losses.slice(0, at), merged, ...losses.slice(at + 2)];
}
