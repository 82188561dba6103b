export type { BatchRun } from "./batch-reader.ts";
export { defaultSinkDelays, defaultSourceLimits, type SinkDelays, type SourceLimits } from "./limits.ts";
export type {
  Acknowledge,
  Batches,
  Diverged,
  PartitionKey,
  Refused,
  ReplicationMessage,
  Subscribe,
  ToFollower,
  ToLeader,
  Unsubscribe,
} from "./message.ts";
export type {
  Leading,
  ReplicaLog,
  ReplicationNetwork,
  SinkHost,
  SourceHost,
  SourceThrottle,
  TurnEnd,
} from "./ports.ts";
export { type LeaderOf, ReplicationSink } from "./sink.ts";
export { ReplicationSource } from "./source.ts";
