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
  const found =
    replica.endOffsetForEpoch(epoch) ?? (logStartOffset > 0 ? { epoch, endOffset: logStartOffset } : undefined);
  if (found === undefined || found.endOffset > logStartOffset || startOffset === logStartOffset) return found;
  // The log does not know the epochs of tiered records. But what a consumer has read can change only by a loss.
  return {
    epoch: found.epoch,
    endOffset: Math.min(found.endOffset, Math.max(startOffset, epochLimit(image, epoch))),
  };
}
