import { errorCodes } from "@chronik/kafka-protocol";
import { firstLostOffset, type PartitionImage } from "../../metadata/index.ts";
import { DELIVERY_STATES, type ShareState } from "../ports.ts";
import type { PartitionContext } from "./context.ts";
import { countComplete } from "./record-ranges.ts";

/**
 * Erases the stored state of records that the log has lost (ADR 51). New records reuse their offsets, and would
 * otherwise count as acknowledged.
 *
 * The state describes the log as the leader of its leader epoch had it. It is read under that epoch, and one write then
 * erases and raises the epoch, so a crash cannot separate the two. A deposed leader can write until the epoch is
 * raised, so the state is then checked once more. `done` may be called synchronously.
 */
export function rewindLostRecords(context: PartitionContext, fail: (error: number) => void, done: () => void): void {
  const { ports, key, partition, leaderEpoch } = context;
  const loss = partition.image.unclean?.last;
  if (!loss) return done();
  const erase = (readEpoch: number, offset: number, next: () => void): void =>
    ports.store.read(key, readEpoch, (stored) => {
      if (context.isClosed) return;
      if (typeof stored === "number") return fail(stored);
      const change = erasedFrom(stored, offset, partition.image);
      if (change === null) return next();
      SIMULATION: globalThis.chronikSometimes?.("a share partition is rewound after an unclean election");
      const fields = { groupId: key.groupId, topic: partition.topic, partition: key.partition, offset };
      ports.logger.warn("share partition rewound, because the log has lost records", fields);
      ports.store.write(key, { ...change, leaderEpoch }, (error) => {
        if (context.isClosed) return;
        if (error === errorCodes.NONE) next();
        else fail(error);
      });
    });
  ports.store.summarize(key, (summary) => {
    if (context.isClosed) return;
    if (typeof summary === "number") return fail(summary);
    if (summary === null || summary.leaderEpoch >= loss.leaderEpoch) return done();
    const offset = validEndOffset(context, summary.leaderEpoch);
    erase(summary.leaderEpoch, offset, () => erase(leaderEpoch, offset, done));
  });
}

/** Returns the offset up to which this log has the same records as the leader of that epoch had. */
function validEndOffset({ partition: { replica, image } }: PartitionContext, leaderEpoch: number): number {
  // An earlier release stores no epoch with a reset, so it is not known which log the start offset refers to.
  const epochEndOffset =
    leaderEpoch < 0
      ? Math.min(replica.logEndOffset, image.unclean!.last!.endOffset)
      : (replica.endOffsetForEpoch(leaderEpoch)?.endOffset ?? replica.logStartOffset);
  // The log alone does not show the start of an epoch that this replica has missed.
  return Math.min(epochEndOffset, firstLostOffset(image, leaderEpoch));
}

/** Returns the change that makes all offsets from `offset` on undelivered; null if they already are. */
function erasedFrom(stored: ShareState, offset: number, { restoreGaps }: PartitionImage): ShareState | null {
  const lastDelivered = stored.batches.findLast(
    ({ deliveryState, deliveryCount }) => deliveryState !== DELIVERY_STATES.available || deliveryCount > 0,
  );
  const lastOffset = lastDelivered?.lastOffset ?? stored.startOffset - 1;
  if (lastOffset < offset) return null;
  const deliveryCompleteCount = countComplete(stored.batches, restoreGaps, offset);
  const batches = [{ firstOffset: offset, lastOffset, deliveryState: DELIVERY_STATES.available, deliveryCount: 0 }];
  return { ...stored, startOffset: Math.min(stored.startOffset, offset), deliveryCompleteCount, batches };
}
