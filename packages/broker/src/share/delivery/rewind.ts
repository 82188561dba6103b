import { errorCodes } from "@chronik/kafka-protocol";
import { DELIVERY_STATES, type ShareState } from "../ports.ts";
import type { PartitionContext } from "./context.ts";
import { isComplete, sizeOf } from "./record-ranges.ts";

/**
 * Erases the stored state of records that an unclean election has lost. New records reuse their offsets, and would
 * otherwise count as acknowledged.
 *
 * The state describes the log as the leader of its leader epoch had it, so it is valid up to where that epoch ends in
 * this log. It is read under that epoch, and one write then erases and raises the epoch, so a crash cannot separate the
 * two. `done` may be called synchronously.
 */
export function rewindLostRecords(context: PartitionContext, fail: (error: number) => void, done: () => void): void {
  const { ports, key, partition, leaderEpoch } = context;
  const election = partition.image.unclean?.last;
  if (!election) return done();
  const rewind = (stored: ShareState | number): void => {
    if (context.isClosed) return;
    if (typeof stored === "number") return fail(stored);
    const { replica } = partition;
    // No leader has read the state since it was reset, so it is not known which log its start offset refers to.
    const validEndOffset =
      stored.leaderEpoch < 0
        ? replica.logEndOffset
        : (replica.endOffsetForEpoch(stored.leaderEpoch)?.endOffset ?? replica.logStartOffset);
    const change = erasedFrom(stored, validEndOffset);
    if (change === null) return done();
    SIMULATION: globalThis.chronikSometimes?.("a share partition is rewound after an unclean election");
    const fields = { groupId: key.groupId, topic: partition.topic, partition: key.partition, offset: validEndOffset };
    ports.logger.warn("share partition rewound, because an unclean election truncated the log", fields);
    ports.store.write(key, { ...change, leaderEpoch }, (error) => {
      if (context.isClosed) return;
      if (error === errorCodes.NONE) done();
      else fail(error);
    });
  };
  ports.store.summarize(key, (summary) => {
    if (context.isClosed) return;
    if (typeof summary === "number") return fail(summary);
    if (summary === null || summary.leaderEpoch >= election.leaderEpoch) return done();
    ports.store.read(key, summary.leaderEpoch, rewind);
  });
}

/** Returns the change that makes all offsets from `offset` on undelivered; null if they already are. */
function erasedFrom(stored: ShareState, offset: number): ShareState | null {
  const lastOffset = stored.batches.at(-1)?.lastOffset ?? stored.startOffset - 1;
  if (lastOffset < offset) return null;
  const deliveryCompleteCount = stored.batches
    .filter((batch) => isComplete(batch) && batch.firstOffset < offset)
    .reduce((sum, batch) => sum + sizeOf({ ...batch, lastOffset: Math.min(batch.lastOffset, offset - 1) }), 0);
  const batches = [{ firstOffset: offset, lastOffset, deliveryState: DELIVERY_STATES.available, deliveryCount: 0 }];
  return { ...stored, startOffset: Math.min(stored.startOffset, offset), deliveryCompleteCount, batches };
}
