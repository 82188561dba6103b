/**
 * Deletes expired points, and the objects to which no remaining point refers.
 *
 * An object below the head's floor to which the head does not refer is never referred to again (`rounds.ts`). Deleting
 * it is therefore safe at any later time, even for a controller that has been deposed. Any failed read ends the sweep.
 */

import { mapTasks, nextTurn, type Task } from "@chronik/wal/internal";
import { type Bucket, DATA, dataKey, roundOfDataKey } from "../bucket/bucket.ts";
import { listPoints, type PointName, pointKey } from "../bucket/catalog.ts";
import { decodeChain, type Span } from "../bucket/chain.ts";
import { readPage } from "../bucket/chain-reader.ts";
import { Point } from "../bucket/point.ts";
import { BackupError, hasCode, rejected } from "../error.ts";
import type { BackupSettings } from "../settings.ts";
import { attempt } from "../task-errors.ts";

const DELETES_IN_FLIGHT = 8;
const CHAINS_PER_TURN = 200;

export interface SweepInit {
  readonly bucket: Bucket;
  readonly settings: BackupSettings;
  readonly head: PointName;
  /** −Infinity if no point may expire. */
  readonly nowMs: number;
  /** Returns the objects of the points from which topics are being restored. */
  readonly inUse: () => ReadonlySet<string>;
  /** Throws unless the newest of the listed points is this cluster's. */
  readonly requireOwn: (points: readonly PointName[]) => Task;
}

/** Returns the number of deleted objects. Throws `OBJECT_MISSING` or `OBJECT_CORRUPT` if the head is damaged. */
export function* sweep(init: SweepInit): Task<number> {
  const { bucket, head, settings } = init;
  const listed = yield* listPoints(bucket);
  yield* init.requireOwn(listed);
  // Points are published in order, so a listing that has the head omits none before it.
  if (!listed.some(({ object }) => object === head.object)) return 0;
  const points = [...listed.filter(({ round }) => round < head.round), head];
  const kept = retainedPoints(points, init);
  const { floor } = (yield* Point.read(bucket, head.object)).header;
  const expired = points.filter((point) => !kept.has(point));
  yield* mapTasks(expired, DELETES_IN_FLIGHT, function* (point) {
    if (init.inUse().has(point.object)) kept.add(point);
    else yield* bucket.delete(pointKey(point));
  });
  // A restore that starts later checks that its point is still listed.
  const roots = new Set([...init.inUse(), ...points.filter((point) => kept.has(point)).map(({ object }) => object)]);
  let deleted = 0;
  for (let after = ""; ; ) {
    const keys = yield* bucket.list(DATA, after, settings.sweepObjectsMax);
    const isLast = keys.length < settings.sweepObjectsMax;
    const marks = new Marks(bucket, keys, (key) => key > after && (isLast || key <= keys.at(-1)!));
    for (const object of roots) yield* marks.addPoint(object, object === head.object);
    const garbage = [...marks.unmarked].filter((key) => (roundOfDataKey(key) ?? floor) < floor);
    yield* mapTasks(garbage, DELETES_IN_FLIGHT, (key) => bucket.delete(key));
    deleted += garbage.length;
    if (isLast) return deleted;
    after = keys.at(-1)!;
  }
}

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
  { settings, nowMs }: Pick<SweepInit, "settings" | "nowMs">,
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
    if (point.isComplete) nextComplete = point;
  }
  return kept;
}

/** Finds the listed objects to which no point refers. Its memory does not depend on the size of the chains. */
class Marks {
  readonly unmarked: Set<string>;
  readonly #listed: ReadonlySet<string>;
  readonly #bucket: Bucket;
  readonly #isInListing: (key: string) => boolean;
  /** The previous point. Consecutive points share most of their spans. */
  #previous: Point["lines"] = new Map();

  constructor(bucket: Bucket, keys: readonly string[], isInListing: (key: string) => boolean) {
    this.#bucket = bucket;
    this.#listed = new Set(keys);
    this.unmarked = new Set(keys);
    this.#isInListing = isInListing;
  }

  /** The head is walked in full, to find objects that it lacks. What an older point lacks is already out of reach. */
  *addPoint(object: string, isHead: boolean): Task {
    yield* this.#mark(object, isHead);
    const point = yield* tolerate(Point.read(this.#bucket, object), isHead);
    if (point === null) return;
    yield* this.#mark(point.header.metadata.object, isHead);
    let count = 0;
    for (const [key, line] of point.lines) {
      const earlier = isHead ? undefined : this.#previous.get(key);
      if (line === earlier) continue;
      yield* this.#addSpans(decodeChain(line).spans, earlier === undefined ? [] : decodeChain(earlier).spans, isHead);
      if (++count % CHAINS_PER_TURN === 0) yield* nextTurn();
    }
    this.#previous = point.lines;
  }

  *#addSpans(spans: readonly Span[], marked: readonly Span[], isHead: boolean): Task {
    for (const span of spans) {
      if (marked.some((other) => contains(other, span))) continue;
      yield* this.#mark(span.object, isHead);
      if (!span.isPage) continue;
      yield* this.#addSpans((yield* tolerate(readPage(this.#bucket, span), isHead)) ?? [], marked, isHead);
    }
  }

  *#mark(object: string, isHead: boolean): Task {
    const key = dataKey(object);
    this.unmarked.delete(key);
    // The listing may be stale, so only a read proves that the object is missing.
    if (isHead && !this.#listed.has(key) && this.#isInListing(key)) {
      yield* this.#bucket.get(key, { position: 0, size: 1 }, () => true);
    }
  }
}

function* tolerate<Value>(read: Task<Value>, isHead: boolean): Task<Value | null> {
  const result = yield* attempt(read);
  if (!(result instanceof BackupError)) return result;
  if (hasCode(result, "OBJECT_MISSING") && !isHead) return null;
  if (isHead || !hasCode(result, "OBJECT_CORRUPT")) throw result;
  // The corruption may be in transit only, so the sweep stops. A full backup would not help.
  const advice = "put that object back, or delete it once chronik backup verify finds the latest point intact";
  throw rejected(`an earlier restore point: ${result.message}; ${advice}`);
}

function contains(one: Span, other: Span): boolean {
  const isSameExtent = one.object === other.object && one.position === other.position;
  return isSameExtent && one.baseOffset <= other.baseOffset && one.endOffset >= other.endOffset;
}
