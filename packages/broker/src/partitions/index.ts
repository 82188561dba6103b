/** This node's replicas: produce, fetch, replication, retention, compaction and repair. */

export { KeyHash } from "./compaction/key-hash.ts";
export { LogCleaner } from "./compaction/log-cleaner.ts";
export { volumeOf, volumeSizeOf } from "./disk-space-warning.ts";
export { DiskFetches } from "./fetch/disk-fetches.ts";
export { FetchBudget } from "./fetch/fetch-budget.ts";
export { FetchedPartition, type FetchRules, READ_COMMITTED } from "./fetch/fetched-partition.ts";
export { LeaderHints } from "./leader-hint.ts";
export { type MaintenanceSubsystem, maintenanceSubsystem, retentionSubsystem } from "./maintenance.ts";
export { findLed, findReadable, findTopic, forConsumer, type PartitionLookup } from "./partition-lookup.ts";
export { withRejectionTracking } from "./produce/intercepted-produce.ts";
export type {
  AddPartitions,
  AddPartitionsRequest,
  ConvertedBatch,
  RecordReport,
  ScheduleIntake,
  TopicPartition,
} from "./produce/ports.ts";
export type { AppendResult, RoutedAppender } from "./produce/routed-appender.ts";
export { appenderSubsystem, produceSubsystem } from "./produce/subsystem.ts";
export {
  appendCopies,
  type Batch,
  batchOf,
  endOffsetOf,
  inRuns,
  OFFSETS_PER_BATCH_MAX,
} from "./replica/append/copied-batches.ts";
export { OrderedWork } from "./replica/append/ordered-work.ts";
export { checkProducedBatch, type FramedBatch, type RejectedBatch, rejected } from "./replica/append/produced-batch.ts";
export { ReplicaManager } from "./replica/lifecycle/replica-manager.ts";
export type { ReplicaStats } from "./replica/lifecycle/replica-manager-options.ts";
export { emptyBatch, kafkaBatchFraming, neutralMarker } from "./replica/log/batch-framing.ts";
export { hasRemovedTombstones } from "./replica/log/removed-tombstones.ts";
export type { Partition } from "./replica/partition.ts";
export { partitionConfig, SEGMENT_SHARE } from "./replica/partition-config.ts";
export type { PartitionConfig } from "./replica/partition-host.ts";
export { ProducerStates } from "./replica/producers/producer-state.ts";
export type { RemoteTier } from "./replica/read/remote-tier.ts";
export { handleLookupError, TieredLookup } from "./replica/read/tiered-lookup.ts";
export { logEarlyAcks } from "./replica/recovery/early-acks.ts";
export type { RetentionLimit } from "./replica/retention/retention.ts";
export type { RetentionLimits } from "./replica/retention/retention-schedule.ts";
export { configuredLimits, throttledFlows } from "./replica/throttle/throttled-flows.ts";
export {
  type LogPosition,
  leaderEpochAt,
  type OpenTransaction,
  type TransactionOutcome,
} from "./replica/transactions/in-doubt-transactions.ts";
export type { AbortedTransaction } from "./replica/transactions/log-transactions.ts";
export { type LostMarker, readLostMarkers } from "./replica/transactions/lost-markers.ts";
export type { TransactionEnd } from "./replica/transactions/transaction-end.ts";
export type { Verification } from "./replica/transactions/verifications.ts";
export {
  type CorruptJournal,
  type CorruptReplica,
  NO_INTACT_SOURCE,
  type StorageFinding,
} from "./scrubber/findings.ts";
export { Scrubber } from "./scrubber/scrubber.ts";
export type { PartitionServices, ReplicaServices, RequestCounts } from "./services.ts";
export { type PartitionSubsystem, partitionSubsystem } from "./subsystem.ts";
