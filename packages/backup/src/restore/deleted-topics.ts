/** Finds the final points of deleted topics, and waits for those that are not stored yet. */
import { deletedTopicsByName, type MetadataImage, type TopicImage, topicNamed } from "@chronik/broker/internal";
import { mapTasks, sleep, type Task } from "@chronik/wal/internal";
import type { Bucket } from "../bucket/bucket.ts";
import type { PointName } from "../bucket/catalog.ts";
import { mayContain } from "../bucket/deletion-filter.ts";
import { type DeletedTopic, Point } from "../bucket/point.ts";
import { BackupError, hasCode, rejected } from "../error.ts";
import type { RestoreTopicRequest } from "../messages.ts";
import type { BackupNode } from "../node.ts";
import { attempt, unlessDamaged } from "../task-errors.ts";

const POINTS_AT_ONCE = 16;
const POLL_MS = 50;
/** After this many, the client is told what it waits for, and repeats its request. */
const POLLS_MAX = 15;

/** A deleted topic and its final point. */
export interface FinalPoint extends DeletedTopic {
  readonly point: PointName;
}

/**
 * Waits until the deleted topics that the request may mean have their final points. An earlier point would lack their
 * last records. Returns warnings if the request accepts that.
 *
 * It also waits for those whose name the restored topic takes, to learn which offsets they have used.
 *
 * @throws BackupError with the code `IN_PROGRESS` if it takes a while.
 */
export function* awaitFinalPoints(node: BackupNode, request: RestoreTopicRequest): Task<string[]> {
  const { topic: name, atMs } = request;
  const image = node.host.image();
  const isMeant = ({ deleted }: TopicImage) =>
    atMs === undefined || atMs === deleted!.timeMs || (atMs > deleted!.timeMs && topicNamed(image, name) === undefined);
  const warnings: string[] = [];
  const byName = deletedTopicsByName(image);
  const meant = byName.get(name)?.filter(isMeant) ?? [];
  for (const topic of new Set([...meant, ...(byName.get(request.name) ?? [])])) {
    const { topicId } = topic;
    const error = yield* attempt(awaitPurge(node, { id: `${request.id} ${topicId}`, topicId }, topic.name));
    if (!(error instanceof BackupError)) continue;
    if (!hasCode(error, "BACKUP_REJECTED")) throw error;
    if (!meant.includes(topic)) continue;
    const problem = `the backup lacks the last records of the deleted topic ${name}: ${error.message}`;
    const advice =
      "if that is temporary, try again later. Otherwise add --allow-partial to restore what the backup has, and only " +
      "then run chronik backup discard";
    if (request.allowPartial) warnings.push(problem);
    else throw rejected(`${problem}; ${advice}`);
  }
  return warnings;
}

function* awaitPurge(node: BackupNode, request: { readonly id: string; readonly topicId: string }, name: string): Task {
  for (let polls = 1; ; polls++) {
    const { timeMs, waitsFor } = yield* node.ask(node.host.controllerId(), { kind: "now", ...request });
    if (timeMs !== null) return yield* node.syncMetadata();
    if (polls === POLLS_MAX) {
      const reason = waitsFor ?? "the upload is in progress";
      throw new BackupError("IN_PROGRESS", `waiting for the last records of the deleted topic ${name}: ${reason}`);
    }
    yield* sleep(POLL_MS);
  }
}

/** Whether the key of a point allows that it is the final one of a topic with this name, or this deletion time. */
export function mayBeFinalOf({ finalOf }: PointName, nameOrTimeMs: string | number): boolean {
  return finalOf !== undefined && mayContain(finalOf, nameOrTimeMs);
}

/**
 * Returns the deleted topics whose final points are among these, oldest first, and the damaged points that may be.
 *
 * @param name Default: topics of any name.
 */
export function* readFinalPoints(
  bucket: Bucket,
  points: readonly PointName[],
  name?: string,
): Task<{ finals: FinalPoint[]; damaged: PointName[] }> {
  const damaged: PointName[] = [];
  const wanted = points.filter((point) => (name === undefined ? point.finalOf : mayBeFinalOf(point, name)));
  const found = yield* mapTasks(wanted, POINTS_AT_ONCE, function* (point) {
    const stored = yield* unlessDamaged(Point.read(bucket, point.object));
    if (stored === null) damaged.push(point);
    const topics = stored?.header.deleted?.filter((topic) => name === undefined || topic.name === name) ?? [];
    return topics.map((topic) => ({ ...topic, point }));
  });
  return { finals: found.flatMap((some) => some.sort((one, other) => one.timeMs - other.timeMs)), damaged };
}

/** Returns the image in which a deleted topic has its name again, as have the others whose name is free. */
export function withDeletedTopic(image: MetadataImage, wanted: TopicImage): MetadataImage {
  const latest = Array.from(deletedTopicsByName(image).values(), (namesakes) => namesakes.at(-1)!);
  return withTopicsNamed(image, [...latest.filter(({ name }) => !image.topicIdByName.has(name)), wanted]);
}

/** Returns the image in which each of these topics has taken the place of any other of its name. */
export function withTopicsNamed(image: MetadataImage, added: readonly TopicImage[]): MetadataImage {
  let { topics, topicIdByName } = image;
  for (const topic of added) {
    topics = topics.without(topicIdByName.get(topic.name) ?? "").with(topic.topicId, topic);
    topicIdByName = topicIdByName.with(topic.name, topic.topicId);
  }
  return { ...image, topics, topicIdByName };
}
