/** The commands of the metadata log, how they apply, and the resulting image. */

export type { AccessChange } from "./access.ts";
export { hasAcknowledgedEarly, isStrict } from "./acknowledged-early.ts";
export { sharingWouldStopWrites } from "./apply/agree-on-settings.ts";
export { applyCommand } from "./apply/apply-command.ts";
export { PARTITION_COUNT_MAX } from "./apply/assignments.ts";
export { isSameConfigs } from "./apply/change-config.ts";
export { withoutTopic } from "./apply/delete-topic.ts";
export { awaitsPreferredLeader } from "./apply/elect-leaders.ts";
export { mapPartitions } from "./apply/election.ts";
export { electionConfigs, electionContext } from "./apply/election-configs.ts";
export { leastInSync, neededInSync } from "./apply/eligible-replicas.ts";
export { furtherReplicas } from "./apply/further-replicas.ts";
export { countMachines, type MachineNode, machineOf } from "./apply/machines.ts";
export { namedTwice } from "./apply/named-twice.ts";
export { SUCCESS } from "./apply/outcome.ts";
export type { RackedNode } from "./apply/rack-placement.ts";
export {
  awaitsVerification,
  originalReplicas,
  removesWithoutCopy,
  targetReplicas,
  towards,
  without,
} from "./apply/reassignment.ts";
export type { MetadataRules } from "./apply/rules.ts";
export { isRemoved } from "./apply/set-desired-role.ts";
export { validateTopicName } from "./apply/topic-name.ts";
export { awaitsOffers, awaitsUnclean, NO_COMPLETE_DIRECTORY, uncleanCandidates } from "./apply/unclean-election.ts";
export { awaitsComparison } from "./apply/unproven-replicas.ts";
export { partitionsOn } from "./apply/unregister-node.ts";
export { canWrite, whyUnwritable } from "./apply/unwritable-disks.ts";
export { awaitsReplicas, hasAwaitedReplicas } from "./awaited-replicas.ts";
export { ChangeLog } from "./change-log.ts";
export {
  type ClientQuota,
  clientQuotas,
  keyOfEntity,
  type QuotaEntity,
  type QuotaEntityType,
  type QuotaName,
  quotaKey,
} from "./client-quotas.ts";
export { expectedSize, missingVoters, SAFE_VOTER_COUNT } from "./cluster-size.ts";
export { brokerOn, brokersOn } from "./cluster-view.ts";
export {
  type AdvanceTieredStart,
  type AlterClientMetrics,
  type AlterGroupConfigs,
  type AlterMirror,
  type AlterNodeConfigs,
  type AlterTopicConfigs,
  byTopic,
  CONFIG_OPERATIONS,
  type CommandResult,
  type ConfigChange,
  type IsrRequest,
  type MetadataCommand,
  type OfferedReplica,
  type PartitionRejection,
  type Reassignment,
  type RegisterNode,
  type SetDesiredRole,
  type SetDiskFull,
  type TopicPartitions,
  type UnsyncedReplica,
} from "./command.ts";
export { levelOfConfig } from "./config-level.ts";
export { isCordoned } from "./cordoned-nodes.ts";
export { credentialsOf } from "./credentials.ts";
export {
  type DelegationToken,
  delegationToken,
  delegationTokenIds,
  ENTRIES_PER_TOKEN,
  isExpired,
  issueToken,
  removeToken,
  renewToken,
  revocationCount,
  withTokenRemovals,
} from "./delegation-tokens.ts";
export {
  anyNodeBacksUp,
  awaitsOutcome,
  backupMarkOf,
  deletedTopicsByName,
  storedTopic,
  storedTopics,
  withStoredTopics,
} from "./deleted-topics.ts";
export {
  inheritedRetention,
  isProtected,
} from "./deletion-protection.ts";
export { hasSameLeadership, type ImageDelta, imageDelta, mayHideRemoval } from "./delta.ts";
export { HOLD, isHeld, withPrecautionaryHold } from "./feature-hold.ts";
export { FEATURE_LEVEL, LEVELS, PREVIOUS_RELEASE } from "./feature-level.ts";
export {
  ALL_NODES,
  type DesiredRole,
  EMPTY_IMAGE,
  type Endpoint,
  isOnlyNode,
  type MetadataImage,
  type MirrorPosition,
  NO_LEADER,
  type NodeRegistration,
  type PartitionImage,
  type RestoreGap,
  type TopicId,
  type TopicImage,
  type TopicMirror,
  topicNamed,
} from "./image.ts";
export {
  builtInRetention,
  type InternalTopicOptions,
  isCoordinatorTopic,
  isInternalTopic,
  isProtectedByDefault,
  isPrunedTopic,
  METADATA_TOPIC,
  OFFSETS_TOPIC,
  SCHEMAS_TOPIC,
  SHARE_STATE_TOPIC,
  shownTopicConfigs,
  TRANSACTIONS_TOPIC,
  topicDefaults,
} from "./internal-topics.ts";
export { KAFKA_FEATURES, LEVEL_FEATURE } from "./kafka-features.ts";
export { LimitedLog } from "./limited-log.ts";
export { type AutoRebalanceConfig, LiveConfig } from "./live-config.ts";
export { logIgnoredConfigs } from "./log-ignored-configs.ts";
export {
  epochLimit,
  firstLostOffset,
  lastLossEpoch,
  type UnacknowledgedLoss,
  unacknowledgedLoss,
  withLoss,
} from "./log-losses.ts";
export {
  agreedNames,
  recordAgreement,
  stateUsers,
  type UserStatement,
  userAgreement,
  userStatement,
} from "./managed-users.ts";
export { MetadataLog } from "./metadata-log.ts";
export { METADATA_RULES } from "./metadata-rules.ts";
export {
  applyStopMirrorTopics,
  checkMirroredEntry,
  isMirrored,
  keepsOwnRecords,
  MIRROR_SETTINGS,
  mirroredConfigNames,
  mirroredKeys,
  mirrorViolation,
  withoutMirror,
} from "./mirror.ts";
export { findOpenedListener, requireCredentials } from "./open-listeners.ts";
export { partitionId } from "./partition-id.ts";
export {
  CLEAR_UPGRADE_STATE,
  clusterDefaults,
  hasUpgradeState,
  type PendingUpgrade,
  pendingUpgrade,
  type RaiseRequest,
  raiseRequest,
  setPendingUpgrade,
  setRaiseRequest,
  UPGRADE_STATE_NAMES,
} from "./pending-upgrade.ts";
export { type MapChange, PersistentMap } from "./persistent-map.ts";
export type { Metadata, ProposalSink } from "./ports.ts";
export { ProducerIds } from "./producer-ids.ts";
export { decodeProposal, encodeProposal } from "./proposal-codec.ts";
export { hasQueueDefaults, type QueueGroup, queueGroups } from "./queues.ts";
export { NO_NODE, nodeIdOf, raftIdOf } from "./raft-id.ts";
export { INDEX_GAP, mayFollowRecovery } from "./recovery-gap.ts";
export { replicasOfNode } from "./replicas-of-node.ts";
export { isRestoringGroups } from "./restored-topics.ts";
export { scheduleSource, scheduleTarget } from "./schedule-topics.ts";
export { isReservedForRegistry, SCHEMA_ID_GAP, schemaHistoryOf } from "./schema-ids.ts";
export { SCHEMA_BATCH_BYTES_MAX, schemasTopicRequest } from "./schemas-topic-request.ts";
export {
  credentialVersion,
  deletionCount,
  hasCredential,
  hasHadUsers,
  MECHANISM_NAMES,
  mechanismOf,
  readCredential,
  replacementCount,
  SCRAM_ITERATIONS,
  SCRAM_MECHANISMS,
  scramChanges,
  scramCredential,
  scramCredentialFrom,
  scramProblem,
  scramUsers,
  storedForm,
} from "./scram-credentials.ts";
export { tieredEndOffset } from "./sealed-records.ts";
export {
  expectedSettings,
  missingStatement,
  STATEMENT,
  setStatement,
  sharesSettings,
  statementOf,
  unsharedSettings,
} from "./shared-settings.ts";
export { decodeSnapshot, encodeSnapshot } from "./snapshot-codec.ts";
export { lastStoredImage, readOnlyMetadata, storedImages } from "./stored-images.ts";
export { propose, waitForImage } from "./tasks.ts";
export { isTiered, REMOTE_STORAGE, tieringConflict } from "./tiered-storage.ts";
export { type TokenPasswords, tokenPasswords } from "./token-passwords.ts";
export { REPLICATION_FACTOR_STANDARD, TopicCreator } from "./topic-creator.ts";
export { mayHaveCopiedDefaults } from "./topic-id.ts";
export { inheritsUncleanDefault } from "./unclean-default.ts";
export { validateTopicConfigs } from "./validate-topic-configs.ts";
