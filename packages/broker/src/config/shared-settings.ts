/**
 * The node settings that decide for the whole cluster. Each node states the values that its own configuration has, and
 * {@link agreeOnSettings} derives from all statements the one value that every node uses (ADR 67).
 *
 * The agreement runs when a metadata command is applied, so a change to its rules, to the table or to one of the
 * defaults needs a feature level.
 */
import { NODE_CONFIGS, type NodeConfigName } from "./node-configs.ts";

/** Values in canonical form, by setting name. */
export type SettingValues = ReadonlyMap<string, string>;

export interface SharedSetting {
  /** The path of the value in `BrokerOptions`. Null if the value is read from `nodeConfigs`. */
  readonly option: string | null;
  /** Returns a value that is as safe as both. Absent if no value is safer than another. */
  readonly safer?: (one: string, other: string) => string;
  /** The value that has the same effect as the default, for a setting without one. */
  readonly unset?: string;
  /** Whether a node's statement counts. Default: all do. */
  readonly counts?: (statement: SettingValues) => boolean;
}

export const AUTHORIZER = "authorizer.class.name";
export const SUPER_USERS = "super.users";
export const ALLOW_EVERYONE = "allow.everyone.if.no.acl.found";
export const MIN_ISR = "min.insync.replicas";

/** A negative value means no limit. */
function larger(one: string, other: string): string {
  const limit = (text: string): number => (Number(text) < 0 ? Number.POSITIVE_INFINITY : Number(text));
  return limit(other) > limit(one) ? other : one;
}

function commonItems(separator: string): (one: string, other: string) => string {
  return (one, other) => {
    const others = other.split(separator);
    return one
      .split(separator)
      .filter((item) => others.includes(item))
      .join(separator);
  };
}

const disabled = (one: string, other: string): string => (one === "false" ? one : other);

export const SHARED_SETTINGS: ReadonlyMap<NodeConfigName, SharedSetting> = new Map<NodeConfigName, SharedSetting>([
  ["log.retention.ms", { option: "topicDefaults.retentionMs", safer: larger }],
  ["log.retention.bytes", { option: "topicDefaults.retentionBytes", safer: larger }],
  ["log.cleanup.policy", { option: "topicDefaults.cleanupPolicy", safer: commonItems(",") }],
  ["log.cleaner.delete.retention.ms", { option: "topicDefaults.compaction.deleteRetentionMs", safer: larger }],
  ["log.cleaner.min.compaction.lag.ms", { option: "topicDefaults.compaction.lagMsMin", safer: larger }],
  ["log.cleaner.max.compaction.lag.ms", { option: "topicDefaults.compaction.lagMsMax" }],
  ["offsets.retention.minutes", { option: "offsetsRetentionMinutes", safer: larger, unset: "-1" }],
  ["producer.id.expiration.ms", { option: "producerExpiration.idleMsMax", safer: larger }],
  ["transactional.id.expiration.ms", { option: "transactions.idExpirationMs", safer: larger }],
  ["remote.backup.retention.ms", { option: null, safer: larger }],
  ["delete.topic.enable", { option: "deletesTopics", safer: disabled }],

  [MIN_ISR, { option: "topicDefaults.minInsyncReplicas", safer: larger }],
  ["default.replication.factor", { option: "replicationFactorDefault", safer: larger, unset: "3" }],
  ["offsets.topic.replication.factor", { option: "offsetsTopicReplicationFactor", safer: larger }],
  ["transaction.state.log.replication.factor", { option: "transactions.topicReplicationFactor", safer: larger }],
  ["transaction.state.log.min.isr", { option: "transactions.topicMinInsyncReplicas", safer: larger }],
  ["share.coordinator.state.topic.replication.factor", { option: "shareGroups.topicReplicationFactor", safer: larger }],
  ["share.coordinator.state.topic.min.isr", { option: "shareGroups.topicMinInsyncReplicas", safer: larger }],

  // Any node describes these for a topic, but the leader enforces them.
  ["message.max.bytes", { option: "topicDefaults.messageBytesMax" }],
  ["log.message.timestamp.type", { option: "topicDefaults.messageTimestampType" }],
  ["log.message.timestamp.after.max.ms", { option: "topicDefaults.messageTimestampAfterMaxMs" }],
  ["log.message.timestamp.before.max.ms", { option: "topicDefaults.messageTimestampBeforeMaxMs" }],
  ["compression.type", { option: "topicDefaults.compression.type" }],

  // The first node that enables the authorizer does so for all, and must bring its other two settings with it.
  [AUTHORIZER, { option: null, safer: (one, other) => one || other, unset: "" }],
  [SUPER_USERS, { option: null, safer: commonItems(";"), unset: "", counts: (own) => own.has(SUPER_USERS) }],
  [
    ALLOW_EVERYONE,
    { option: null, safer: disabled, counts: (own) => Boolean(own.get(AUTHORIZER)) || own.has(ALLOW_EVERYONE) },
  ],
]);

/** Whether a leader's weaker value of the setting could lose records on all replicas. */
export function decidesForAllReplicas(name: string): boolean {
  return SHARED_SETTINGS.get(name as NodeConfigName)?.safer !== undefined;
}

/** Returns the value that a shared setting has if nothing sets it. */
export function unsetValue(name: NodeConfigName): string {
  return NODE_CONFIGS[name].default ?? SHARED_SETTINGS.get(name)!.unset!;
}

/**
 * Returns the cluster's values after a change of the statements. A setting is absent if it has its default because no
 * node states another value.
 *
 * - A safer value applies as soon as one node states it, and a weaker one only once every node does.
 * - A node that omits a setting inherits the cluster's value.
 * - If no node states a setting, it returns to its default, unless that is weaker.
 */
export function agreeOnSettings(before: SettingValues, statements: readonly SettingValues[]): SettingValues {
  const agreed = new Map<string, string>();
  for (const [name, { safer, counts = () => true }] of SHARED_SETTINGS) {
    const unset = unsetValue(name);
    const current = before.get(name) ?? unset;
    const values = statements.filter(counts).map((statement) => statement.get(name));
    const stated = values.filter((value) => value !== undefined);
    if (stated.length === 0) {
      // An empty cleanup policy is what remains of two different ones, and would never free any space.
      if (safer !== undefined && current !== "" && safer(unset, current) !== unset) agreed.set(name, current);
    } else if (safer === undefined) agreed.set(name, stated.includes(current) ? current : stated[0]!);
    else {
      const safest = values.map((value) => value ?? current).reduce(safer);
      if (safest !== unset || stated.includes(unset)) agreed.set(name, safest);
    }
  }
  return agreed;
}
