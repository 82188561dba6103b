/**
 * A small Kafka client. `Cluster` sends any request of `@chronik/kafka-protocol`; the other functions and classes take
 * a `Cluster` and add discovery, retries and error messages.
 */

export { parseDuration } from "@chronik/diagnostics";
export { AbortedTransactions, partitionOf } from "@chronik/kafka-protocol/internal";
// ACLs, quotas, delegation tokens and users.
export * from "./access/acl.ts";
export { addAcls, listAcls, removeAcls } from "./access/acls.ts";
export * from "./access/quotas.ts";
export * from "./access/tokens.ts";
export * from "./access/users.ts";
// Nodes that are down, and partitions that are not in sync.
export * from "./availability-findings.ts";
// Connections, errors and retries.
export { ClientError } from "./client-error.ts";
export { CLIENT_FINDING_DEFINITIONS, clientFinding, type HealthFinding } from "./client-findings.ts";
// TLS and SASL settings.
export { type ClientSettings, PLAINTEXT, type TlsSettings } from "./client-settings.ts";
export { Cluster, type Destination, isRetriableError, RETRY_TIMEOUT_MS, withDeadline, withRetries } from "./cluster.ts";
export { type BootstrapServer, parseBootstrapServers } from "./command-config/bootstrap-servers.ts";
export {
  type CommandConfig,
  type ConnectionOverrides,
  readCommandConfig,
} from "./command-config/read-command-config.ts";
export { type RegistrySettings, registrySettings, registryTlsOptions } from "./command-config/registry-settings.ts";
// Comparing clusters.
export { type CompareOptions, type CompareProgress, compareClusters } from "./compare/compare-clusters.ts";
export { COMPARED_PARTS, type ComparedPart, type Comparison, type ComparisonEntry } from "./compare/comparison.ts";
export { checkDistinctClusters } from "./compare/distinct-clusters.ts";
export type { SchemaSource } from "./compare/schemas.ts";
// Configurations and connections.
export * from "./configs/configs.ts";
export { type Advice, adviceForFile } from "./connection/advice.ts";
export { Connection, type RequestOptions } from "./connection/connection.ts";
export { FreshRead } from "./fresh-read.ts";
// Consumer groups and share groups.
export {
  checkOffsets,
  deleteOffsets,
  findInactiveGroup,
  offsetsToDelete,
  planOffsetReset,
  removeGroup,
  resetOffsets,
} from "./groups/group-changes.ts";
export {
  describeGroup,
  findGroup,
  type GroupDescription,
  type GroupState,
  linkTo,
  unknownGroup,
} from "./groups/group-description.ts";
export { consumedTopics, type GroupPositions, type PartitionLag, readLags } from "./groups/group-lag.ts";
export { GroupMember } from "./groups/group-member.ts";
export { commitOffsets, type GroupOffset, readCommitted } from "./groups/group-offsets.ts";
export {
  type GroupCoordinatorLink,
  type GroupMemberView,
  type GroupView,
  ownersOf,
  readGroupView,
} from "./groups/group-view.ts";
export { findGroups, groupsOn, hasOfflineGroups, type ListedGroup, OFFSETS_TOPIC } from "./groups/groups.ts";
// Cluster health.
export {
  type BackupReport,
  backupOf,
  type DiskUsage,
  diskOf,
  failedDirectory,
  findingsOf,
  formatFinding,
  fullDisk,
  type HealthReport,
  newestReport,
  rankFindings,
} from "./health.ts";
export { inTurn } from "./in-turn.ts";
export { isDiskLow } from "./low-disk.ts";
// Mirrors.
export * from "./mirror/mirror.ts";
export { readHealth, readNodeReport } from "./node-report.ts";
// Job queues.
export { checkUnambiguous } from "./queues/ambiguous-ids.ts";
export { ERROR_HEADER_PREFIX, jobIdIn, jobKeyOf, REQUEST_HEADERS, textOf } from "./queues/dead-letter-headers.ts";
export { checkLimit, findDeadLetterTopic, isRemaining, openLogs } from "./queues/dead-letter-log.ts";
export {
  countDeadLetters,
  type DeadLetter,
  findDeadLetter,
  readOldestDeadLetters,
} from "./queues/dead-letters.ts";
export { findDefaultGroups } from "./queues/default-group.ts";
export {
  cancelJob,
  cancelRetries,
  type DueTime,
  holdingRecord,
  jobIdRelease,
  rescheduleJob,
  writeChanges,
} from "./queues/delayed-job-changes.ts";
export { headersOf, isDelayedForAllGroups, readStoredJobs } from "./queues/delayed-jobs.ts";
export { discardDeadLetters } from "./queues/discard.ts";
export { drainQueue } from "./queues/drain.ts";
export { findJobOrOutcome } from "./queues/find-job-or-outcome.ts";
export { findQueues } from "./queues/find-queues.ts";
export { readSoon } from "./queues/inspection.ts";
export { JOB_STATES, type JobEntry, type JobState } from "./queues/job-entry.ts";
export { fixedKeepMs, isGeneratedId } from "./queues/job-ids.ts";
export { jobLossOfGroupDeletion, jobLossOfReset, jobLossOfTopicDeletion, jobLossOfTrim } from "./queues/job-loss.ts";
export type { JobPage } from "./queues/job-page.ts";
export { findJob, type ListJobsOptions, listJobs } from "./queues/jobs.ts";
export { NO_SCHEDULE_TOPIC, outcomeTopicOf, QUEUE_HEADERS, type QueueName, scheduleTopicOf } from "./queues/names.ts";
export { hasNoOffsetsTopic } from "./queues/offsets-topic.ts";
export { type OutcomeEntry, type OutcomeIndex, outcomeIndexOf } from "./queues/outcome-index.ts";
export {
  claimRecord,
  type JobOutcome,
  OUTCOME_STATES,
  type OutcomeState,
  outcomeRecord,
  parseOutcomeRecord,
} from "./queues/outcome-records.ts";
export { findOutcome, listOutcomes } from "./queues/outcomes.ts";
export type { PartialResult } from "./queues/partial-read.ts";
export { PartialRead } from "./queues/partial-read.ts";
export { isQueuePaused, setQueuePaused } from "./queues/pause.ts";
export {
  checkGroupExists,
  ESTIMATE_WARNING,
  groupWarning,
  OFFSET_RESET,
  type QueueCounts,
  queueCounts,
  SKIP_WARNING,
} from "./queues/queue-counts.ts";
export { type LedPartition, readOffsets, readQueueState } from "./queues/queue-state.ts";
export { readRecordPages } from "./queues/record-pages.ts";
export { redrive } from "./queues/redrive.ts";
export { removeJob } from "./queues/remove-job.ts";
export { mayBeCompacted, readCompaction, withGzipFallback } from "./queues/rewrite-job.ts";
export { listSchedules, type Schedule } from "./queues/schedules.ts";
export { idOf as idOfJob, POSITION, rangeFrom, readRanges } from "./queues/unfinished-jobs.ts";
export { findUnsafeCancellations, findUnsafeRemovals } from "./reassignments/dry-run.ts";
// Reassignments and leader elections.
export { electPartitionLeaders } from "./reassignments/elections.ts";
export { addedReplicas, listReassignments, type Reassignment } from "./reassignments/list.ts";
export { cancelReassignments, type ReassignmentOutcome, startReassignments } from "./reassignments/reassignments.ts";
export {
  type ReportedFinding,
  reportedFault,
  reportedStall,
} from "./reassignments/replica-findings.ts";
export { MoveThrottle } from "./reassignments/throttle.ts";
// Producing and consuming.
export {
  type ConsumedRecord,
  PartitionReader,
  type PartitionReaderOptions,
  type Position,
} from "./records/partition-reader.ts";
export type { ProducedRecord } from "./records/produced-batch.ts";
export { Producer } from "./records/producer.ts";
export { RecordSender, type SentRecord } from "./records/record-sender.ts";
export { isBufferFull, type RecordPosition } from "./records/send-buffer.ts";
export type { HttpCredentials, SaslClient } from "./sasl/exchange.ts";
export { oauthBearer } from "./sasl/oauth-bearer.ts";
export { plain } from "./sasl/plain.ts";
export { scram } from "./sasl/scram.ts";
export { readShareOffsets, shareOffsetsOn } from "./share/admin-offsets.ts";
// Share groups.
export { Backoff, pause } from "./share/backoff.ts";
export type { Acknowledgement, Delivery } from "./share/record-lock.ts";
export { ShareConsumer } from "./share/share-consumer.ts";
export { checkShareSupport } from "./share/share-request.ts";
export { findDeletableOffsets } from "./topics/deletable-offsets.ts";
// Offsets.
export { ISOLATION, type IsolationLevel } from "./topics/isolation.ts";
export { acknowledgeListedLosses, listLosses, type RecordLoss } from "./topics/losses.ts";
// Topics and partitions.
export { readMinInSync } from "./topics/min-in-sync.ts";
export { type OffsetGaps, readOffsetGaps } from "./topics/offset-gaps.ts";
export {
  OFFSET_SPECS,
  type OffsetSpec,
  offsetSpecProblem,
  parseOffsetSpec,
} from "./topics/offset-spec.ts";
export { describeClamps, describeTime, findTargets, offsetsOf, rejectPastEnd } from "./topics/offset-targets.ts";
export {
  EARLIEST,
  findAvailableOffsets,
  findOffsets,
  LATEST,
  type OffsetQuery,
  type OffsetResult,
  offsetsOnLeader,
  requestOffsets,
} from "./topics/offsets.ts";
export {
  comparePartitions,
  findPartitions,
  keyOf,
  selectPartitions,
  type TopicPartition,
  topicExists,
} from "./topics/partitions.ts";
export { findDeniedTopic, readTopicOperations } from "./topics/permissions.ts";
export * from "./topics/protection.ts";
export { type ReplicaSizes, readReplicaSizes, readReplicasOn } from "./topics/replica-sizes.ts";
export { addTopics, removeTopics } from "./topics/topic-changes.ts";
export { trimPartitions } from "./topics/trim.ts";
// Transactions.
export * from "./transactions/open-transactions.ts";
export * from "./transactions/transactions.ts";
export { requireSupport } from "./unsupported.ts";
export { within } from "./within.ts";
