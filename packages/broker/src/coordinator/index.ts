/** The runtime of all coordinators: one shard for each led partition of an internal topic. */

export { compileRegex, type RegexError } from "./client-regex.ts";
export { CoordinatorError, invariant } from "./coordinator-error.ts";
export type { CoordinatorKind, CoordinatorShard, ShardSetup } from "./coordinator-kind.ts";
export { loggedBatch } from "./coordinator-log.ts";
export { CoordinatorRuntime } from "./coordinator-runtime.ts";
export { followLeadership, internalTopicDirectory, internalTopicLog } from "./internal-topic.ts";
export { partitionOfKey } from "./partition-of-key.ts";
export {
  PeerBatcher,
  type PeerBatcherOptions,
  type PeerBatchProtocol,
  type PeerRequestPorts,
  type RequestSequence,
  takeUpTo,
} from "./peer-batcher.ts";
export type {
  CoordinatorDirectory,
  CoordinatorEndpoint,
  CoordinatorLog,
  CoordinatorPorts,
  CoordinatorRecord,
  LedPartition,
  LoggedEnd,
  RuntimePorts,
  TransactionalProducer,
  VerifiedProducer,
} from "./ports.ts";
export { RegexScheduler } from "./regex-scheduler.ts";
export type { ShardState } from "./shard-state.ts";
export { type ShardWriter, storingError } from "./shard-writer.ts";
export { StampClock } from "./stamp-clock.ts";
