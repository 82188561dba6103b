/** Internals that other Chronik packages use. They have no stability guarantee and may change in any release. */

export type {
  BackupHost,
  BackupOperations,
  BackupService,
  BackupStatus,
  GroupProgress,
  TierReader,
} from "./backup/ports.ts";
export { batchSizeProblem } from "./config/batch-size-limit.ts";
export { AWAIT_REPLICAS, EXPECTED_SIZE } from "./config/cluster-size-config.ts";
export { type ConfigDefinition, splitList } from "./config/config-definition.ts";
export { type DescribedConfig, describeNodeConfigs } from "./config/describe-configs.ts";
export { effectiveTopicConfig, nodeTopicDefaults } from "./config/effective-topic-config.ts";
export { foreignNodeConfig } from "./config/foreign-node-configs.ts";
export { GROUP_CONFIGS, isGroupConfigName } from "./config/group-configs.ts";
export { whyValueIgnored } from "./config/ignored-values.ts";
export { canonicalAddress } from "./config/ip-address.ts";
export { isListenerConfig, LISTENER_PREFIX, prefixedConfig } from "./config/listener-configs.ts";
export {
  isNodeConfigName,
  NODE_CONFIG_SYNONYMS,
  NODE_CONFIGS,
  type NodeConfigName,
  type NodeConfigValues,
} from "./config/node-configs.ts";
export { safetyNearMiss } from "./config/safety-names.ts";
export {
  closeSecurityNearMiss,
  isClientSecurityConfig,
  isSecurityConfig,
  securityNearMiss,
} from "./config/security-names.ts";
export { toShareGroupOptions } from "./config/share-group-options.ts";
export { SUPERSEDED } from "./config/superseded-config.ts";
export { isTopicConfigName, NODE_SYNONYMS, TOPIC_CONFIGS } from "./config/topic-configs.ts";
export { type PlanInput, type PlannedNode, type PlannedPartition, planMoves } from "./controller/balance/plan-moves.ts";
export { ManagedUsersPlanner } from "./controller/duties/managed-users.ts";
export { findEarlierReleases, HOW_TO_MIGRATE, needsMigration } from "./controller/quorum/earlier-release.ts";
export { connectionIncarnation } from "./controller/quorum/incarnation.ts";
export { MEMORY_FILE } from "./controller/raft/node-memory.ts";
export { command, createFinding, type Finding, topicArgument } from "./finding.ts";
export { FINDING_DEFINITIONS, type FindingDefinition } from "./finding-kinds.ts";
export { OffsetsReplay, type ReplayedTopic, ShareStateReplay } from "./groups/restore/progress-replay.ts";
export { RevivedOffsets } from "./groups/revived-offsets.ts";
export { checkVoters, toleratedFailures } from "./health/quorum-rules.ts";
export { LEADER_EPOCH_GAP } from "./inspect/advance-counters.ts";
export { decodeBackupImage, encodeBackupImage } from "./inspect/backup-image.ts";
export { configurationRisks, expectedAcls } from "./inspect/configuration-risks.ts";
export { DroppedBatches, type RestoredMarker, type UndecidedMarker } from "./inspect/dropped-batches.ts";
export { type RebuiltMetadata, rebuildMetadata } from "./inspect/rebuild-metadata.ts";
export { storedImage, storedPartitions } from "./inspect/stored-nodes.ts";
export { type TruncatedTransaction, TruncatedTransactions } from "./inspect/truncated-transactions.ts";
export { mapPartitions } from "./metadata/apply/election.ts";
export { SAFE_VOTER_COUNT } from "./metadata/cluster-size.ts";
export { deletedTopicsByName, storedTopic, storedTopics } from "./metadata/deleted-topics.ts";
export { FEATURE_LEVEL, LEVELS } from "./metadata/feature-level.ts";
export {
  ALL_NODES,
  EMPTY_IMAGE,
  type MetadataImage,
  NO_LEADER,
  type PartitionImage,
  type RestoreGap,
  type SealedRecords,
  type TopicImage,
  topicNamed,
} from "./metadata/image.ts";
export {
  isCoordinatorTopic,
  isProtectedByDefault,
  METADATA_TOPIC,
  OFFSETS_TOPIC,
  SCHEMAS_TOPIC,
  SHARE_STATE_TOPIC,
  TRANSACTIONS_TOPIC,
} from "./metadata/internal-topics.ts";
export { LimitedLog } from "./metadata/limited-log.ts";
export { firstLostOffset } from "./metadata/log-losses.ts";
export { findOpenedListener } from "./metadata/open-listeners.ts";
export { queueGroups } from "./metadata/queues.ts";
export { scheduleSource, scheduleTarget } from "./metadata/schedule-topics.ts";
export { SCHEMA_ID_GAP, schemaHistoryOf } from "./metadata/schema-ids.ts";
export { STATEMENT } from "./metadata/shared-settings.ts";
export { isTiered } from "./metadata/tiered-storage.ts";
export { DurationHistogram } from "./metrics/duration-histogram.ts";
export { counter, gauge } from "./metrics/metric.ts";
export type { MirrorSource, SourceConnection, SourceRegistry } from "./mirror/ports.ts";
export { mirrorSubsystem } from "./mirror/subsystem.ts";
export type { NodeAssembly } from "./node/assembly.ts";
export { assemblyOf } from "./node/broker-node.ts";
export { DirectoryFormat } from "./node/directory-format.ts";
export { type LocalReplica, localReplicas, schedulerOf } from "./node/local-replicas.ts";
export { rebuildLogs } from "./node/rebuild-logs.ts";
export {
  decodeMetaProperties,
  entriesInTheWay,
  FORMAT_NAME,
  foreignEntries,
  META_FILE,
  type MetaProperties,
  readEntries,
  readMetaText,
  validEntry,
  whyFormatIsNewer,
  writeMetaProperties,
} from "./nodejs/directory-identity.ts";
export { isUsedDirectory, repairIdentity } from "./nodejs/identity-repair.ts";
export { whyLinkIsEmpty } from "./nodejs/linked-journals.ts";
export { clientHostOf, SocketConnection } from "./nodejs/socket-connection.ts";
export { runBatchJob } from "./partitions/compaction/batch-job.ts";
export { SEGMENT_SHARE, volumeSizeOf } from "./partitions/index.ts";
export {
  appendCopies,
  type Batch,
  batchOf,
  endOffsetOf,
  inRuns,
  OFFSETS_PER_BATCH_MAX,
} from "./partitions/replica/append/copied-batches.ts";
export { emptyBatch, neutralMarker } from "./partitions/replica/log/batch-framing.ts";
export { hasRemovedTombstones } from "./partitions/replica/log/removed-tombstones.ts";
export type { Partition } from "./partitions/replica/partition.ts";
export {
  type BatchSearch,
  ONLY_EMPTY,
  type RemoteBatches,
  type RemoteFetch,
  type RemoteTier,
} from "./partitions/replica/read/remote-tier.ts";
export { restoreRetained } from "./partitions/replica/recovery/retained-restore.ts";
export type { LogPin } from "./partitions/replica/retention/log-pin.ts";
export {
  expiredPart,
  type IsExpired,
  type Retention,
  type RetentionLimit,
  withinLimit,
} from "./partitions/replica/retention/retention.ts";
export { leaderEpochAt } from "./partitions/replica/transactions/in-doubt-transactions.ts";
export { addLostMarkers, readLostMarkers } from "./partitions/replica/transactions/lost-markers.ts";
export { ConnectionPace } from "./requests/quotas/connection-pace.ts";
export { isProduce, summarizeRequest } from "./requests/session/batch-summaries.ts";
export { FrameError, FrameReader } from "./requests/session/frame-reader.ts";
export type { FramedInput, FramedSession, ReceivedFrame, ReceivedProgress } from "./requests/session/framed-input.ts";
export { encodeOutbox, outboxIn } from "./schedule/outbox-records.ts";
export {
  canceledKeyIn,
  decodeValue as decodeScheduledValue,
  jobIdIn as scheduledJobIdIn,
  KEYS as SCHEDULE_KEYS,
  type OutboxBatch,
  type Payload,
  type StoredJob,
  type StoredOutbox,
  type StoredRepeating,
  TYPES as SCHEDULE_TYPES,
} from "./schedule/stored-records.ts";
export { aclProblem } from "./security/authorization/acl-problems.ts";
export { SUBJECT_PREFIX } from "./security/authorization/acls.ts";
export { DenialLog } from "./security/authorization/denial-log.ts";
