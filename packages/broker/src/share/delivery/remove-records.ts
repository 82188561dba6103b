/**
 * Removes waiting records from a share partition. A log cannot drop one record, so the leader archives it in the
 * group's state. The leader also hands out the locks, so a record is either acquired or removed, and never both.
 */
import { errorCodes } from "@chronik/kafka-protocol";
import { DELIVERY_STATES } from "../ports.ts";
import type { PartitionContext } from "./context.ts";
import type { ShareError } from "./errors.ts";
import type { InFlightRecords } from "./in-flight-records.ts";
import type { RecordRanges } from "./record-ranges.ts";

/** Both ends are included. */
export interface OffsetRange {
  readonly firstOffset: number;
  readonly lastOffset: number;
}

interface WaitingRange extends OffsetRange {
  readonly deliveryCount: number;
  /** Whether records remain waiting before it, so that its removal leaves a gap. */
  readonly leavesGap: boolean;
}

/** Half of what the share coordinator can store. Each gap takes two. */
const RANGES_MAX = 20_000;
/** A deposed leader can renew locks until it notices, which this fraction of a lock's duration allows for. */
const RENEWAL_SHARE = 1 / 3;

/**
 * Archives the available records among `wanted`, and returns them. Changes nothing if it returns an error.
 *
 * Locks are not stored, and a session can end without its member noticing. A record that looks available may therefore
 * be about to run, until the lock under which it could have been delivered has expired.
 */
export function removeRecords(
  { ports, key, partition }: PartitionContext,
  records: InFlightRecords,
  wanted: readonly OffsetRange[],
): OffsetRange[] | ShareError {
  const waiting = wanted.flatMap(({ firstOffset, lastOffset }) =>
    waitingIn(
      records.ranges,
      Math.max(firstOffset, partition.startOffset),
      Math.min(lastOffset, partition.highWatermark - 1),
    ),
  );
  const inheritedMs = ports.settings(key).recordLockDurationMs * (1 + RENEWAL_SHARE) - partition.leadingForMs;
  const doubtMs = waiting.reduce((longest, { firstOffset, deliveryCount }) => {
    const isInherited = firstOffset < partition.epochStartOffset!;
    const isAbandoned = deliveryCount > 0 && firstOffset < records.abandonedEndOffset;
    return Math.max(longest, isInherited ? inheritedMs : 0, isAbandoned ? records.abandonedLocksMs : 0);
  }, 0);
  if (doubtMs > 0) {
    SIMULATION: globalThis.chronikSometimes?.("a removal waits for a lock that the leader does not know");
    const cause = "after a change of leader or a lost connection, a worker may still hold the job";
    const errorMessage = `${cause}; its lock expires within ${Math.ceil(doubtMs / 1000)} s`;
    return { errorCode: errorCodes.COORDINATOR_LOAD_IN_PROGRESS, errorMessage };
  }
  const gapCount = waiting.filter(({ leavesGap }) => leavesGap).length;
  if (gapCount > 0 && records.ranges.all.length + 2 * gapCount > RANGES_MAX) {
    const cause = `the partition's waiting jobs already have about ${RANGES_MAX / 2} gaps from removals`;
    const errorMessage = `${cause}; let the workers catch up, or drain the queue`;
    return { errorCode: errorCodes.POLICY_VIOLATION, errorMessage };
  }
  for (const { firstOffset, lastOffset } of waiting) records.skip(firstOffset, lastOffset);
  return waiting.map(({ firstOffset, lastOffset }) => ({ firstOffset, lastOffset }));
}

function waitingIn(ranges: RecordRanges, fromOffset: number, toOffset: number): WaitingRange[] {
  const { available } = DELIVERY_STATES;
  const rest = { firstOffset: ranges.endOffset, lastOffset: Infinity, deliveryState: available, deliveryCount: 0 };
  const found: WaitingRange[] = [];
  if (fromOffset > toOffset) return found;
  for (let index = ranges.indexOf(fromOffset); index <= ranges.all.length; index++) {
    const { firstOffset, lastOffset, deliveryState, deliveryCount } = ranges.all[index] ?? rest;
    if (firstOffset > toOffset) break;
    if (deliveryState !== available) continue;
    const part = { firstOffset: Math.max(firstOffset, fromOffset), lastOffset: Math.min(lastOffset, toOffset) };
    found.push({ ...part, deliveryCount, leavesGap: fromOffset > firstOffset });
  }
  return found;
}
