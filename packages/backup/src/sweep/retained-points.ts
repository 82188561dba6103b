import type { PointName } from "../bucket/catalog.ts";
import type { BackupSettings } from "../settings.ts";

/** Returns the latest restore point, and those that are needed to restore to any time in the retention period. */
export function retainedPoints(
  points: readonly PointName[],
  { settings, nowMs }: { readonly settings: BackupSettings; readonly nowMs: (ageMs: number) => number },
): Set<PointName> {
  const { retentionMs, thinningAfterMs, thinnedStepMs } = settings;
  const kept = new Set(points.slice(-1));
  const stepOf = ({ timeMs }: PointName) => Math.floor(timeMs / thinnedStepMs);
  const olderThan = (ageMs: number) => {
    const untilMs = nowMs(ageMs) - ageMs;
    return (point: PointName | undefined) => point !== undefined && point.timeMs < untilMs;
  };
  const isExpired = olderThan(retentionMs);
  const isDueForThinning = olderThan(thinningAfterMs);
  const isOlderThanStep = olderThan(thinnedStepMs);
  let nextComplete: PointName | undefined;
  for (let at = points.length - 1; at >= 0; at--) {
    const point = points[at]!;
    // A complete point is the state of the cluster until the next complete one, however old it is.
    const next = nextComplete ?? (point.isComplete ? undefined : points[at + 1]);
    const isThinned = isDueForThinning(next) && stepOf(point) === stepOf(next!);
    const isObsolete = !point.isComplete && isOlderThanStep(nextComplete);
    if (!isExpired(next) && !isThinned && !isObsolete) kept.add(point);
    // No other point has the last records of a deleted topic.
    if (point.finalOf !== undefined && !isExpired(point)) kept.add(point);
    if (point.isComplete) nextComplete = point;
  }
  return kept;
}
