/**
 * Deletes expired points, and the objects to which no remaining point refers. Its work depends on what has expired
 * since the last sweep, and not on the length of the history.
 *
 * It deletes an object only if nothing can refer to it again, so a deletion is safe at any later time, even by a
 * controller that has been deposed. Damage to a point or to an index keeps the objects that it may refer to, and a hold
 * that cannot be read or that reports a conflict keeps everything.
 */
import { mapTasks, type Task } from "@chronik/wal/internal";
import type { Bucket } from "../bucket/bucket.ts";
import { listPoints, type PointName, pointKey } from "../bucket/catalog.ts";
import { type Hold, isConflict, listHolds } from "../bucket/holds.ts";
import type { Point } from "../bucket/point.ts";
import type { BackupSettings } from "../settings.ts";
import { PackSweep } from "./pack-sweep.ts";
import { retainedPoints } from "./retained-points.ts";
import { SegmentSweep } from "./segment-sweep.ts";
import { REQUESTS_AT_ONCE, SweepPass } from "./sweep-pass.ts";

export interface SweepInit {
  readonly bucket: Bucket;
  readonly settings: BackupSettings;
  readonly head: PointName;
  /** See `BackupHost.retentionNowMs`. */
  readonly nowMs: (ageMs: number) => number;
  /** Returns false while the cluster may be a copy. */
  readonly mayDelete: () => boolean;
  /** Returns the objects of the points from which topics are being restored. */
  readonly inUse: () => ReadonlySet<string>;
  /** Throws unless the newest of the listed points is this cluster's. */
  readonly requireOwn: (points: readonly PointName[]) => Task;
}

/** The sweeps of one controller. It remembers what is done; a new one checks everything that is not sealed once. */
export class Sweeper {
  /** The round of the oldest point that the last sweep has kept. */
  oldestRound = 0;
  readonly #packs = new PackSweep();
  readonly #segments: SegmentSweep;
  readonly #checks: SegmentSweep;

  /** @param seed Any number. Controllers that do not last should not all audit the same partitions. */
  constructor(seed: number) {
    this.#segments = new SegmentSweep(seed);
    this.#checks = new SegmentSweep(seed);
  }

  /** Returns the number of deleted objects. Throws `OBJECT_MISSING` or `OBJECT_CORRUPT` if the head is damaged. */
  *sweep(init: SweepInit): Task<number> {
    const { bucket, head } = init;
    const listed = yield* listPoints(bucket);
    yield* init.requireOwn(listed);
    // Points are published in order, so a listing that has the head omits none before it.
    if (!listed.some(({ object }) => object === head.object)) return 0;
    const points = [...listed.filter(({ round }) => round < head.round), head];
    const pass = yield* SweepPass.begin(bucket, head);
    const retained = retainedPoints(points, init);
    let holds = yield* listHolds(bucket);
    const mayDelete = () => init.mayDelete() && holds.every((hold) => hold.point !== null && !isConflict(hold));
    const needed = () => neededPoints(pass.head, points, retained, { holds, inUse: init.inUse() });
    const first = needed();
    const expired = mayDelete() ? points.filter(({ object }) => !first.has(object)) : [];
    const removed = new Set<PointName>();
    yield* mapTasks(expired, REQUESTS_AT_ONCE, function* (point) {
      if (init.inUse().has(point.object)) return;
      removed.add(point);
      yield* bucket.delete(pointKey(point));
    });
    // A restore or a hold that is not known by now finds its point removed.
    if (removed.size > 0) holds = yield* listHolds(bucket);
    if (!mayDelete()) return yield* this.#checkOnly(pass, init);
    const objects = new Set([
      ...points.filter((point) => !removed.has(point)).map(({ object }) => object),
      ...needed(),
    ]);
    const names = Array.from(objects, (object) => ({ object, round: Number.parseInt(object, 10) }));
    const earlier = names.filter(({ round, object }) => round <= head.round && object !== head.object);
    pass.kept = [...earlier.sort((one, other) => one.round - other.round), head];
    this.oldestRound = pass.kept[0]!.round;
    yield* this.#packs.run(pass, init.settings);
    yield* this.#segments.run(pass, init.settings);
    return pass.finish();
  }

  /** Looks for damage to the head, and deletes nothing. The sweeps that remember their work take no part. */
  *#checkOnly(pass: SweepPass, { head, settings }: SweepInit): Task<number> {
    pass.kept = [head];
    pass.isCheckOnly = true;
    yield* new PackSweep().run(pass, settings);
    yield* this.#checks.run(pass, settings);
    return pass.finish();
  }
}

/** Returns the objects of the points that must stay. Some may no longer be listed. */
function neededPoints(
  { header }: Point,
  points: readonly PointName[],
  retained: ReadonlySet<PointName>,
  { holds, inUse }: { readonly holds: readonly Hold[]; readonly inUse: ReadonlySet<string> },
): Set<string> {
  const needed = new Set([...Array.from(retained, ({ object }) => object), ...inUse]);
  for (const { point: held } of holds) {
    if (held === null) continue;
    // If the held point is gone, the next one has what is left of its records.
    needed.add(held.object).add(points.find(({ round }) => round >= held.round)?.object ?? held.object);
  }
  const roundOf = (object: string) => Number.parseInt(object, 10);
  let oldestRound = [...needed].reduce((least, object) => Math.min(least, roundOf(object)), Number.POSITIVE_INFINITY);
  // A point that is kept for a topic may itself have one that borrows from an even older point.
  const pins = Object.entries(header.pins ?? {}).sort(([, one], [, other]) => other - one);
  for (const [object, lastRound] of pins) {
    if (lastRound < oldestRound) break;
    needed.add(object);
    oldestRound = Math.min(oldestRound, roundOf(object));
  }
  return needed;
}
