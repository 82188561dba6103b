/**
 * What the metadata remembers of the schema registry's log, so that no loss of that log makes it issue an id again
 * (ADR 48).
 */
import { errorCodes } from "@chronik/kafka-protocol";
import { type Outcome, reject, SUCCESS } from "./apply/outcome.ts";
import type { RecordSchemaId } from "./command.ts";
import { isProtected } from "./deletion-protection.ts";
import { type MetadataImage, type TopicImage, topicNamed } from "./image.ts";
import { SCHEMAS_TOPIC } from "./internal-topics.ts";

/** How many ids are skipped if schemas may have been registered that this cluster does not know. */
export const SCHEMA_ID_GAP = 100_000;

/** Identifies the history of `_schemas`. It changes if the topic is recreated or may have lost records. */
export function schemaHistoryOf({ topicId, partitions }: TopicImage): string {
  const loss = partitions[0]!.unclean?.last;
  return loss ? `${topicId}@${loss.leaderEpoch}` : topicId;
}

/** An id of a history that has ended is rejected, because a registry may have issued it again in the next one. */
export function applyRecordSchemaId(image: MetadataImage, { history, highestId }: RecordSchemaId): Outcome {
  const topic = topicNamed(image, SCHEMAS_TOPIC);
  if (topic === undefined || schemaHistoryOf(topic) !== history) {
    return reject(image, errorCodes.INCONSISTENT_TOPIC_ID, `topic ${SCHEMAS_TOPIC} was deleted or has lost records`);
  }
  const isHigher = highestId > (image.highestSchemaId ?? 0);
  return { image: isHigher ? { ...image, highestSchemaId: highestId } : image, result: SUCCESS };
}

/** Whether a record from a client could change the meaning of an id that the built-in registry has issued or served. */
export function isReservedForRegistry(image: MetadataImage, topic: TopicImage): boolean {
  return image.highestSchemaId !== undefined && isProtected(topic);
}
