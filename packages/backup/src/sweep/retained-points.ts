import type { PointName } from "../bucket/catalog.ts";
import type { BackupSettings } from "../settings.ts";

/**
 * Returns the time by which points expire. A node may start with a clock that is far ahead, and delete the records that
 * only the backup can bring back. For one retention period, a controller therefore counts from the point that it found.
 *
 * @param foundMs The time of the latest point when the controller started.
 */
export function expiryTimeMs(
  nowMs: number,
  foundMs: number | undefined,
  uptimeMs: number,
  retentionMs: number,
): number {
  return foundMs === undefined || uptimeMs > retentionMs ? nowMs : Math.min(nowMs, foundMs + uptimeMs);
}

/** Returns the latest restore point, and those that are needed to restore to any time in the retention period. */
export function retainedPoints(
  points: readonly PointName[],
  { settings, nowMs }: { readonly settings: BackupSettings; readonly nowMs: number },
): Set<PointName> {
  const { retentionMs, thinningAfterMs, thinnedStepMs } = settings;
  const kept = new Set(points.slice(-1));
  const stepOf = ({ timeMs }: PointName) => Math.floor(timeMs / thinnedStepMs);
  let nextComplete: PointName | undefined;
  for (let at = points.length - 1; at >= 0; at--) {
    const point = points[at]!;
    // A complete point is the state of the cluster until the next complete one, however old it is.
    const next = nextComplete ?? (point.isComplete ? undefined : points[at + 1]);
    const supersededMs = next === undefined ? Number.NEGATIVE_INFINITY : nowMs - next.timeMs;
    const isThinned = supersededMs > thinningAfterMs && stepOf(point) === stepOf(next!);
    const isObsolete = !point.isComplete && nextComplete !== undefined && supersededMs > thinnedStepMs;
    if (supersededMs <= retentionMs && !isThinned && !isObsolete) kept.add(point);
    // No other point has the last records of a deleted topic.
    if (point.finalOf !== undefined && nowMs - point.timeMs <= retentionMs) kept.add(point);
    if (point.isComplete) nextComplete = point;
  }
  return kept;
}
