/**
 * Names, lists and selects restore points. A point is published by a small object under `points/`, which is written
 * only after the metadata log has committed it. The name of that object says all that is needed to choose a point.
 */
import type { MetadataImage } from "@chronik/broker/internal";
import type { Task } from "@chronik/wal/internal";
import { rejected } from "../error.ts";
import type { ObjectStore } from "../ports.ts";
import { unlessDamaged } from "../task-errors.ts";
import { Bucket, DATA, dataKey, listTwice, objectAt, ROUND_DIGITS, SEGMENTS } from "./bucket.ts";
import { forkNoteOf } from "./fork-note.ts";

const POINTS = "points/";
const POINT_KEY = /^points\/(\d{10})-(-?\d{1,15})-([0-9a-f]{12})(-partial)?(?:-([0-9a-f]+)-final)?$/;
/** Number of directories that are searched for backups. */
const DIRECTORIES_MAX = 1000;
/** How long a command repeats its first request, and each later one. */
const RETRY_LIMIT_MS = { first: 4000, later: 600_000 };

/** Number of characters of an instance id that appear in keys. */
export const INSTANCE_ID_LENGTH = 8;

export interface PointName {
  readonly round: number;
  /** The time of the cut. */
  readonly timeMs: number;
  /** The data object that holds the point. */
  readonly object: string;
  readonly isComplete: boolean;
  /** Present if it is the final point of deleted topics: the `deletionFilter` of `PointHeader.deleted`. */
  readonly finalOf?: string;
}

export function pointKey({ round, timeMs, object, isComplete, finalOf }: PointName): string {
  const random = object.slice(object.indexOf("-") + 1);
  const final = finalOf === undefined ? "" : `-${finalOf}-final`;
  return `${roundPrefix(round)}${timeMs}-${random}${isComplete ? "" : "-partial"}${final}`;
}

export function parsePointKey(key: string): PointName | null {
  const match = POINT_KEY.exec(key);
  if (match === null) return null;
  const round = Number(match[1]);
  const name = { round, timeMs: Number(match[2]), object: `${round}-${match[3]}`, isComplete: match[4] === undefined };
  return match[5] === undefined ? name : { ...name, finalOf: match[5] };
}

function roundPrefix(round: number): string {
  return `${POINTS}${String(round).padStart(ROUND_DIGITS, "0")}-`;
}

/** The directory of a cluster's backup. The instance id separates clusters that were given the same cluster id. */
export function clusterDirectory(clusterId: string, image: MetadataImage): string {
  const instanceId = forkNoteOf(image, clusterId)?.instanceId ?? image.clusterInstanceId ?? "";
  return `${clusterName(clusterId)}.${instanceId.slice(0, INSTANCE_ID_LENGTH)}/`;
}

/** Returns a cluster id as it appears in keys. */
export function clusterName(clusterId: string): string {
  return clusterId.replace(/[^\w-]/g, "_");
}

/** Opens another cluster's backup with the settings of a bucket. */
export function backupAt(bucket: Bucket, location: string): Bucket {
  return bucket.homeOf(objectAt(location, SEGMENTS));
}

/** Returns the latest committed point. A cluster that was forked under a new id does not inherit its original's. */
export function headOf({ backupHead }: MetadataImage, directory: string): PointName | null {
  return backupHead?.startsWith(directory) ? parsePointKey(backupHead.slice(directory.length)) : null;
}

/** Like {@link headOf}, for a node that has no backup and thus no directory. */
export function lastPointOf(clusterId: string, image: MetadataImage): PointName | null {
  return headOf(image, clusterDirectory(clusterId, image));
}

export function publishPoint(bucket: Bucket, point: PointName): Task {
  return bucket.put(pointKey(point), [new TextEncoder().encode(`${dataKey(point.object)}\n`)]);
}

/** Lists the points from a round on, oldest first. */
export function* listPoints(bucket: Bucket, fromRound = 0): Task<PointName[]> {
  // A sweep would delete the objects of a point that its listing omits, and a restore would choose an older one.
  const keys = yield* fromRound === 0
    ? listTwice(bucket, POINTS)
    : bucket.list(POINTS, { after: roundPrefix(fromRound) });
  return keys.flatMap((key) => parsePointKey(key) ?? []);
}

/** Whether there is a backup. A missing mount or a wrong URL has no points. */
export function* hasPoints(bucket: Bucket): Task<boolean> {
  return (yield* bucket.list(POINTS, { after: roundPrefix(0), limit: 1 })).some((key) => POINT_KEY.test(key));
}

/** Whether no sweep has removed the point from the catalog. It does not rely on a listing, which may be stale. */
export function* isPublished(bucket: Bucket, point: PointName): Task<boolean> {
  return (yield* unlessDamaged(bucket.get(pointKey(point), null, () => true))) !== null;
}

/** Returns the points of the head's round or a later one that this cluster has not committed. */
export function foreignPoints(points: readonly PointName[], head: PointName | null): PointName[] {
  return points.filter(({ round, object }) => round >= (head?.round ?? 0) && object !== head?.object);
}

/** Throws if there are {@link foreignPoints}. */
export function requireOwn(points: readonly PointName[], head: PointName | null, url: string): void {
  const [foreign] = foreignPoints(points, head);
  if (foreign === undefined) return;
  throw rejected(
    `${url}/${pointKey(foreign)} was not written by this cluster, so either a copy of the cluster is using the same ` +
      "backup, or this cluster was rolled back; stop any copy and run chronik fork on its data directories, and then " +
      "run chronik backup now --take-over here",
  );
}

/**
 * Finds the backup that a URL names: either its own directory, or the directory of a single cluster below it. The
 * result outlasts an outage of the store.
 *
 * @param onRetry Receives the reason whenever a request is repeated.
 */
export function* findBackup(store: ObjectStore, onRetry?: (reason: string) => void): Task<Bucket> {
  // A store that has never responded is more likely a wrong URL.
  yield* new Bucket(store, "").withRetries({ limitMs: RETRY_LIMIT_MS.first, onRetry }).list("", { limit: 1 });
  const open = (directory: string) =>
    new Bucket(store, directory).withRetries({ limitMs: RETRY_LIMIT_MS.later, onRetry });
  const root = open("");
  if ((yield* listPoints(root)).length > 0) return root;
  const directories = (yield* root.listDirectories("")).filter((each) => ![DATA, POINTS, SEGMENTS].includes(each));
  if (directories.length > DIRECTORIES_MAX) {
    throw rejected(`${store.url} has more than ${DIRECTORIES_MAX} directories; specify the directory of a cluster`);
  }
  const found: { readonly bucket: Bucket; readonly first: PointName }[] = [];
  for (const bucket of directories.map(open)) {
    const [first] = yield* listPoints(bucket);
    if (first !== undefined) found.push({ bucket, first });
  }
  if (found.length === 1) return found[0]!.bucket;
  if (found.length === 0) {
    throw rejected(`${store.url} has no restore points; specify the value of the cluster's remote.storage.url`);
  }
  const choices = found.map(({ bucket, first }) => `${bucket.location} (from ${timeText(first.timeMs)})`);
  throw rejected(`${store.url} has the backups of several clusters; specify one of ${choices.join(", ")}`);
}

export interface PointChoice {
  /** The latest time of the point. Default: no limit. */
  readonly atMs?: number | undefined;
  readonly allowPartial?: boolean | undefined;
}

export function choosePoint(points: readonly PointName[], { atMs, allowPartial }: PointChoice): PointName {
  const usable = points.filter(({ isComplete }) => isComplete || allowPartial === true);
  // A point's own time selects it even if the clock was set back afterward.
  const chosen =
    usable.findLast(({ timeMs }) => timeMs === atMs) ??
    usable.findLast(({ timeMs }) => atMs === undefined || timeMs <= atMs);
  if (chosen !== undefined) return chosen;
  if (usable.length > 0) {
    const oldest = timeText(usable[0]!.timeMs);
    throw rejected(`there is no restore point at or before ${timeText(atMs!)}; the oldest is from ${oldest}`);
  }
  throw rejected(
    points.length === 0
      ? "the backup has no restore point yet"
      : "the backup has only partial restore points; chronik restore accepts one with --allow-partial",
  );
}

export function timeText(timeMs: number): string {
  return new Date(timeMs).toISOString();
}
