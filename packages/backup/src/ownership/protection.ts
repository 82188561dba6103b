/**
 * Holds a restore point in another cluster's backup, or finds out for how long its records are safe without that.
 *
 * If the borrowed point was thinned out, an earlier one can serve. It keeps all later segments, because the oldest kept
 * point decides which are deleted. But it keeps only the packs to which it refers itself, so it must not be older than
 * the newest borrowed pack.
 */
import type { Task } from "@chronik/wal/internal";
import type { Bucket } from "../bucket/bucket.ts";
import { isPublished, listPoints, type PointName, timeText } from "../bucket/catalog.ts";
import { type Hold, type Holder, holdsOf, placeHold } from "../bucket/holds.ts";
import { Point } from "../bucket/point.ts";
import { BackupError } from "../error.ts";
import { DEFAULT_TUNING } from "../settings.ts";
import { attempt, unlessDamaged } from "../task-errors.ts";
import type { SourceNote } from "./notes.ts";

/** The default of `remote.backup.retention.ms`. Earlier versions do not record their value. */
const ASSUMED_RETENTION_MS = 7 * 86_400_000;
/** A risk is urgent in the last quarter of the time for which the records are safe. */
const URGENT_SHARE = 1 / 4;

const REACH = "check the mount or the URL of that backup, and the credentials of the nodes";
export const ALLOW_HOLDS = "allow the nodes to write below holds/ in that backup";
const FINALIZE = "finalize the upgrade of the cluster that writes that backup";

export interface Risk {
  /** Says why the records are not protected, and until when they are safe. */
  readonly message: string;
  readonly isUrgent: boolean;
  /** What removes the cause. Absent if only a copy of the records helps. */
  readonly remedy?: string | undefined;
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
 * @param ids See `holderIdsOf`.
 */
export function* protect(
  source: Bucket,
  note: SourceNote,
  host: string | null,
  nowMs: number,
  ids: readonly string[] = [],
): Task<Protection> {
  const result = yield* attempt(holdPoint(source, note, host, nowMs, ids));
  return result instanceof BackupError
    ? { note, risk: { message: result.message, isUrgent: true, remedy: REACH } }
    : result;
}

export function describeRisk(location: string, { message }: Risk): string {
  return `cannot hold the tiered records in ${location}: ${message}`;
}

function* holdPoint(
  source: Bucket,
  known: SourceNote,
  host: string | null,
  nowMs: number,
  ids: readonly string[],
): Task<Protection> {
  const { clusterId } = known;
  const holds = yield* holdsOf(source, clusterId, ids);
  const isStillHeld = holds.some(({ key }) => key === known.hold);
  if (known.isSafe && isStillHeld) return { note: known, risk: null };
  const points = yield* listPoints(source);
  // A hold must not be written to the empty directory of a missing mount.
  if (points.length === 0)
    return { note: known, risk: { message: "there is no backup at that URL", isUrgent: true, remedy: REACH } };
  const round = Math.max(known.round ?? holds[0]?.point?.round ?? points[0]!.round, known.packRound ?? 0);
  const packRound = known.packRound ?? round;
  /** Returns a hold of the point, or of an earlier one from a round on. */
  function* holdOf(point: PointName, fromRound: number): Task<Hold | BackupError | null> {
    const placed = holds.find(
      ({ point: held }) => held !== null && fromRound <= held.round && held.round <= point.round,
    );
    return (
      placed ??
      (host === null ? null : yield* attempt(placeHold(source, point, { clusterId, id: ids[0], host }, nowMs)))
    );
  }
  const point = points.findLast((each) => each.round <= round) ?? points[0]!;
  const next = points.find((each) => each.round > round);
  const lacksPacks = point.round < packRound;
  const hold = yield* holdOf(point, lacksPacks ? 0 : packRound);
  const key = keyOf(hold);
  const note = { ...known, round, hold: key ?? known.hold, isSafe: undefined };
  if (point.round > round || lacksPacks || !(yield* isPublished(source, point))) {
    // The next point has the newer packs that are left.
    const lastKey = lacksPacks && next !== undefined ? keyOf(yield* holdOf(next, next.round)) : key;
    const rest = key === undefined || lastKey === undefined ? "" : "; what is left is held";
    const message = `their restore point has expired, so some of them may have been deleted${rest}`;
    return { note, risk: { message, isUrgent: true, remedy: hold instanceof BackupError ? ALLOW_HOLDS : undefined } };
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
  const usable = points.filter((each) => each.round >= packRound);
  const { untilMs, periodMs } = safePeriod(usable, point, retentionMs ?? ASSUMED_RETENTION_MS, nowMs);
  const assumption = retentionMs === undefined ? ", if that backup has the default retention" : "";
  const tense = untilMs > nowMs ? "are safe until at least" : "were safe until";
  const message = `${isRemoved ? "the hold was removed; " : ""}${cause}; they ${tense} ${timeText(untilMs)}${assumption}`;
  const remedy = key !== undefined ? FINALIZE : hold instanceof BackupError ? ALLOW_HOLDS : undefined;
  return { note, risk: { message, isUrgent: isRemoved || untilMs - nowMs < URGENT_SHARE * periodMs, remedy } };
}

function keyOf(hold: Hold | BackupError | null): string | undefined {
  return hold instanceof BackupError ? undefined : hold?.key;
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

/** Returns until when the point or an earlier one of `points` stays without a hold. See `sweep/retained-points.ts`. */
function safePeriod(points: readonly PointName[], point: PointName, retentionMs: number, nowMs: number) {
  const { thinningAfterMs, thinnedStepMs } = DEFAULT_TUNING;
  const stepOf = ({ timeMs }: PointName) => Math.floor(timeMs / thinnedStepMs);
  const earlier = points.filter(({ round, isComplete }) => isComplete && round <= point.round);
  const nextComplete = points.find(({ round, isComplete }) => isComplete && round > point.round);
  const outlastsThinning = earlier.some((each) => stepOf(each) < stepOf(nextComplete ?? point));
  const limitMs = outlastsThinning ? retentionMs : earlier.length > 0 ? thinningAfterMs : thinnedStepMs;
  const periodMs = Math.min(retentionMs, limitMs);
  // The latest point never expires, so the records of a cluster that is gone stay safe.
  const supersededMs = points.find(({ round }) => round > point.round)?.timeMs ?? nowMs;
  return { untilMs: Math.min(supersededMs + periodMs, 8.64e15), periodMs };
}
