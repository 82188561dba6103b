/** Finds the final points of deleted topics, and waits for those that are not stored yet. */
import { deletedTopicsByName, type MetadataImage, type TopicImage, topicNamed } from "@chronik/broker/internal";
import { mapTasks, sleep, type Task } from "@chronik/wal/internal";
import type { Bucket } from "../bucket/bucket.ts";
import type { PointName } from "../bucket/catalog.ts";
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
 * @throws BackupError with the code `IN_PROGRESS` if it takes a while.
 */
export function* awaitFinalPoints(node: BackupNode, request: RestoreTopicRequest): Task<string[]> {
  const { topic: name, atMs } = request;
  const image = node.host.image();
  const isMeant = ({ deleted }: TopicImage) =>
    atMs === undefined || atMs === deleted!.timeMs || (atMs > deleted!.timeMs && topicNamed(image, name) === undefined);
  const warnings: string[] = [];
  for (const { topicId } of deletedTopicsByName(image).get(name)?.filter(isMeant) ?? []) {
    const error = yield* attempt(awaitPurge(node, { id: `${request.id} ${topicId}`, topicId }, name));
    if (!(error instanceof BackupError)) continue;
    if (!hasCode(error, "BACKUP_REJECTED")) throw error;
    const problem = `the backup lacks the last records of the deleted topic ${name}: ${error.message}`;
    if (request.allowPartial) warnings.push(problem);
    else throw rejected(`${problem}; remove that cause and try again, or add --allow-partial to restore what it has`);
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

/** Returns the final points of the deleted topics that had a name, oldest first. Skips damaged points. */
export function* finalPointsOf(bucket: Bucket, points: readonly PointName[], name: string): Task<FinalPoint[]> {
  const finals = points.filter(({ isFinal }) => isFinal);
  const found = yield* mapTasks(finals, POINTS_AT_ONCE, function* (point) {
    const deleted = (yield* unlessDamaged(Point.read(bucket, point.object)))?.header.deleted ?? [];
    return deleted.filter((topic) => topic.name === name).map((topic) => ({ ...topic, point }));
  });
  return found.flatMap((some) => some.sort((one, other) => one.timeMs - other.timeMs));
}

/** Returns the image in which a deleted topic has its name again, as have the others whose name is free. */
export function withDeletedTopic(image: MetadataImage, wanted: TopicImage): MetadataImage {
  let { topics, topicIdByName } = image;
  const latest = Array.from(deletedTopicsByName(image).values(), (namesakes) => namesakes.at(-1)!);
  for (const topic of [...latest.filter(({ name }) => !image.topicIdByName.has(name)), wanted]) {
    topics = topics.without(topicIdByName.get(topic.name) ?? "").with(topic.topicId, topic);
    topicIdByName = topicIdByName.with(topic.name, topic.topicId);
  }
  return { ...image, topics, topicIdByName };
}
