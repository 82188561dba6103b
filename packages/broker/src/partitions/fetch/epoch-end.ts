import { epochLimit } from "../../metadata/index.ts";
import type { Partition } from "../replica/partition.ts";

/**
 * For a consumer's truncation check: returns the log's largest epoch that is not greater than `epoch`, and its end
 * offset. If all such epochs were deleted, returns the log start offset, so that the consumer does not detect a
 * truncation and reset. Returns undefined if the log never had such an epoch.
 */
export function epochEnd(partition: Partition, epoch: number): { epoch: number; endOffset: number } | undefined {
  const { replica, image, startOffset } = partition;
  const { logStartOffset } = replica;
  const stored = replica.endOffsetForEpoch(epoch);
  const gap = image.restoreGaps?.at(-1);
  // The consumer has read the log that a restore has replaced. It finds every new record from its position on.
  if (gap !== undefined && epoch < gap.leaderEpoch && stored?.epoch !== epoch) {
    return { epoch, endOffset: Math.min(gap.endOffset, epochLimit(image, epoch)) };
  }
  const found = stored ?? (logStartOffset > 0 ? { epoch, endOffset: logStartOffset } : undefined);
  if (found === undefined || found.endOffset > logStartOffset || startOffset === logStartOffset) return found;
  // The log does not know the epochs of tiered records. But what a consumer has read can change only by a loss.
  return {
    epoch: found.epoch,
    endOffset: Math.min(found.endOffset, Math.max(startOffset, epochLimit(image, epoch))),
  };
}
