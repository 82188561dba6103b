/** This node's replicas: produce, fetch, replication, retention, compaction and repair. */

export { KeyHash } from "./compaction/key-hash.ts";
export { LogCleaner } from "./compaction/log-cleaner.ts";
export { DiskFetches } from "./fetch/disk-fetches.ts";
export { FetchBudget } from "./fetch/fetch-budget.ts";
export { FetchedPartition, type FetchRules, READ_COMMITTED } from "./fetch/fetched-partition.ts";
export { addPartitionHandlers } from "./handlers/add-handlers.ts";
export { LeaderHints } from "./leader-hint.ts";
export { findLed, findReadable, type PartitionLookup } from "./partition-lookup.ts";
export type {
  AddPartitions,
  AddPartitionsRequest,
  ConvertedBatch,
  ScheduleIntake,
  TopicPartition,
} from "./produce/ports.ts";
export { type AppendResult, type RoutedAppender, routedAppender } from "./produce/routed-appender.ts";
export { emptyBatch, kafkaBatchFraming } from "./replica/batch-framing.ts";
export { logEarlyAcks, logPossibleLoss, unsyncedReplicas } from "./replica/early-acks.ts";
export { FormerProducers } from "./replica/former-producers.ts";
export {
  type LogPosition,
  leaderEpochAt,
  type OpenTransaction,
  type TransactionOutcome,
} from "./replica/in-doubt-transactions.ts";
export { IsrProposals } from "./replica/isr-proposals.ts";
export type { AbortedTransaction } from "./replica/log-transactions.ts";
export { type LostMarker, readLostMarkers } from "./replica/lost-markers.ts";
export { OrderedWork } from "./replica/ordered-work.ts";
export type { Partition } from "./replica/partition.ts";
export { partitionConfig } from "./replica/partition-config.ts";
export type { PartitionConfig } from "./replica/partition-host.ts";
export {
  checkProducedBatch,
  type FramedBatch,
  type RejectedBatch,
  rejected,
  type SizeLimitsOf,
} from "./replica/produced-batch.ts";
export { ProducerExpiration } from "./replica/producer-expiration.ts";
export { producerSearch } from "./replica/producer-search.ts";
export { ProducerStates } from "./replica/producer-state.ts";
export { type RemoteTier, RemoteTierError } from "./replica/remote-tier.ts";
export { ReplicaManager } from "./replica/replica-manager.ts";
export type { ReplicaStats } from "./replica/replica-manager-options.ts";
export { RetentionSchedule } from "./replica/retention-schedule.ts";
export { configuredLimits, throttledFlows } from "./replica/throttle/throttled-flows.ts";
export { TieredLookup, type TieredPortions } from "./replica/tiered-lookup.ts";
export type { TransactionEnd } from "./replica/transaction-end.ts";
export { TruncatedReplicas } from "./replica/truncated-replicas.ts";
export type { Verification } from "./replica/verifications.ts";
export {
  type CorruptJournal,
  type CorruptReplica,
  NO_INTACT_SOURCE,
  type StorageFinding,
} from "./scrubber/findings.ts";
export { SCRUB_INTERVAL_MS, Scrubber } from "./scrubber/scrubber.ts";
export type { PartitionServices, RequestCounts } from "./services.ts";
