import { countOffsets, type OffsetGap } from "@chronik/kafka-protocol/internal";
import { firstLostOffset, type MetadataImage } from "../metadata/index.ts";
import type { SharePartitionKey, ShareStateSummary } from "./ports.ts";

/**
 * Returns the position that a share partition has after its log has lost records. The stored state is rewound only at
 * the next fetch. A summary does not show which completed records were lost, so none counts as completed.
 */
export function withoutLostRecords(
  summary: ShareStateSummary,
  { topicId, partition }: SharePartitionKey,
  image: MetadataImage,
): ShareStateSummary {
  const lostOffset = firstLostOffset(image.topics.get(topicId)?.partitions[partition] ?? {}, summary.leaderEpoch);
  if (lostOffset === Number.POSITIVE_INFINITY) return summary;
  return { ...summary, startOffset: Math.min(summary.startOffset, lostOffset), deliveryCompleteCount: 0 };
}

/** Returns the number of offsets outside the gaps that are neither acknowledged nor archived, or -1 if it is unknown. */
export function shareLag(
  { startOffset, deliveryCompleteCount }: ShareStateSummary,
  endOffset: number | undefined,
  gaps?: readonly OffsetGap[],
): number {
  if (startOffset < 0 || deliveryCompleteCount < 0 || endOffset === undefined) return -1;
  return Math.max(0, countOffsets(gaps, startOffset, endOffset) - deliveryCompleteCount);
}
