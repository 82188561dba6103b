/**
 * Rejects a restore whose options fit several states. The exact time of a point or of a deletion fits only one, so each
 * error names those times.
 */
import type { Task } from "@chronik/wal/internal";
import { foreignPoints, listPoints, type PointName, timeText } from "../bucket/catalog.ts";
import { isConflict, listHolds } from "../bucket/holds.ts";
import { unlistedPointsProblem } from "../bucket/listing-checks.ts";
import { Point, type RoundRange } from "../bucket/point.ts";
import { rejected } from "../error.ts";
import type { BackupNode } from "../node.ts";
import { unlessDamaged } from "../task-errors.ts";
import type { FoundTopic } from "./find-topic.ts";
import type { RestorePlan } from "./plan.ts";
import { continues } from "./topic-lineage.ts";

/** Checks the point from which a cluster is to be restored. */
export function* requireUnambiguousPoint(plan: RestorePlan, atMs: number | undefined): Task {
  const { bucket, name, skipped, deletedMs } = plan;
  if (atMs === (deletedMs ?? name.timeMs)) return;
  const points = yield* listPoints(bucket);
  const latest = yield* unlessDamaged(Point.read(bucket, (points.at(-1) ?? name).object));
  // The backup does not show which of two clusters is the original.
  const conflicts = (yield* listHolds(bucket)).filter(isConflict);
  const contested = conflicts.map(({ point }): RoundRange => [point.round + 1, Number.POSITIVE_INFINITY]);
  // There is no hold if the original was lost before it found the points of a copy, but the copy has marked them.
  const { unconfirmedFrom } = (latest ?? plan.point).header;
  if (unconfirmedFrom !== undefined) contested.push([unconfirmedFrom, Number.POSITIVE_INFINITY]);
  requireUndisputed(name, points, [...(latest?.header.abandoned ?? []), ...contested]);
  const exact = `specify --at ${timeText(name.timeMs)}`;
  if (skipped.length > 0) {
    throw rejected(
      `the restore point of ${timeText(skipped.at(-1)!.timeMs)} is partial, and the last complete one lacks its newer ` +
        `records; add --allow-partial to restore the partial one, or ${exact} for the complete one`,
    );
  }
  const isLast = points.at(-1)?.object === name.object;
  const unlisted = isLast ? yield* unlistedPointsProblem(bucket, name) : null;
  if (unlisted !== null) throw rejected(`${unlisted}. To restore without them, ${exact}`);
}

/** Checks the state that a running cluster has found of a topic. */
export function* requireUnambiguousTopic(node: BackupNode, found: FoundTopic, atMs: number | undefined): Task {
  const { name, topic, points, finals } = found;
  if (atMs === name.timeMs) return;
  // The listing may have points that this node has not applied yet.
  yield* node.syncMetadata();
  const { head } = node;
  const latest = head === null ? null : yield* unlessDamaged(node.point(head.object));
  const foreign = foreignPoints(points, head).map(({ round }): RoundRange => [round, round]);
  requireUndisputed(name, points, [...(latest?.header.abandoned ?? []), ...foreign]);
  const others = finals.filter(({ topicId }) => topicId !== topic.topicId);
  // A client re-creates a deleted topic at once, and the operator deletes that one to free the name.
  const isRecreated = others.length > 0 && !others.some((other) => continues(topic, other));
  if (atMs !== undefined || topic.deleted === undefined || !isRecreated) return;
  throw rejected(
    `several topics named ${topic.name} were deleted; specify --at ${timeText(name.timeMs)} for the last one, or ` +
      `--at ${timeText(others.at(-1)!.timeMs)} for the one before it. chronik backup list --deleted lists them all`,
  );
}

function requireUndisputed(chosen: PointName, points: readonly PointName[], disputed: readonly RoundRange[]): void {
  const isDisputed = ({ round }: PointName) => disputed.some(([first, last]) => first <= round && round <= last);
  if (!isDisputed(chosen)) return;
  const earlier = points.findLast((point) => point.isComplete && point.round < chosen.round && !isDisputed(point));
  const time = timeText(chosen.timeMs);
  throw rejected(
    `the restore point of ${time} may be from a copy of the cluster, or from a history that was rolled back; specify ` +
      `--at ${time} to restore it${earlier ? `, or --at ${timeText(earlier.timeMs)} for the last one before that` : ""}`,
  );
}
