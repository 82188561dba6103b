import type { ReplicaLog } from "./ports.ts";

/**
 * Finds where two logs diverge, using leader epochs and never high watermarks (KIP-101, KIP-279).
 *
 * All batches of an epoch are written by one leader, and a follower appends them only to a log that matches that
 * leader's. So two logs with a batch of the same epoch match up to the end of the shorter run of that epoch. The leader
 * sends its largest epoch ≤ the follower's last one, with that epoch's end offset. The follower truncates according to
 * its own epochs and asks again. Every round shortens the follower's log, so the exchange terminates.
 */

/** The last epoch of an empty log. */
export const NO_EPOCH = -1;

/** The end of a follower's log, as the follower reports it. */
export interface LogEnd {
  readonly logEndOffset: number;
  readonly lastEpoch: number;
}

/** Returns the log end that a follower reports. An empty log cannot diverge, so it reports no epoch. */
export function logEndOf(log: ReplicaLog): LogEnd {
  const { logStartOffset, logEndOffset } = log;
  return { logEndOffset, lastEpoch: logStartOffset < logEndOffset ? log.lastEpoch : NO_EPOCH };
}

/** The leader's largest epoch ≤ the follower's last one, and its end offset. {@link NO_EPOCH} if nothing matches. */
export interface DivergencePoint {
  readonly epoch: number;
  readonly endOffset: number;
}

/**
 * Checks on the leader whether the follower's log is a prefix of the leader's, and returns null if so. `firstOffset` is
 * the base offset of the leader's first batch, which is below the log start offset if that falls inside a batch.
 */
export function divergencePoint(
  leaderLog: ReplicaLog,
  follower: LogEnd & { readonly firstOffset: number },
): DivergencePoint | null {
  const { logEndOffset, lastEpoch, firstOffset } = follower;
  const nothingInCommon = { epoch: NO_EPOCH, endOffset: firstOffset };
  if (lastEpoch === NO_EPOCH) {
    return logEndOffset >= firstOffset && logEndOffset <= leaderLog.logEndOffset ? null : nothingInCommon;
  }
  const known = leaderLog.endOffsetForEpoch(lastEpoch);
  if (known === undefined) return nothingInCommon;
  if (known.epoch !== lastEpoch || logEndOffset > known.endOffset || logEndOffset < firstOffset) return known;
  // The follower's last batch has this epoch, so on the leader the epoch must also start before the follower's end.
  // That fails only if a leader lost its log and wrote the same epoch twice (KAFKA-10527).
  const before = leaderLog.endOffsetForEpoch(lastEpoch - 1);
  if (before !== undefined && before.endOffset >= logEndOffset) return before;
  return null;
}

/** The change that a follower makes to its log before comparing again. */
export type Repair =
  | { readonly kind: "truncate"; readonly offset: number }
  | { readonly kind: "reset"; readonly offset: number }
  | { readonly kind: "none" };

/**
 * Determines the follower's repair for a {@link DivergencePoint}.
 *
 * If the leader no longer has anything in common with the follower, the follower resets to the leader's start. It does
 * not reset if its log merely becomes empty. The records below its start were committed and then deleted, and moving
 * below them would leave it in the ISR without the records up to the high watermark.
 */
export function repairFor(log: ReplicaLog, point: DivergencePoint & { readonly logStartOffset: number }): Repair {
  const ownEndOffset = log.endOffsetForEpoch(point.epoch)?.endOffset ?? log.logStartOffset;
  const offset = Math.min(ownEndOffset, point.endOffset);
  if (point.epoch === NO_EPOCH || offset < log.logStartOffset || offset < point.logStartOffset) {
    const isAlreadyReset = log.logStartOffset === point.logStartOffset && log.logEndOffset === point.logStartOffset;
    return isAlreadyReset ? { kind: "none" } : { kind: "reset", offset: point.logStartOffset };
  }
  return offset < log.logEndOffset ? { kind: "truncate", offset } : { kind: "none" };
}
