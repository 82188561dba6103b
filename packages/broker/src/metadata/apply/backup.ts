import { errorCodes } from "@chronik/kafka-protocol";
import type { FinishRestore, RecordBackup, SetBackupNote } from "../command.ts";
import type { MetadataImage } from "../image.ts";
import { withOnlyTieredSegments } from "../sealed-records.ts";
import { mapPartitions } from "./election.ts";
import { accept, type Outcome, reject } from "./outcome.ts";

/** Commits a restore point. The comparison fences a former controller, whose point may refer to deleted objects. */
export function applyRecordBackup(image: MetadataImage, { previous, head, isFull }: RecordBackup): Outcome {
  if ((image.backupHead ?? "") !== previous) {
    return reject(image, errorCodes.INVALID_UPDATE_VERSION, "another restore point was committed in the meantime");
  }
  return accept({ ...(isFull ? mapPartitions(image, withOnlyTieredSegments) : image), backupHead: head });
}

export function applySetBackupNote(image: MetadataImage, { name, previous, value }: SetBackupNote): Outcome {
  const { backupNotes, ...rest } = image;
  if ((backupNotes?.get(name) ?? "") !== previous) {
    return reject(image, errorCodes.INVALID_UPDATE_VERSION, "the state of the backup has changed in the meantime");
  }
  const notes = new Map(backupNotes).set(name, value);
  if (value === "") notes.delete(name);
  return accept(notes.size === 0 ? rest : { ...rest, backupNotes: notes });
}

export function applyFinishRestore(image: MetadataImage, { topicId }: FinishRestore): Outcome {
  const topic = image.topics.get(topicId);
  if (topic === undefined) return reject(image, errorCodes.UNKNOWN_TOPIC_ID, `no topic with id ${topicId}`);
  const { restore, ...restored } = topic;
  if (restore === undefined) return accept(image);
  // A new map makes the replicas derive their configuration again.
  return accept({ ...image, topics: image.topics.with(topicId, { ...restored, configs: new Map(topic.configs) }) });
}
