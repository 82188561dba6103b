/**
 * What the metadata knows of a mirror, and the commands that change it. The subsystem in `mirror/` does the copying.
 *
 * Invariant: a topic accepts the batches of its source exactly while it has `TopicImage.mirror`, and no others.
 */
import { errorCodes } from "@chronik/kafka-protocol";
import { type MirrorPart, RECORD_TOPIC_CONFIGS } from "@chronik/kafka-protocol/internal";
import type { AccessChange, AccessKind } from "./access.ts";
import { withAccess } from "./access-codec.ts";
import { applyAlterTopicConfigs } from "./apply/alter-topic-configs.ts";
import { applyCreatePartitions } from "./apply/create-partitions.ts";
import { accept, type Outcome, reject } from "./apply/outcome.ts";
import type { MetadataRules } from "./apply/rules.ts";
import type {
  AlterMirror,
  CommandResult,
  MirrorAccess,
  RecordMirrorPositions,
  StopMirrorTopics,
  UpdateMirrorTopic,
} from "./command.ts";
import { isProtected } from "./deletion-protection.ts";
import type { MetadataImage, TopicImage } from "./image.ts";
import { PersistentMap } from "./persistent-map.ts";

/** The entry of `MetadataImage.mirror` that every {@link AlterMirror} compares. */
export const MIRROR_SETTINGS = "settings";

/** Returns the error for a change that only the source of a mirror topic can make. */
export function mirrorViolation(topic: string): CommandResult {
  const message = `topic ${topic} is a read-only mirror; use its source, or run chronik mirror promote`;
  return { error: errorCodes.POLICY_VIOLATION, message };
}

/** Returns whether a mirror topic keeps the records that its source deletes. */
export function keepsOwnRecords(topic: TopicImage): boolean {
  return topic.mirror?.keepsRecords === true || isProtected(topic);
}

/** Returns the configurations of a mirror topic that follow those of its source. */
export function mirroredConfigNames(keepsRecords: boolean): readonly string[] {
  return keepsRecords
    ? RECORD_TOPIC_CONFIGS.filter((name) => !/^(retention|cleanup)\./.test(name))
    : RECORD_TOPIC_CONFIGS;
}

/** Returns whether a mirror copies this part of its source at present. */
export function isMirrored({ mirror }: MetadataImage, part: MirrorPart): boolean {
  const settings: { state?: string; skippedParts?: string[] } = JSON.parse(mirror?.get(MIRROR_SETTINGS) ?? "{}");
  return settings.state === "following" && settings.skippedParts?.includes(part) === false;
}

/** Returns the error for a local change of an ACL or a quota that the mirror would undo, or null. */
export function checkMirroredEntry(
  image: MetadataImage,
  kind: "acls" | "clientQuotas",
  key: string,
): CommandResult | null {
  const part = kind === "acls" ? "acls" : "quotas";
  if (!image.access.mirrored.has(markOf(kind, key)) || !isMirrored(image, part)) return null;
  const message = `the mirror would undo this; change it at the source, or run chronik mirror start --skip ${part}`;
  return { error: errorCodes.POLICY_VIOLATION, message };
}

/** Returns the keys of the entries that the mirror has copied. */
export function mirroredKeys({ access }: MetadataImage, kind: AccessKind): string[] {
  const prefix = markOf(kind, "");
  return [...access.mirrored.keys()].filter((key) => key.startsWith(prefix)).map((key) => key.slice(prefix.length));
}

function markOf(kind: AccessKind, key: string): string {
  return `${kind} ${key}`;
}

export function applyAlterMirror(image: MetadataImage, command: AlterMirror): Outcome {
  if (!hasSettings(image, command.expected)) return rejectOutdated(image);
  const { mirror: previous, ...rest } = image;
  const entries = new Map(command.replace ? [] : previous);
  for (const { name, value } of command.entries) {
    if (value === "") entries.delete(name);
    else entries.set(name, value);
  }
  let { topics } = image;
  for (const topicId of command.promoted) {
    const topic = topics.get(topicId);
    if (topic?.mirror !== undefined) topics = topics.with(topicId, withoutMirror(topic));
  }
  const highestSchemaId = Math.min((image.highestSchemaId ?? 0) + command.skippedSchemaIds, 2 ** 31 - 1);
  return accept({
    ...rest,
    topics,
    ...(entries.size > 0 && { mirror: entries }),
    ...(command.replace && { access: { ...image.access, mirrored: PersistentMap.of<string>() } }),
    ...(command.skippedSchemaIds > 0 && { highestSchemaId }),
  });
}

/** Returns the topic as an ordinary one. A new map makes the replicas derive their configuration again. */
export function withoutMirror({ mirror: _, ...topic }: TopicImage): TopicImage {
  return { ...topic, configs: new Map(topic.configs) };
}

export function applyUpdateMirrorTopic(
  image: MetadataImage,
  { configs, keepsRecords, ...command }: UpdateMirrorTopic,
  rules: MetadataRules,
): Outcome {
  const { topicId, partitionCount } = command;
  const before = image.topics.get(topicId);
  if (before?.mirror === undefined) return reject(image, errorCodes.UNKNOWN_TOPIC_ID, "the topic is no mirror");
  const changes = configs.map((config) => ({ ...config, operation: "set" as const }));
  let outcome = applyAlterTopicConfigs(image, { kind: "alterTopicConfigs", topicId, replace: false, changes }, rules);
  if (outcome.result.error === errorCodes.NONE && partitionCount > before.partitions.length) {
    outcome = applyCreatePartitions(outcome.image, { ...command, kind: "createPartitions", assignments: null });
  }
  if (outcome.result.error !== errorCodes.NONE) return { image, result: outcome.result };
  const { keepsRecords: _, ...mirror } = before.mirror;
  const after = withoutMirror(outcome.image.topics.get(topicId)!);
  const topic = { ...after, mirror: { ...mirror, ...(keepsRecords && { keepsRecords }) } };
  return accept({ ...outcome.image, topics: outcome.image.topics.with(topicId, topic) });
}

export function applyStopMirrorTopics(image: MetadataImage, { topicIds, reason }: StopMirrorTopics): Outcome {
  let { topics } = image;
  for (const topicId of topicIds) {
    const topic = topics.get(topicId);
    if (topic?.mirror === undefined || topic.mirror.stopReason !== undefined) continue;
    topics = topics.with(topicId, { ...topic, mirror: { ...topic.mirror, stopReason: reason } });
  }
  return accept({ ...image, topics });
}

export function applyRecordMirrorPositions(image: MetadataImage, command: RecordMirrorPositions): Outcome {
  let { topics } = image;
  for (const [topicId, recorded] of Map.groupBy(command.positions, (position) => position.topicId)) {
    const topic = topics.get(topicId);
    if (topic?.mirror === undefined) continue;
    const positions = new Map(topic.mirror.positions);
    for (const { topicId: _, partition, ...position } of recorded) {
      if (topic.partitions[partition]?.leaderEpoch !== position.leaderEpoch) continue;
      const known = positions.get(partition);
      // A proposal that has timed out can be applied after a later one.
      const isLate = known?.leaderEpoch === position.leaderEpoch && known.sourceEpoch > position.sourceEpoch;
      if (!isLate) positions.set(partition, position);
    }
    topics = topics.with(topicId, { ...topic, mirror: { ...topic.mirror, positions } });
  }
  return accept({ ...image, topics });
}

export function applyMirrorAccess(image: MetadataImage, { expected, changes }: MirrorAccess): Outcome {
  if (!hasSettings(image, expected)) return rejectOutdated(image);
  const marked = changes.flatMap(({ kind, key, value }): AccessChange[] => [
    { kind, key, value: value === "" ? key : value },
    { kind: "mirrored", key: markOf(kind, key), value: value === null ? null : "" },
  ]);
  return accept({ ...image, access: withAccess(image.access, marked) });
}

function hasSettings({ mirror }: MetadataImage, expected: string): boolean {
  return (mirror?.get(MIRROR_SETTINGS) ?? "") === expected;
}

function rejectOutdated(image: MetadataImage): Outcome {
  return reject(image, errorCodes.INVALID_UPDATE_VERSION, "the mirror was changed in the meantime");
}
