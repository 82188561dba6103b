import { asciiBytes } from "../text.ts";
import type { EpochStart } from "./types.ts";

/*
 * Names and text files as Apache Kafka lays them out, so that its own tools can read a log folder.
 */

export const PARTITION_METADATA = "partition.metadata";
export const LEADER_EPOCH_CHECKPOINT = "leader-epoch-checkpoint";
/** What file systems allow. Names here are ASCII, so that these are characters too. */
const NAME_BYTES_MAX = 255;
const DELETED_SUFFIX = "-delete";
const ASIDE_SUFFIX = "-stray";
const RETAINED_SUFFIX = "-retained";

export type SegmentFileKind = "log" | "index" | "timeindex";

export const SEGMENT_FILE_KINDS: readonly SegmentFileKind[] = ["index", "timeindex", "log"];

export function segmentFileName(baseOffset: number, kind: SegmentFileKind): string {
  return `${String(baseOffset).padStart(20, "0")}.${kind}`;
}

/** What the names of files end with that are to replace others, one suffix for each replacement. */
export function replacementSuffix(replacement: number): string {
  return `.${replacement}.cleaned`;
}

const SEGMENT_FILE = /^\d{20}\.(log|index|timeindex)(\.\d+\.cleaned)?$/;

/** Whether a file holds the batches of a segment. */
export function isLogFileName(name: string): boolean {
  return /^\d{20}\.log$/.test(name);
}

/** Whether a file belongs to a segment, one that was to replace others included. */
export function isSegmentFileName(name: string): boolean {
  return SEGMENT_FILE.test(name);
}

/** The state that Kafka keeps beside a log, of its producers, as it was after all batches below an offset. */
export function snapshotFileName(endOffset: number): string {
  return `${String(endOffset).padStart(20, "0")}.snapshot`;
}

/** The offset in the name of a snapshot; null for any other file. */
export function snapshotOffset(name: string): number | null {
  return /^\d{20}\.snapshot$/.test(name) ? Number.parseInt(name, 10) : null;
}

/** Whether a log would give a file this name. */
export function isOwnFileName(name: string): boolean {
  const finished = name.replace(/\.tmp$/, "");
  if ([PARTITION_METADATA, LEADER_EPOCH_CHECKPOINT].includes(finished)) return true;
  return isSegmentFileName(name) || snapshotOffset(name) !== null;
}

const LEGAL_TOPIC = /^[a-zA-Z0-9._-]{1,249}$/;

/** The folder of a partition. @throws RangeError where the topic's name is not one that Kafka allows. */
export function partitionFolderName(topic: string, partition: number): string {
  if (!LEGAL_TOPIC.test(topic) || topic === "." || topic === "..") throw new RangeError(`illegal topic name: ${topic}`);
  if (!Number.isInteger(partition) || partition < 0) throw new RangeError(`illegal partition: ${partition}`);
  return `${topic}-${partition}`;
}

/** Whose folder it is, and what it is called where that is not `<topic>-<partition>`. */
export interface NamedFolder {
  readonly topic: string;
  readonly partition: number;
  readonly folderName?: string | undefined;
}

/** The name of a log's folder. */
export function logFolderName({ topic, partition, folderName }: NamedFolder): string {
  return folderName ?? partitionFolderName(topic, partition);
}

/** The name of a folder that cannot have Kafka's, since another one has it or it is too long. */
export function apartFolderName(name: string, stream: number): string {
  return withSuffix(name, `.${stream}`);
}

/** What the folder of a deleted partition is called until it is removed; `unique` are numbers. */
export function deletedFolderName(name: string, unique: string): string {
  return withSuffix(name, `.${unique}${DELETED_SUFFIX}`);
}

/** What the folder is called that keeps what a log does not know, or a whole log that nobody knows. */
export function asideFolderName(name: string, unique: string): string {
  return withSuffix(name, `.${unique}${ASIDE_SUFFIX}`);
}

/** Returns the name of a directory that holds a log from before a reset. */
export function retainedFolderName(name: string, unique: string): string {
  return withSuffix(name, `.${unique}${RETAINED_SUFFIX}`);
}

/** Whether the name was made by {@link retainedFolderName}. */
export function isRetainedFolderName(name: string): boolean {
  return name.endsWith(RETAINED_SUFFIX);
}

const DELETED_FOLDER = new RegExp(`\\.\\d+${DELETED_SUFFIX}$`);

/** Whether a folder has a name that {@link deletedFolderName} gave it. */
export function isDeletedFolderName(name: string): boolean {
  return DELETED_FOLDER.test(name);
}

export function isLegalName(name: string): boolean {
  return name.length <= NAME_BYTES_MAX;
}

/** The end of a long name makes room for the suffix, as with Kafka. */
function withSuffix(name: string, suffix: string): string {
  return name.slice(0, NAME_BYTES_MAX - suffix.length) + suffix;
}

/** The contents of `partition.metadata`. */
export function partitionMetadata(topicId: string): Uint8Array {
  return asciiBytes(`version: 0\ntopic_id: ${uuidText(topicId)}`);
}

/** The contents of `leader-epoch-checkpoint`. */
export function leaderEpochCheckpoint(epochs: readonly EpochStart[]): Uint8Array {
  const lines = epochs.map(({ epoch, startOffset }) => `${epoch} ${startOffset}\n`);
  return asciiBytes(`0\n${epochs.length}\n${lines.join("")}`);
}

const BASE64_URL = "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789-_";

/** 32 hexadecimal digits as Kafka prints a UUID: URL-safe base64 without padding. */
function uuidText(hex: string): string {
  let text = "";
  // Three digits are two characters; the last two digits are 8 bits, which leave 4 of the second character empty.
  for (let at = 0; at < hex.length; at += 3) {
    const digits = hex.slice(at, at + 3);
    const bits = Number.parseInt(digits, 16) << (4 * (3 - digits.length));
    text += BASE64_URL[bits >>> 6]! + BASE64_URL[bits & 63]!;
  }
  return text;
}
