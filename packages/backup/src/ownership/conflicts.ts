/**
 * Two clusters use one backup if the data directories of one were copied and not forked. An exact copy looks like a
 * restart, so it shows only when one of them finds a restore point that it has not committed (ADR 44).
 *
 * The cluster that has been running for longer is the original, and continues the backup. The other one stops writing,
 * and places a hold that keeps both from deleting anything. Until then, the restore points from before the copy keep
 * what either needs, for as long as they are retained.
 */
import type { Task } from "@chronik/wal/internal";
import { foreignPoints, listPoints, type PointName, requireOwn } from "../bucket/catalog.ts";
import { CONFLICT_ID, deleteHolds, isConflict, listHolds, placeHold } from "../bucket/holds.ts";
import { Point } from "../bucket/point.ts";
import type { BackupNode } from "../node.ts";
import { unlessDamaged } from "../task-errors.ts";

export interface Writer {
  /** When this controller began its rounds. Infinity if the cluster may itself be a copy. */
  readonly sinceMs: number;
  /** Null if the node's data is temporary, so that it needs no hold. */
  readonly host: string | null;
}

/**
 * Returns whether the round must take the backup back from a copy. Throws if the other cluster keeps it.
 *
 * It needs no object of this cluster, because the other one may have let the latest point expire.
 */
export function* resolveConflict(node: BackupNode, { sinceMs, host }: Writer): Task<boolean> {
  const { bucket } = node;
  const points = yield* listPoints(bucket, node.head?.round);
  if (foreignPoints(points, node.head).length === 0) return false;
  // If this controller has been deposed, the points are those of its successor.
  yield* node.syncMetadata();
  const { head } = node;
  const foreign = foreignPoints(points, head);
  if (head !== null && foreign.length > 0) {
    if (yield* isLaterWriter(node, head, foreign, sinceMs)) return true;
    const isPlaced = (yield* listHolds(bucket)).some((hold) => isConflict(hold) && hold.point.object === head.object);
    const { clusterId, ports } = node.host;
    if (!isPlaced && host !== null) {
      yield* placeHold(bucket, head, { clusterId, id: CONFLICT_ID, host }, ports.clock.nowMs());
    }
  }
  requireOwn(foreign, head, bucket.url);
  return false;
}

/** Call it once an operator has taken the backup over. A cluster that is still running places its hold again. */
export function* endConflicts({ bucket }: BackupNode): Task {
  yield* deleteHolds(bucket, (yield* listHolds(bucket)).filter(isConflict));
}

/** Whether the other cluster has started later, and has not taken the backup over, which only an operator undoes. */
function* isLaterWriter({ bucket }: BackupNode, head: PointName, foreign: readonly PointName[], sinceMs: number) {
  // Its later points may come from another controller, which would make the original look like the newcomer.
  const first = yield* unlessDamaged(Point.read(bucket, foreign[0]!.object));
  if ((first?.header.writerSinceMs ?? Number.NEGATIVE_INFINITY) <= sinceMs) return false;
  const last = yield* unlessDamaged(Point.read(bucket, foreign.at(-1)!.object));
  // A restart in the round of the head precedes the copy, unless both clusters have a point of that round.
  const firstRound = Math.min(head.round + 1, foreign[0]!.round);
  return last !== null && (last.header.restarts ?? []).every((round) => round < firstRound);
}
