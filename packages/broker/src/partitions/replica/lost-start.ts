import type { NodeId } from "@chronik/raft-core";
import type { PartitionLog } from "@chronik/wal";
import { firstLostOffset, type PartitionImage } from "../../metadata/index.ts";

/**
 * Whether a log starts beyond offsets that the partition has lost and may have used again (ADR 51).
 *
 * A leader cannot detect that once the log is empty, because there is no batch to compare. The replica would join the
 * ISR without the records below its start, and delete them on all replicas when it becomes leader. It must start over.
 */
export function startsBeyondLoss(log: PartitionLog, image: PartitionImage, self: NodeId): boolean {
  const { logStartOffset, lastEpoch } = log;
  if (log.state !== "online") return false;
  // Such a replica has followed a leader since the loss, and must keep its log end.
  if (image.isr.includes(self) || image.elr?.includes(self)) return false;
  const last = image.unclean?.last;
  // Below the feature level that records all losses, only the last one is known.
  const lastLostOffset = last && last.leaderEpoch > lastEpoch ? last.endOffset : Number.POSITIVE_INFINITY;
  return Math.min(firstLostOffset(image, lastEpoch), lastLostOffset) < logStartOffset;
}
