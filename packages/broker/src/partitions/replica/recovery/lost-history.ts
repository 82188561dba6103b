import type { NodeId } from "@chronik/raft-core";
import type { PartitionLog } from "@chronik/wal";
import type { PartitionImage } from "../../../metadata/index.ts";

export interface ReturningReplica {
  readonly self: NodeId;
  readonly log: Pick<PartitionLog, "state" | "logStartOffset" | "logEndOffset" | "lastEpoch" | "endOffsetForEpoch">;
  readonly image: PartitionImage;
  readonly isCompacted: boolean;
}

/** Whether the replica may hold committed records that the partition has lost since it last followed a leader. */
export function hasMissedLoss({ self, log, image }: Omit<ReturningReplica, "isCompacted">): boolean {
  // A member of the ISR or the ELR has followed a leader since the loss.
  return lossEpochOf(image) > log.lastEpoch && !image.isr.includes(self) && !image.elr?.includes(self);
}

/**
 * Whether the log of a partition that has moved to other nodes, or a retained copy, may hold records that the partition
 * has lost. An unclean election of the target of a move completes that move.
 *
 * @param before The partition when it was last assigned to this node, if that is known.
 */
export function holdsLostRecords(
  { self, log, image }: { readonly self: NodeId; readonly log: PartitionLog; readonly image: PartitionImage },
  before: PartitionImage | undefined,
): boolean {
  const lossEpoch = lossEpochOf(image);
  if (lossEpoch < 0) return false;
  const { copies = [], isPending = false } = log.retained ?? {};
  if (isPending || copies.some(({ lastEpoch }) => lastEpoch < lossEpoch)) return true;
  const hasFollowed = before !== undefined && before.leaderEpoch >= lossEpoch && before.isr.includes(self);
  return !hasFollowed && lossEpoch > log.lastEpoch && log.logEndOffset > log.logStartOffset;
}

function lossEpochOf({ unclean }: PartitionImage): number {
  return unclean?.last?.leaderEpoch ?? -1;
}

/**
 * Whether a follower must fetch its log again, instead of keeping what is below `endOffset` (ADR 51).
 *
 * After the partition has lost records, a returning replica truncates them. That is not enough if it has removed other
 * records because of them, which its leader cannot detect. The recorded offset of the loss does not tell either: the
 * elected log may differ earlier, by records that were never committed.
 */
export function mustStartOver({ self, log, image, isCompacted }: ReturningReplica, endOffset: number): boolean {
  // A replica that was still copying the log during the loss, or whose topic is no longer compacted, does not start
  // over, and can lack older records that only lost ones superseded. Moving each replica that was out of sync during
  // the election, except the elected one, to another node rules that out.
  if (log.state !== "online" || !hasMissedLoss({ self, log, image })) return false;
  // Without a batch to compare, it could join the ISR without the records below its start, and delete them as leader.
  if (endOffset <= log.logStartOffset) return log.logStartOffset > 0;
  // Compaction may have removed records that only the lost ones superseded.
  return isCompacted;
}
