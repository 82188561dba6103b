/** Holds a restore point in another cluster's backup, or finds out for how long its records are safe without that. */
import type { Task } from "@chronik/wal/internal";
import type { Bucket } from "../bucket/bucket.ts";
import { isPublished, listPoints, type PointName, timeText } from "../bucket/catalog.ts";
import { type Holder, holdsOf, placeHold } from "../bucket/holds.ts";
import { Point } from "../bucket/point.ts";
import { BackupError } from "../error.ts";
import { DEFAULT_TUNING } from "../settings.ts";
import { attempt, unlessDamaged } from "../task-errors.ts";
import type { SourceNote } from "./notes.ts";

/** The default of `remote.backup.retention.ms`. Earlier versions do not record their value. */
const ASSUMED_RETENTION_MS = 7 * 86_400_000;
/** A risk is urgent in the last quarter of the time for which the records are safe. */
const URGENT_SHARE = 1 / 4;

export interface Risk {
  /** Says why the records are not protected, and until when they are safe. */
  readonly message: string;
  readonly isUrgent: boolean;
}

export interface Protection {
  readonly note: SourceNote;
  /** Null if the records stay until the hold is released. */
  readonly risk: Risk | null;
}

/**
 * Places a hold unless the cluster has one. A failure of the store is a risk too, and is not thrown.
 *
 * @param host See {@link Holder}. Null if nothing may be written.
 */
export function* protect(source: Bucket, note: SourceNote, host: string | null, nowMs: number): Task<Protection> {
  const result = yield* attempt(holdPoint(source, note, host, nowMs));
  return result instanceof BackupError ? { note, risk: { message: result.message, isUrgent: true } } : result;
}

export function describeRisk(location: string, { message }: Risk): string {
  return `cannot hold the tiered records in ${location}: ${message}`;
}

function* holdPoint(source: Bucket, known: SourceNote, host: string | null, nowMs: number): Task<Protection> {
  const { clusterId } = known;
  const holds = yield* holdsOf(source, clusterId);
  const isStillHeld = holds.some(({ key }) => key === known.hold);
  if (known.isSafe && isStillHeld) return { note: known, risk: null };
  const points = yield* listPoints(source);
  // A hold must not be written to the empty directory of a missing mount.
  if (points.length === 0) return { note: known, risk: { message: "there is no backup at that URL", isUrgent: true } };
  const round = known.round ?? holds[0]?.point?.round ?? points[0]!.round;
  // The oldest kept point decides which segments are deleted, so an earlier one serves if this one was thinned out.
  const point = points.findLast((each) => each.round <= round) ?? points[0]!;
  const hold =
    holds.find((each) => each.point !== null && each.point.round <= point.round) ??
    (host === null ? null : yield* attempt(placeHold(source, point, { clusterId, host }, nowMs)));
  const key = hold instanceof BackupError ? undefined : hold?.key;
  const note = { ...known, round, hold: key ?? known.hold, isSafe: undefined };
  if (point.round > round || !(yield* isPublished(source, point))) {
    const rest = key === undefined ? "" : "; what is left is held";
    const message = `their restore point has expired, so some of them may have been deleted${rest}`;
    return { note, risk: { message, isUrgent: true } };
  }
  const retentionMs = yield* retentionOf(source, points);
  if (key !== undefined && retentionMs !== undefined) return { note: { ...note, isSafe: true }, risk: null };
  const isRemoved = key === undefined && known.hold !== undefined && !isStillHeld;
  const cause =
    key !== undefined
      ? "the cluster that writes that backup does not honor holds until its upgrade is finalized"
      : hold instanceof BackupError
        ? hold.message
        : "this cluster only reads that backup";
  const { untilMs, periodMs } = safePeriod(points, point, retentionMs ?? ASSUMED_RETENTION_MS, nowMs);
  const assumption = retentionMs === undefined ? ", if that backup has the default retention" : "";
  const tense = untilMs > nowMs ? "are safe until at least" : "were safe until";
  const message = `${isRemoved ? "the hold was removed; " : ""}${cause}; they ${tense} ${timeText(untilMs)}${assumption}`;
  return { note, risk: { message, isUrgent: isRemoved || untilMs - nowMs < URGENT_SHARE * periodMs } };
}

/** Returns undefined unless the backup's cluster honors holds. */
function* retentionOf(source: Bucket, points: readonly PointName[]): Task<number | undefined> {
  // The latest point may be damaged, which is a reason to restore an earlier one.
  for (const { object } of points.toReversed()) {
    const point = yield* unlessDamaged(Point.read(source, object));
    if (point !== null) return point.header.lineage?.retentionMs;
  }
  return undefined;
}

/** Returns until when the backup keeps the point or an earlier one without a hold. See `sweep/retained-points.ts`. */
function safePeriod(points: readonly PointName[], point: PointName, retentionMs: number, nowMs: number) {
  const { thinningAfterMs, thinnedStepMs } = DEFAULT_TUNING;
  const stepOf = ({ timeMs }: PointName) => Math.floor(timeMs / thinnedStepMs);
  const earlier = points.filter(({ round, isComplete }) => isComplete && round <= point.round);
  const outlastsThinning = earlier.some((each) => stepOf(each) < stepOf(point));
  const limitMs = outlastsThinning ? retentionMs : earlier.length > 0 ? thinningAfterMs : thinnedStepMs;
  const periodMs = Math.min(retentionMs, limitMs);
  // The latest point never expires, so the records of a cluster that is gone stay safe.
  const supersededMs = points.find(({ round }) => round > point.round)?.timeMs ?? nowMs;
  return { untilMs: Math.min(supersededMs + periodMs, 8.64e15), periodMs };
}
