/**
 * A hold is an object under `holds/` by which another cluster keeps a restore point from expiring, because it borrows
 * records from that point. Its key says everything, so a listing is enough to honor it.
 *
 * The borrower writes its hold, and then checks that the point is still published. A sweep removes the expired points
 * from the catalog, then lists the holds, and only then deletes objects. So either the borrower finds its point gone,
 * or the sweep finds the hold.
 */
import { mapTasks, type Task } from "@chronik/wal/internal";
import { announce } from "./announce.ts";
import { type Bucket, listTwice } from "./bucket.ts";
import { clusterName, type PointName, timeText } from "./catalog.ts";

const HOLDS = "holds/";
const HOLD_KEY = /^holds\/([\w-]+(?:\.\w{8})?)\.(\d{1,10})-(-?\d{1,15})-([0-9a-f]{12})\.(\d{1,15})\.([\w.-]+)$/;
const HOST_LENGTH_MAX = 64;

/** The `Holder.id` of a cluster that has found another one writing its backup. No fork has it. */
export const CONFLICT_ID = "conflict";

export type Hold = {
  readonly key: string;
  /** The {@link holderName} of the cluster that borrows, or the name of the object if it cannot be read. */
  readonly holder: string;
} & (
  | { readonly point: Omit<PointName, "isComplete">; readonly sinceMs: number; readonly host: string }
  | { readonly point: null }
);

/** Who places a hold. The host only helps an operator to recognize the cluster. */
export interface Holder {
  readonly clusterId: string;
  /** Distinguishes forks that have the same cluster id. A restored cluster needs none, because its id is random. */
  readonly id?: string | undefined;
  readonly host: string;
}

function holderName(clusterId: string, id: string | undefined): string {
  return id === undefined ? clusterName(clusterId) : `${clusterName(clusterId)}.${id}`;
}

/** Whether the hold stops all deletion, because two clusters use the backup. See `ownership/conflicts.ts`. */
export function isConflict(hold: Hold): hold is Hold & { readonly point: object } {
  return hold.point !== null && hold.holder.endsWith(`.${CONFLICT_ID}`);
}

export function* listHolds(bucket: Bucket): Task<Hold[]> {
  // Some tools store a directory as an empty object.
  return (yield* listTwice(bucket, HOLDS)).filter((key) => key !== HOLDS).map(parseHold);
}

/** @param ids See `holderIdsOf`. */
export function* holdsOf(bucket: Bucket, clusterId: string, ids: readonly string[]): Task<Hold[]> {
  const names = (ids.length === 0 ? [undefined] : ids).map((id) => holderName(clusterId, id));
  return (yield* listHolds(bucket)).filter(({ holder }) => names.includes(holder));
}

/** The caller must have listed the point, and must check afterward that it has not expired. */
export function* placeHold(bucket: Bucket, point: PointName, holder: Holder, nowMs: number): Task<Hold> {
  const { clusterId, id, host } = holder;
  const random = point.object.slice(point.object.indexOf("-") + 1);
  const label =
    host
      .replace(/[^\w.-]/g, "_")
      .slice(0, HOST_LENGTH_MAX)
      .replace(/\.+$/, "") || "unknown";
  const key = `${HOLDS}${holderName(clusterId, id)}.${point.round}-${point.timeMs}-${random}.${Math.floor(nowMs)}.${label}`;
  yield* announce(bucket, key, "Another cluster needs records of this backup. See chronik backup release --help.");
  return parseHold(key);
}

export function* deleteHolds(bucket: Bucket, holds: readonly Hold[]): Task {
  yield* mapTasks(holds, 1, ({ key }) => bucket.delete(key));
}

export function describeHold(hold: Hold): string {
  if (hold.point === null) return `the hold ${hold.key} cannot be read`;
  const { holder, host, point, sinceMs } = hold;
  if (isConflict(hold)) {
    return `two clusters use this backup: at ${timeText(sinceMs)}, the one on ${host} found restore points of the other`;
  }
  return `cluster ${holder} (on ${host}) has held the restore point of ${timeText(point.timeMs)} since ${timeText(sinceMs)}`;
}

function parseHold(key: string): Hold {
  const match = HOLD_KEY.exec(key);
  if (match === null) return { key, holder: key.slice(HOLDS.length), point: null };
  const round = Number(match[2]);
  const point = { round, timeMs: Number(match[3]), object: `${round}-${match[4]}` };
  return { key, holder: match[1]!, point, sinceMs: Number(match[5]), host: match[6]! };
}
