export { AbortedTransactions } from "./aborted-transactions.ts";
export { ClientError } from "./client-error.ts";
export { type ClientSettings, PLAINTEXT, type TlsSettings } from "./client-settings.ts";
export { Cluster, type Destination, isRetriableError, RETRY_TIMEOUT_MS, withRetries } from "./cluster.ts";
export { type CommandConfig, readCommandConfig } from "./command-config/read-command-config.ts";
export type { RequestOptions } from "./connection.ts";
export {
  describeGroup,
  findGroup,
  type GroupDescription,
  type GroupMemberDescription,
  type GroupState,
  unknownGroup,
} from "./group-description.ts";
export { GroupMember } from "./group-member.ts";
export { type CommittedOffset, commitOffsets, committedOn, readCommitted } from "./group-offsets.ts";
export { findGroups, groupsOn } from "./groups.ts";
export { ISOLATION, type IsolationLevel } from "./isolation.ts";
export { readMinInSync } from "./min-in-sync.ts";
export { OFFSET_SPECS, type OffsetSpec, parseOffsetSpec } from "./offset-spec.ts";
export {
  type ConsumedRecord,
  PartitionReader,
  type PartitionReaderOptions,
  type Position,
} from "./partition-reader.ts";
export { partitionOf } from "./partitioner.ts";
export {
  EARLIEST,
  findLeaders,
  findOffsets,
  findPartitions,
  keyOf,
  LATEST,
  lookUpPartitions,
  type OffsetQuery,
  type OffsetResult,
  offsetsOnLeader,
  requestOffsets,
  type TopicPartition,
  unknownTopic,
} from "./partitions.ts";
export { type ProducedRecord, Producer } from "./producer.ts";
export { decodeAssignment } from "./range-assignor.ts";
export { resolveOffsets } from "./resolve-offsets.ts";
export type { SaslClient } from "./sasl/exchange.ts";
export { plain } from "./sasl/plain.ts";
export { scram } from "./sasl/scram.ts";
export { within } from "./within.ts";
