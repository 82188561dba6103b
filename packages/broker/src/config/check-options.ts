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
  oneOf,
  optional,
  secret,
  setOf,
  settings,
  unchecked,
} from "../checks.ts";
import type { Address } from "../ports.ts";
import type { BootstrapUser, BrokerOptions, QuotaWindows } from "./broker-options.ts";
import type { TopicConfig } from "./topic-configs.ts";

type Group<Name extends keyof BrokerOptions> = NonNullable<BrokerOptions[Name]>;

/** A duration, a size or a limit. */
const amount = atLeast(0);
/** A number of partitions, replicas or the like. */
const count = integer(1, INT32_MAX);
const address = members<Address>({ host: checkString, port: checkPort });
const windows = settings<QuotaWindows>({ count, sizeMs: atLeast(1) });

const topicDefaults = settings<TopicConfig>({
  minInsyncReplicas: count,
  segmentBytes: atLeast(1),
  segmentMs: atLeast(1),
  messageBytesMax: amount,
  flushMessages: atLeast(1),
  retentionMs: atLeast(Number.NEGATIVE_INFINITY),
  retentionBytes: atLeast(Number.NEGATIVE_INFINITY),
  localRetentionMs: optional(atLeast(-2)),
  localRetentionBytes: optional(atLeast(-2)),
  messageTimestampType: oneOf("CreateTime", "LogAppendTime"),
  messageTimestampAfterMaxMs: optional(amount),
  messageTimestampBeforeMaxMs: optional(amount),
  cleanupPolicy: setOf(oneOf("delete", "compact")),
  compaction: settings<TopicConfig["compaction"]>({
    dirtyRatioMin: amount,
    lagMsMin: amount,
    lagMsMax: amount,
    deleteRetentionMs: amount,
  }),
  compression: optional(
    settings<NonNullable<TopicConfig["compression"]>>({
      type: oneOf("producer", "uncompressed", "gzip", "snappy", "lz4", "zstd"),
      gzipLevel: integer(-1, 9),
      zstdLevel: integer(-131_072, 22),
    }),
  ),
});

const users = arrayOf(
  members<BootstrapUser>({
    name: checkName,
    mechanism: oneOf("SCRAM-SHA-256", "SCRAM-SHA-512"),
    iterations: count,
    salt: checkBytes,
    saltedPassword: checkBytes,
  }),
);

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
  earlierDirectoryIds: optional(arrayOf(checkString)),
  rack: nullable(checkString),
  machine: optional(checkNodeId),
  schemaRegistryUrl: optional(checkFunction),
  // `dataDirOf` checks whichever applies.
  dataDir: unchecked,
  dataFolder: unchecked,
  voters: arrayOf(checkNodeId),
  peering: settings<Group<"peering">>({
    address,
    voters: mapOf(checkNodeId, address),
    bootstrapServers: arrayOf(address),
    autoJoin: checkBoolean,
  }),
  bootstrapPolicy: optional(oneOf("majority", "all", "never")),
  topicDefaults,
  autoCreateTopics: checkBoolean,
  declaredTopics: optional(arrayOf(declaredTopic)),
  uncleanElections: optional(checkBoolean),
  deletesTopics: optional(checkBoolean),
  partitionCountDefault: count,
  replicationFactorDefault: nullable(count),
  acls: optional(
    settings<Group<"acls">>({ superUsers: setOf(checkString), allowsEveryoneWithoutAcl: optional(checkBoolean) }),
  ),
  offsetsTopicPartitionCount: count,
  offsetsTopicReplicationFactor: count,
  offsetsTopicSegmentBytes: integer(1),
  offsetsRetentionMinutes: amount,
  offsetsRetentionCheckIntervalMs: optional(amount),
  offsetMetadataBytesMax: amount,
  groupInitialRebalanceDelayMs: amount,
  groupSessionTimeoutMsMin: amount,
  groupSessionTimeoutMsMax: amount,
  groupSizeMax: amount,
  consumerGroups: settings<Group<"consumerGroups">>({
    assignors: optional(arrayOf(oneOf("uniform", "range"))),
    sessionTimeoutMs: amount,
    heartbeatIntervalMs: integer(0, INT32_MAX),
    sizeMax: amount,
    migrationPolicy: optional(oneOf("bidirectional", "upgrade", "downgrade", "disabled")),
  }),
  shareGroups: optional(
    settings<Group<"shareGroups">>({
      sessionTimeoutMs: optional(amount),
      heartbeatIntervalMs: optional(integer(0, INT32_MAX)),
      recordLockDurationMs: optional(integer(0, INT32_MAX)),
      deliveryCountLimit: optional(amount),
      recordLocksMax: optional(amount),
      releaseBackoffMsMax: optional(amount),
      sizeMax: optional(amount),
      sessionsMax: optional(amount),
      topicPartitionCount: optional(count),
      topicReplicationFactor: optional(count),
      topicMinInsyncReplicas: optional(count),
      topicSegmentBytes: optional(integer(1)),
      updatesPerSnapshot: optional(amount),
      deadLetterTopicPrefix: optional(checkString),
      autoCreateDeadLetterTopics: optional(checkBoolean),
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
  bootstrapUsers: optional(users),
  foundingUsers: optional(users),
  delegationTokens: optional(
    settings<Group<"delegationTokens">>({
      secretKey: secret("a non-empty string", (key) => typeof key === "string" && key !== ""),
      lifetimeMsMax: amount,
      expiryMs: amount,
      checkIntervalMs: amount,
    }),
  ),
  logCleaner: nullable(settings<Group<"logCleaner">>({ keyBytesMax: amount, backoffMs: amount })),
  scrubber: optional(
    settings<Group<"scrubber">>({ bytesPerSecond: amount, intervalMs: amount, stepBytes: optional(integer(1)) }),
  ),
  diskFreeWarningPercent: optional(amount),
  hasJournalDevice: optional(checkBoolean),
  journalCommitDelayMsMax: amount,
  requestBytesMax: amount,
  fetchSessionsMax: optional(amount),
  replicaSelector: optional(oneOf("leader", "rackAware")),
  queuedRequestBytesMax: optional(amount),
  queuedResponseBytesMax: optional(amount),
  quotaWindows: optional(settings<Group<"quotaWindows">>({ clients: windows, mutations: windows })),
  retentionCheckIntervalMs: amount,
  producerExpiration: settings<Group<"producerExpiration">>({ idleMsMax: amount, checkIntervalMs: amount }),
  replicaLagTimeMsMax: amount,
  brokerSessionTimeoutMs: amount,
  electionTimeoutMs: optional(amount),
  finalizeDelayMs: optional(amount),
  leaderImbalanceCheckIntervalMs: nullable(amount),
  nodeConfigs: mapOf(checkString, unchecked),
};

export const OPTION_NAMES: readonly string[] = Object.keys(OPTIONS);

export const checkOptions: Check = settings<BrokerOptions>(OPTIONS);
