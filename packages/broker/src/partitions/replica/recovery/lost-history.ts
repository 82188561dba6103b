import type { NodeId } from "@chronik/raft-core";
import type { PartitionLog } from "@chronik/wal";
import type { PartitionImage } from "../../../metadata/index.ts";

export interface ReturningReplica {
  readonly self: NodeId;
  readonly log: Pick<PartitionLog, "state" | "logStartOffset" | "lastEpoch">;
  readonly image: PartitionImage;
  readonly isCompacted: boolean;
}

/**
 * Whether a follower must fetch its log again, instead of keeping what is below `endOffset` (ADR 51).
 *
 * After the partition has lost records, a returning replica truncates them. That is not enough if it has removed other
 * records because of them, which its leader cannot detect. The recorded offset of the loss does not tell either: the
 * elected log may differ earlier, by records that were never committed.
 */
export function mustStartOver({ self, log, image, isCompacted }: ReturningReplica, endOffset: number): boolean {
  const lossEpoch = image.unclean?.last?.leaderEpoch ?? -1;
  if (log.state !== "online" || lossEpoch <= log.lastEpoch) return false;
  // A member of the ISR or the ELR has followed a leader since the loss, and must keep its log end.
  if (image.isr.includes(self) || image.elr?.includes(self)) return false;
  // Without a batch to compare, it could join the ISR without the records below its start, and delete them as leader.
  if (endOffset <= log.logStartOffset) return log.logStartOffset > 0;
  // Compaction may have removed records that only the lost ones superseded.
  return isCompacted;
}
