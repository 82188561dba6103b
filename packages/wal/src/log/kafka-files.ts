import { asciiBytes, asciiText } from "../text.ts";
import type { EpochStart } from "./types.ts";

/* File names and text files in Apache Kafka's layout, so that Kafka's tools can read a log directory. */

export const PARTITION_METADATA = "partition.metadata";
export const LEADER_EPOCH_CHECKPOINT = "leader-epoch-checkpoint";
/** The file system's name length limit. Names are ASCII, so bytes equal characters. */
const NAME_BYTES_MAX = 255;
const DELETED_SUFFIX = "-delete";
const STRAY_SUFFIX = "-stray";
const RETAINED_SUFFIX = "-retained";

export type SegmentFileKind = "log" | "index" | "timeindex";

export const SEGMENT_FILE_KINDS: readonly SegmentFileKind[] = ["index", "timeindex", "log"];

export function segmentFileName(baseOffset: number, kind: SegmentFileKind): string {
  return `${String(baseOffset).padStart(20, "0")}.${kind}`;
}

/** Suffix of the temporary files of one replacement. */
export function replacementSuffix(replacement: number): string {
  return `.${replacement}.cleaned`;
}

const SEGMENT_FILE = /^\d{20}\.(log|index|timeindex)(\.\d+\.cleaned)?$/;

/** Whether a file holds the batches of a segment. */
export function isLogFileName(name: string): boolean {
  return /^\d{20}\.log$/.test(name);
}

/** Whether a file belongs to a segment, including a replacement segment. */
export function isSegmentFileName(name: string): boolean {
  return SEGMENT_FILE.test(name);
}

/** Name of the producer state snapshot that covers all batches below an offset, as in Kafka. */
export function snapshotFileName(endOffset: number): string {
  return `${String(endOffset).padStart(20, "0")}.snapshot`;
}

/** Parses the offset in a snapshot file name. Returns null for other files. */
export function snapshotOffset(name: string): number | null {
  return /^\d{20}\.snapshot$/.test(name) ? Number.parseInt(name, 10) : null;
}

/** Whether this is a file name that a log uses. */
export function isOwnFileName(name: string): boolean {
  const finished = name.replace(/\.tmp$/, "");
  if ([PARTITION_METADATA, LEADER_EPOCH_CHECKPOINT].includes(finished)) return true;
  return isSegmentFileName(name) || snapshotOffset(name) !== null;
}

const LEGAL_TOPIC = /^[a-zA-Z0-9._-]{1,249}$/;

/**
 * Returns a partition's directory name.
 * @throws RangeError if the topic name is not valid in Kafka.
 */
export function partitionDirectoryName(topic: string, partition: number): string {
  if (!LEGAL_TOPIC.test(topic) || topic === "." || topic === "..") throw new RangeError(`illegal topic name: ${topic}`);
  if (!Number.isInteger(partition) || partition < 0) throw new RangeError(`illegal partition: ${partition}`);
  return `${topic}-${partition}`;
}

/** A partition, with its directory name if that is not `<topic>-<partition>`. */
export interface NamedDirectory {
  readonly topic: string;
  readonly partition: number;
  readonly folderName?: string | undefined;
}

/** Returns the name of a log's directory. */
export function logDirectoryName({ topic, partition, folderName }: NamedDirectory): string {
  return folderName ?? partitionDirectoryName(topic, partition);
}

/** Returns a unique directory name for a log whose Kafka name is taken or too long. */
export function uniqueDirectoryName(name: string, stream: number): string {
  return withSuffix(name, `.${stream}`);
}

/** Returns the name of a deleted partition's directory until its removal. `unique` is numeric. */
export function deletedDirectoryName(name: string, unique: string): string {
  return withSuffix(name, `.${unique}${DELETED_SUFFIX}`);
}

/** Returns the name of a directory that preserves unknown data from a log, or a whole unknown log. */
export function strayDirectoryName(name: string, unique: string): string {
  return withSuffix(name, `.${unique}${STRAY_SUFFIX}`);
}

/** Returns the name of a directory that holds a log from before a reset. */
export function retainedDirectoryName(name: string, unique: string): string {
  return withSuffix(name, `.${unique}${RETAINED_SUFFIX}`);
}

/** Whether the name was produced by {@link retainedDirectoryName}. */
export function isRetainedDirectoryName(name: string): boolean {
  return name.endsWith(RETAINED_SUFFIX);
}

const DELETED_DIRECTORY = new RegExp(`\\.\\d+${DELETED_SUFFIX}$`);

/** Whether the name was produced by {@link deletedDirectoryName}. */
export function isDeletedDirectoryName(name: string): boolean {
  return DELETED_DIRECTORY.test(name);
}

export function isLegalName(name: string): boolean {
  return name.length <= NAME_BYTES_MAX;
}

/** Shortens a long name to fit the suffix, as Kafka does. */
function withSuffix(name: string, suffix: string): string {
  return name.slice(0, NAME_BYTES_MAX - suffix.length) + suffix;
}

/** The contents of `partition.metadata`. */
export function partitionMetadata(topicId: string): Uint8Array {
  return asciiBytes(`version: 0\ntopic_id: ${uuidText(topicId)}`);
}

/** Reverses {@link partitionMetadata}. Returns null for other contents. */
export function topicIdOfMetadata(bytes: Uint8Array): string | null {
  const text = /^version: 0\ntopic_id: ([\w-]{21}[AQgw])$/.exec(asciiText(bytes))?.[1];
  return text === undefined ? null : Uint8Array.fromBase64(text, { alphabet: "base64url" }).toHex();
}

/** The contents of `leader-epoch-checkpoint`. */
export function leaderEpochCheckpoint(epochs: readonly EpochStart[]): Uint8Array {
  const lines = epochs.map(({ epoch, startOffset }) => `${epoch} ${startOffset}\n`);
  return asciiBytes(`0\n${epochs.length}\n${lines.join("")}`);
}

/** Formats 32 hex digits as Kafka prints a UUID: URL-safe base64 without padding. */
function uuidText(hex: string): string {
  return Uint8Array.fromHex(hex).toBase64({ alphabet: "base64url", omitPadding: true });
}
