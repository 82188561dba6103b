/**
 * After a partition has lost records (ADR 51), a returning replica normally truncates them. That is not enough if it has
 * removed other records because of them. Its leader cannot detect this, so the replica itself starts over.
 */
import type { NodeId } from "@chronik/raft-core";
import type { PartitionLog } from "@chronik/wal";
import { firstLostOffset, type PartitionImage } from "../../metadata/index.ts";

export interface ReturningReplica {
  readonly self: NodeId;
  readonly log: PartitionLog;
  readonly image: PartitionImage;
}

/**
 * Whether the log starts beyond a lost offset. It would join the ISR without the records that reuse those offsets, and
 * delete them on all replicas when it becomes leader.
 */
export function startsBeyondLoss(replica: ReturningReplica): boolean {
  return missedLossOffset(replica) < replica.log.logStartOffset;
}

/** Whether the log must be replaced instead of truncated to the offset. */
export function mustStartOver(replica: ReturningReplica, offset: number, isCompacted: boolean): boolean {
  // Compaction may have removed records that only the lost ones superseded.
  if (isCompacted && missedLossOffset(replica) < replica.log.logEndOffset) return true;
  return offset <= replica.log.logStartOffset && startsBeyondLoss(replica);
}

/** Returns the first offset that the partition has lost since the log's last batch was written, or `Infinity`. */
function missedLossOffset({ self, log, image }: ReturningReplica): number {
  // A member of the ISR or the ELR has followed a leader since the loss, and must keep its log end.
  if (log.state !== "online" || image.isr.includes(self) || image.elr?.includes(self)) return Number.POSITIVE_INFINITY;
  const last = image.unclean?.last;
  // Below the feature level that records all losses, only the last one is known.
  const lastLostOffset = last && last.leaderEpoch > log.lastEpoch ? last.endOffset : Number.POSITIVE_INFINITY;
  return Math.min(firstLostOffset(image, log.lastEpoch), lastLostOffset);
}
