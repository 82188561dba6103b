import type { PartitionImage } from "../metadata/index.ts";
import { firstLostOffset } from "../metadata/index.ts";
import type { CommittedOffset } from "./group-metadata.ts";

/**
 * Returns the position that a commit stands for in today's log. If the partition has since lost records before that
 * offset, this is the first lost offset, because new records follow there.
 *
 * The stored commit is never rewritten, so the result does not depend on which coordinator was up at the time.
 */
export function rewound(committed: CommittedOffset, partition: Pick<PartitionImage, "losses">): CommittedOffset {
  const offset = firstLostOffset(partition, committed.lossEpoch ?? -1);
  if (committed.offset <= offset) return committed;
  SIMULATION: globalThis.chronikSometimes?.("a committed offset is rewound to where its log lost records");
  // The client's leader epoch is that of a lost record.
  return { ...committed, offset, leaderEpoch: -1 };
}

/**
 * Moves a commit in the gap of a restore to the end of that gap, which skips no record. Otherwise tools that subtract
 * offsets would report the gap as the lag of a group that has read everything.
 */
export function pastGaps(
  committed: CommittedOffset,
  { restoreGaps = [] }: Pick<PartitionImage, "restoreGaps">,
): CommittedOffset {
  let { offset } = committed;
  for (const gap of restoreGaps) if (gap.firstOffset <= offset && offset < gap.endOffset) offset = gap.endOffset;
  // The client's leader epoch may have ended before the gap.
  return offset === committed.offset ? committed : { ...committed, offset, leaderEpoch: -1 };
}
