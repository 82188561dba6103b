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
 * Returns the image in which the topics whose final point this is have their names again. They keep `deleted`.
 *
 * The point is later than the deletion, so a client may have re-created a topic by then. The name goes to the topic
 * that had it at `atMs`. A topic that was deleted before that time returns only if its name is free.
 */
export function withRevivedTopics(image: MetadataImage, { header }: Point, atMs: number): MetadataImage {
  const finalIds = new Set(header.deleted?.map(({ topicId }) => topicId));
  const revived = [...deletedTopicsByName(image)].flatMap(([name, namesakes]) => {
    const latest = image.topicIdByName.has(name) ? undefined : namesakes.at(-1);
    const topic = namesakes.find(({ deleted }) => deleted!.timeMs >= atMs) ?? latest;
    return topic !== undefined && finalIds.has(topic.topicId) ? [topic] : [];
  });
  return withTopicsNamed(image, revived);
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
