import type { ReplicaState } from "../replica/replica-state.ts";

/**
 * For a consumer's truncation check: returns the log's largest epoch that is not greater than `epoch`, and its end
 * offset. If all such epochs were deleted, returns the log start offset, so that the consumer does not detect a
 * truncation and reset. Returns undefined if the log never had such an epoch.
 */
export function epochEnd(replica: ReplicaState, epoch: number): { epoch: number; endOffset: number } | undefined {
  const { logStartOffset } = replica;
  return replica.endOffsetForEpoch(epoch) ?? (logStartOffset > 0 ? { epoch, endOffset: logStartOffset } : undefined);
}
