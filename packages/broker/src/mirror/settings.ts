/** The entries of `MetadataImage.mirror`. They are stored as JSON, so members can only be added. */
import { ZERO_UUID } from "@chronik/kafka-protocol";
import { type MirrorPart, matchesPattern, selectsTopic } from "@chronik/kafka-protocol/internal";
import {
  type MetadataImage,
  MIRROR_SETTINGS,
  SCHEMAS_TOPIC,
  type TopicImage,
  type TopicMirror,
} from "../metadata/index.ts";

const PROMOTED_PREFIX = "promoted ";

/** See `operations/mirror.ts` in `@chronik/kafka-protocol`. */
export interface MirrorSettings {
  /** After `promoted`, the source is only watched for late writes. */
  readonly state: "following" | "stopped" | "promoted";
  readonly sourceClusterId: string;
  readonly topics: readonly string[];
  readonly excludedTopics: readonly string[];
  readonly skippedParts: readonly MirrorPart[];
  readonly bytesPerSecond: number;
  readonly keepsRecords: boolean;
  readonly sinceMs: number;
}

/** A topic that is no longer copied, even if it is deleted here. */
export interface PromotedTopic {
  readonly sourceTopicId: string;
  /** By partition, where the copy ended; −1 if that is unknown. Empty for schemas from a registry's API. */
  readonly endOffsets: readonly number[];
  /** Whether the source has been seen beyond these offsets. */
  readonly hasLateWrites?: true;
}

export type MirrorTopic = TopicImage & { readonly mirror: TopicMirror };

const parsed = new WeakMap<object, MirrorSettings>();

export function settingsOf({ mirror }: MetadataImage): MirrorSettings | null {
  return mirror === undefined
    ? null
    : parsed.getOrInsertComputed(mirror, () => JSON.parse(mirror.get(MIRROR_SETTINGS)!));
}

/** Returns the value for a command that must apply only while the settings are those of the image. */
export function expectedSettings({ mirror }: MetadataImage): string {
  return mirror?.get(MIRROR_SETTINGS) ?? "";
}

export function settingsEntry(settings: MirrorSettings): { name: string; value: string } {
  return { name: MIRROR_SETTINGS, value: JSON.stringify(settings) };
}

export function promotedTopics({ mirror }: MetadataImage): Map<string, PromotedTopic> {
  const entries = [...(mirror ?? [])].filter(([name]) => name.startsWith(PROMOTED_PREFIX));
  return new Map(entries.map(([name, value]) => [name.slice(PROMOTED_PREFIX.length), JSON.parse(value)]));
}

/** @param promoted Null removes the entry. */
export function promotedEntry(topic: string, promoted: PromotedTopic | null): { name: string; value: string } {
  return { name: PROMOTED_PREFIX + topic, value: promoted === null ? "" : JSON.stringify(promoted) };
}

/** @param key A local topic id and a group id. */
export function movedGroupEntryName(key: string): string {
  return `moved ${key}`;
}

/** Returns the read-only topics by name, including those that have stopped. */
export function mirrorTopics(image: MetadataImage): MirrorTopic[] {
  if (image.mirror === undefined) return [];
  const topics = [...image.topics.values()].filter((topic): topic is MirrorTopic => topic.mirror !== undefined);
  return topics.sort((one, other) => (one.name < other.name ? -1 : 1));
}

export function followedTopics(image: MetadataImage): MirrorTopic[] {
  return mirrorTopics(image).filter(({ mirror }) => mirror.stopReason === undefined);
}

/** Returns false for the topic that the controller fills instead of its leader; see `control/schemas.ts`. */
export function isFetched({ sourceTopicId }: Pick<TopicMirror, "sourceTopicId">): boolean {
  return sourceTopicId !== ZERO_UUID;
}

/**
 * Returns whether the settings ask for a topic. The topics of the source's own brokers count only if they are named.
 */
export function isSelected({ topics, excludedTopics, skippedParts }: MirrorSettings, name: string): boolean {
  if (excludedTopics.some((pattern) => matchesPattern(pattern, name))) return false;
  if (name === SCHEMAS_TOPIC) return !skippedParts.includes("schemas");
  return selectsTopic(topics, name);
}
