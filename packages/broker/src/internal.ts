/** Internals that other Chronik packages use. They have no stability guarantee and may change in any release. */
export {
  type MovePlan,
  type PlanInput,
  type PlannedMove,
  type PlannedNode,
  type PlannedPartition,
  planMoves,
} from "./balance/plan-moves.ts";
export { connectionIncarnation } from "./cluster/quorum/incarnation.ts";
export { runBatchJob } from "./compaction/batch-job.ts";
export * from "./config/index.ts";
export { SUBJECT_PREFIX } from "./handlers/authorization/acls.ts";
export { checkVoters, toleratedFailures } from "./health/quorum-rules.ts";
export { LEADER_EPOCH_GAP } from "./inspect/advance-counters.ts";
export { DroppedBatches, type RestoredMarker } from "./inspect/dropped-batches.ts";
export { type TruncatedTransaction, TruncatedTransactions } from "./inspect/truncated-transactions.ts";
export { SAFE_VOTER_COUNT } from "./metadata/cluster-size.ts";
export { howToUnprotect } from "./metadata/deletion-protection.ts";
export { FEATURE_LEVEL } from "./metadata/feature-level.ts";
export { LimitedLog } from "./metadata/limited-log.ts";
export { type GivenTopicConfig, validateTopicConfigs } from "./metadata/validate-topic-configs.ts";
export { DurationHistogram } from "./metrics/duration-histogram.ts";
export { counter, gauge } from "./metrics/metric.ts";
export { DirectoryFormat } from "./node/directory-format.ts";
export { type LocalReplica, localReplicas } from "./node/local-replicas.ts";
export {
  decodeMetaProperties,
  FORMAT_NAME,
  foreignEntries,
  META_FILE,
  type MetaProperties,
  writeMetaProperties,
} from "./nodejs/directory-identity.ts";
export { SocketConnection } from "./nodejs/socket-connection.ts";
export { addLostMarkers, readLostMarkers } from "./partition/lost-markers.ts";
export { restoreRetained } from "./partition/retained-restore.ts";
export { THROTTLE_MARKER } from "./partition/throttle/marker.ts";
export { ConnectionPace } from "./session/quotas/connection-pace.ts";
