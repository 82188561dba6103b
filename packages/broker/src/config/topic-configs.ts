/** The tables and types that are derived from the declarations in `topic-settings.ts`. */
import type { CleanupPolicy } from "./cleanup-policy.ts";
import type { CompactionConfig } from "./compaction-config.ts";
import type { ConfigValue } from "./config-definition.ts";
import { definitionsOf } from "./setting.ts";
import { TOPIC_SETTINGS } from "./topic-settings.ts";

type Declared = typeof TOPIC_SETTINGS;

/**
 * All topic configurations, under their Kafka names. Defaults come from the node configurations in
 * {@link NODE_SYNONYMS}.
 */
export const TOPIC_CONFIGS = definitionsOf(TOPIC_SETTINGS);

export type TopicConfigName = keyof typeof TOPIC_CONFIGS;

/** Maps a topic configuration to the node configuration that holds its default. Sorted, as backups store it. */
export const NODE_SYNONYMS = Object.fromEntries(
  (Object.keys(TOPIC_SETTINGS) as TopicConfigName[])
    .sort()
    .map((name) => [name, TOPIC_SETTINGS[name].nodeName])
    .filter(([, nodeName]) => nodeName !== null),
) as {
  readonly [Name in TopicConfigName as Declared[Name]["nodeName"] extends null
    ? never
    : Name]: Declared[Name]["nodeName"];
};

/** A member of {@link TopicConfig}, or of its member `group`, and the configuration that it holds. */
export interface TopicMember {
  readonly name: TopicConfigName;
  readonly group: string | null;
  readonly key: string;
}

export const TOPIC_MEMBERS: readonly TopicMember[] = Object.entries(TOPIC_SETTINGS).flatMap(([name, { member }]) => {
  if (member === null) return [];
  const [key, group = null] = member.split(".").reverse();
  return [{ name: name as TopicConfigName, group, key: key! }];
});

/** Optional, so that a program that builds a whole {@link TopicConfig} still compiles when a setting is added. */
type DeclaredMembers = {
  readonly [Name in TopicConfigName as Exclude<Declared[Name]["member"], null | `${string}.${string}`>]?: ConfigValue<
    Declared[Name]["definition"]
  >;
};

/** Compression settings for stored batches. */
export interface StoredCompression {
  readonly type: ConfigValue<(typeof TOPIC_CONFIGS)["compression.type"]>;
  readonly gzipLevel: number;
  readonly zstdLevel: number;
}

/** The effective configuration of a topic. An optional member that is omitted has the default of its configuration. */
export interface TopicConfig extends DeclaredMembers {
  // A new member comes from its declaration, and is not listed here.
  readonly minInsyncReplicas: number;
  readonly segmentBytes: number;
  readonly segmentMs: number;
  readonly messageBytesMax: number;
  /** Fewer than this many records may be acknowledged before they are on disk. */
  readonly flushMessages: number;
  /** −1 for no time limit. */
  readonly retentionMs: number;
  /** −1 for no size limit. */
  readonly retentionBytes: number;
  /** What a tiered topic keeps on the nodes' disks. Default: −2, which means the total retention. */
  readonly localRetentionMs?: number;
  readonly localRetentionBytes?: number;
  readonly messageTimestampType: ConfigValue<(typeof TOPIC_CONFIGS)["message.timestamp.type"]>;
  /** How far a record's timestamp may be from the leader's clock. Default: Kafka's. */
  readonly messageTimestampAfterMaxMs?: number;
  readonly messageTimestampBeforeMaxMs?: number;
  readonly cleanupPolicy: CleanupPolicy;
  /** Applies if `cleanupPolicy` includes `compact`. */
  readonly compaction: CompactionConfig;
  /** Compression of stored batches. Default: the producer's codec is retained. */
  readonly compression?: StoredCompression;
}

export function isTopicConfigName(name: string): name is TopicConfigName {
  return Object.hasOwn(TOPIC_CONFIGS, name);
}
