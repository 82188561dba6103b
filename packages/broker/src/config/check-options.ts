/**
 * Checks the options of a node before it touches its data directory. The ranges exclude only what cannot work: tests
 * and simulations use values below the minimums of Kafka's configurations.
 */
import {
  arrayOf,
  atLeast,
  type Check,
  type Checks,
  checkBoolean,
  checkBytes,
  checkFunction,
  checkName,
  checkNodeId,
  checkPort,
  checkString,
  INT32_MAX,
  integer,
  mapOf,
  members,
  nullable,
  omissible,
  oneOf,
  rule,
  secret,
  setOf,
  settings,
  unchecked,
  withoutNulls,
} from "../checks.ts";
import type { Address } from "../ports.ts";
import type { BootstrapUser, BrokerOptions, ManagedUser, ManagedUsers, QuotaWindows } from "./broker-options.ts";
import { TOPIC_CONFIGS, TOPIC_MEMBERS, type TopicConfig, type TopicConfigName } from "./topic-configs.ts";

type Group<Name extends keyof BrokerOptions> = NonNullable<BrokerOptions[Name]>;

/** A duration, a size or a limit. */
const amount = atLeast(0);
/** A number of partitions, replicas or the like. */
const count = integer(1, INT32_MAX);
/** Half of the timeout must be at least one Raft tick (50 ms) longer than the heartbeat interval (150 ms). */
const electionTimeout = rule("a finite number of at least 400", (ms) => Number.isFinite(ms) && ms >= 400);
const address = members<Address>({ host: checkString, port: checkPort });
const windows = settings<QuotaWindows>({ count, sizeMs: atLeast(1) });

/** Accepts the values that a topic configuration parses to. Of a list or another object, only the type is checked. */
function topicValue(name: TopicConfigName): Check {
  const { parse, default: standard } = TOPIC_CONFIGS[name];
  const example = parse(standard);
  const type = example.ok && typeof example.value;
  return rule(
    `a valid value of ${name}`,
    (value) => typeof value === type && (type === "object" || parse(String(value)).ok),
  );
}

type RequiredMember = {
  [Key in keyof TopicConfig]-?: undefined extends TopicConfig[Key] ? never : Key;
}[keyof TopicConfig];

/** Adds a check for each member of `TopicConfig` that has none, derived from the definition of its configuration. */
function withDeclaredMembers(checks: Partial<Checks<TopicConfig>> & Record<RequiredMember, Check>): Check {
  const all: Record<string, Check> = { ...checks };
  for (const { name, group, key } of TOPIC_MEMBERS) {
    if (group === null) all[key] ??= omissible(topicValue(name));
  }
  return settings(all);
}

const topicDefaults = withDeclaredMembers({
  minInsyncReplicas: count,
  segmentBytes: atLeast(1),
  segmentMs: atLeast(1),
  messageBytesMax: amount,
  flushMessages: atLeast(1),
  retentionMs: atLeast(Number.NEGATIVE_INFINITY),
  retentionBytes: atLeast(Number.NEGATIVE_INFINITY),
  localRetentionMs: omissible(atLeast(-2)),
  localRetentionBytes: omissible(atLeast(-2)),
  messageTimestampType: oneOf("CreateTime", "LogAppendTime"),
  messageTimestampAfterMaxMs: omissible(amount),
  messageTimestampBeforeMaxMs: omissible(amount),
  cleanupPolicy: setOf(oneOf("delete", "compact")),
  compaction: settings<TopicConfig["compaction"]>({
    dirtyRatioMin: amount,
    lagMsMin: amount,
    lagMsMax: amount,
    deleteRetentionMs: amount,
  }),
  compression: omissible(
    settings<NonNullable<TopicConfig["compression"]>>({
      type: oneOf("producer", "uncompressed", "gzip", "snappy", "lz4", "zstd"),
      gzipLevel: integer(-1, 9),
      zstdLevel: integer(-131_072, 22),
    }),
  ),
});

const USER = {
  name: checkName,
  mechanism: oneOf("SCRAM-SHA-256", "SCRAM-SHA-512"),
  iterations: count,
  salt: checkBytes,
  saltedPassword: checkBytes,
};
const users = arrayOf(members<BootstrapUser>(USER));
const managedUsers = members<ManagedUsers>({
  users: arrayOf(members<ManagedUser>({ ...USER, saltPassword: checkFunction, hasPassword: checkFunction })),
  isComplete: checkBoolean,
});

const declaredTopic = settings<Group<"declaredTopics">[number]>({
  name: checkName,
  partitions: nullable(count),
  replicas: nullable(count),
  configs: arrayOf(members({ name: checkName, value: checkString })),
});

const OPTIONS: Checks<BrokerOptions> = {
  nodeId: checkNodeId,
  clusterId: checkName,
  incarnation: checkName,
  directoryId: checkName,
  earlierDirectoryIds: omissible(arrayOf(checkString)),
  rack: nullable(checkString),
  machine: omissible(checkNodeId),
  schemaRegistryUrl: omissible(checkFunction),
  // An empty path, as from an unset shell variable, would mean the working directory or the root.
  dataDir: checkName,
  voters: arrayOf(checkNodeId),
  peering: settings<Group<"peering">>({
    address,
    voters: mapOf(checkNodeId, address),
    bootstrapServers: arrayOf(address),
    autoJoin: checkBoolean,
  }),
  bootstrapPolicy: omissible(oneOf("majority", "all", "never")),
  securedListeners: omissible(arrayOf(checkString)),
  openListeners: omissible(arrayOf(checkString)),
  mayHaveUnlistedPeers: omissible(checkBoolean),
  clusterEvidence: omissible(checkString),
  topicDefaults,
  autoCreateTopics: checkBoolean,
  declaredTopics: omissible(arrayOf(declaredTopic)),
  uncleanElections: omissible(checkBoolean),
  deletesTopics: omissible(checkBoolean),
  partitionCountDefault: count,
  replicationFactorDefault: nullable(count),
  acls: omissible(
    settings<Group<"acls">>({ superUsers: setOf(checkString), allowsEveryoneWithoutAcl: omissible(checkBoolean) }),
  ),
  offsetsTopicPartitionCount: count,
  offsetsTopicReplicationFactor: count,
  offsetsTopicSegmentBytes: integer(1),
  offsetsRetentionMinutes: nullable(amount),
  offsetsRetentionCheckIntervalMs: omissible(amount),
  offsetMetadataBytesMax: amount,
  groupInitialRebalanceDelayMs: amount,
  groupSessionTimeoutMsMin: amount,
  groupSessionTimeoutMsMax: amount,
  groupSizeMax: amount,
  consumerGroups: settings<Group<"consumerGroups">>({
    assignors: omissible(arrayOf(oneOf("uniform", "range"))),
    sessionTimeoutMs: amount,
    heartbeatIntervalMs: integer(0, INT32_MAX),
    sizeMax: amount,
    migrationPolicy: omissible(oneOf("bidirectional", "upgrade", "downgrade", "disabled")),
  }),
  shareGroups: omissible(
    settings<Group<"shareGroups">>({
      sessionTimeoutMs: omissible(amount),
      heartbeatIntervalMs: omissible(integer(0, INT32_MAX)),
      recordLockDurationMs: omissible(integer(0, INT32_MAX)),
      deliveryCountLimit: omissible(amount),
      recordLocksMax: omissible(amount),
      releaseBackoffMsMax: omissible(amount),
      sizeMax: omissible(amount),
      sessionsMax: omissible(amount),
      topicPartitionCount: omissible(count),
      topicReplicationFactor: omissible(count),
      topicMinInsyncReplicas: omissible(count),
      topicSegmentBytes: omissible(integer(1)),
      updatesPerSnapshot: omissible(amount),
      deadLetterTopicPrefix: omissible(checkString),
      autoCreateDeadLetterTopics: omissible(checkBoolean),
    }),
  ),
  transactions: settings<Group<"transactions">>({
    timeoutMsMax: amount,
    abortIntervalMs: amount,
    idExpirationMs: amount,
    idExpirationIntervalMs: amount,
    topicPartitionCount: count,
    topicReplicationFactor: count,
    topicMinInsyncReplicas: count,
    topicSegmentBytes: integer(1),
  }),
  bootstrapUsers: omissible(users),
  managedUsers: omissible(managedUsers),
  delegationTokens: omissible(
    settings<Group<"delegationTokens">>({
      secretKey: secret("a non-empty string", (key) => typeof key === "string" && key !== ""),
      lifetimeMsMax: amount,
      expiryMs: amount,
      checkIntervalMs: amount,
    }),
  ),
  logCleaner: nullable(settings<Group<"logCleaner">>({ keyBytesMax: amount, backoffMs: amount })),
  scrubber: omissible(
    settings<Group<"scrubber">>({ bytesPerSecond: amount, intervalMs: amount, stepBytes: omissible(integer(1)) }),
  ),
  diskFreeWarningPercent: omissible(amount),
  hasJournalDevice: omissible(checkBoolean),
  journalCommitDelayMsMax: amount,
  requestBytesMax: amount,
  fetchBytesMax: omissible(atLeast(1)),
  fetchSessionsMax: omissible(amount),
  fetchSessionPartitionsMax: omissible(amount),
  aclDecisionsMax: omissible(amount),
  replicaSelector: omissible(oneOf("leader", "rackAware")),
  queuedRequestBytesMax: omissible(amount),
  queuedResponseBytesMax: omissible(amount),
  quotaWindows: omissible(settings<Group<"quotaWindows">>({ clients: windows, mutations: windows })),
  retentionCheckIntervalMs: amount,
  producerExpiration: settings<Group<"producerExpiration">>({ idleMsMax: amount, checkIntervalMs: amount }),
  replicaLagTimeMsMax: amount,
  brokerSessionTimeoutMs: amount,
  electionTimeoutMs: omissible(electionTimeout),
  finalizeDelayMs: omissible(amount),
  leaderImbalanceCheckIntervalMs: nullable(amount),
  nodeConfigs: mapOf(checkString, unchecked),
};

export const OPTION_NAMES: readonly string[] = Object.keys(OPTIONS);

export const checkOptions: Check = settings<BrokerOptions>(OPTIONS);

type NullableName = {
  [Name in keyof BrokerOptions]-?: null extends BrokerOptions[Name] ? Name : never;
}[keyof BrokerOptions];

const NULLABLE = Object.keys({
  rack: true,
  replicationFactorDefault: true,
  offsetsRetentionMinutes: true,
  logCleaner: true,
  leaderImbalanceCheckIntervalMs: true,
} satisfies Record<NullableName, true>);

/** Returns checked options in which every optional one that was `null` is `undefined`. */
export function normalizedOptions<Options extends object>(options: Options): Options {
  return withoutNulls(options, 2, NULLABLE);
}
