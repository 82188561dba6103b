/** Brings deleted topics back in a cluster that is restored from their final point. */
import {
  deletedTopicsByName,
  type MetadataImage,
  OFFSETS_TOPIC,
  RevivedOffsets,
  type TopicImage,
} from "@chronik/broker/internal";
import { nextTurn, type Task } from "@chronik/wal/internal";
import { ChainReader } from "../bucket/chain-reader.ts";
import type { Point } from "../bucket/point.ts";
import { withTopicsNamed } from "./deleted-topics.ts";
import type { LogRestoreInit } from "./log-restore.ts";

/**
 * Returns the image in which the topics that were deleted from `atMs` on have their names again. They keep `deleted`.
 *
 * The point is later than the deletion, so a client may have re-created a topic by then. The name goes to the topic
 * that had it at `atMs`. That topic returns even if the point is not its final one: the topics of a queue are deleted
 * one after the other, and the final point of the last may already lack the first. A topic that was deleted before
 * `atMs` returns only if its name is free and this is its final point.
 */
export function withRevivedTopics(image: MetadataImage, point: Point, atMs: number): MetadataImage {
  const revived = [...deletedTopicsByName(image)].flatMap(([name, namesakes]) => {
    const latest = namesakes.at(-1)!;
    const returns = !image.topicIdByName.has(name) && isFinalPointOf(point, latest);
    return namesakes.find(({ deleted }) => deleted!.timeMs >= atMs) ?? (returns ? [latest] : []);
  });
  return withTopicsNamed(image, revived);
}

/** Whether the point is known to have all records of a deleted topic. */
export function isFinalPointOf({ header }: Point, { topicId }: TopicImage): boolean {
  return header.deleted?.some((each) => each.topicId === topicId) === true;
}

/** Returns the records that a log needs after its own, so that the groups have their offsets in the revived topics. */
export function* revivedOffsets(
  { bucket, chain, identity, committed }: Pick<LogRestoreInit, "bucket" | "chain" | "identity" | "committed">,
  revived: readonly TopicImage[],
): Task<NonNullable<LogRestoreInit["appended"]>> {
  if (revived.length === 0 || identity.topic !== OFFSETS_TOPIC) return [];
  const replay = new RevivedOffsets(revived);
  const reader = new ChainReader(bucket, chain);
  for (let next = yield* reader.next(); next !== null; next = yield* reader.next()) {
    for (const batch of next.batches) replay.add(batch);
    yield* nextTurn();
  }
  return replay.finish(committed);
}
