/**
 * The broker core, and the types of its options and ports. This entry point does not depend on Node.js. To start a
 * single broker, use [`startBroker`](#startbroker) from `@chronik/broker/node`.
 *
 * An invalid argument throws a `TypeError` that names it, and changes nothing:
 *
 * - Numbers must have the type `number`, and flags `boolean`, so convert values from `process.env`. Only the `port` of
 *   `startBroker` may be a string of digits.
 * - A property that would be ignored by mistake is an error: a misspelled name (`acl`), a name in the wrong object
 *   (`options.authorizer`, `options.superUsers`), a Kafka configuration name (`super.users`), or `sasl`, `ssl` or
 *   `tls`, also inside `security`. Unrelated properties are allowed, and so is a similar name next to the correct one.
 * - `undefined` selects the default. The exceptions are the options `scrubber` and `diskFreeWarningPercent` and the
 *   ports `allocate`, `hashing` and `onViolation`, which it turns off. If an option or a port is optional, `null` means
 *   the same as `undefined`.
 */

// Running a node

export type { StopVerdict } from "./controller/stop/stop-lease.ts";
export { BrokerError, type BrokerErrorCode, ForgottenError } from "./errors.ts";
export type { Endpoint } from "./metadata/image.ts";
export { BrokerNode, type BrokerNodeInit } from "./node/broker-node.ts";

// Options

export type {
  BootstrapUser,
  BrokerOptions,
  LogCleanerOptions,
  QuotaWindows,
  ShareGroupOptions,
} from "./config/broker-options.ts";
export type { NodeConfigMap, NodeConfigSetting } from "./config/describe-configs.ts";
export { STANDARD_TOPIC_CONFIG } from "./config/effective-topic-config.ts";
export type { TopicConfig } from "./config/topic-configs.ts";

// Ports: time, randomness and the network between nodes

export type {
  Address,
  BrokerPorts,
  Clock,
  PeerConnectionEvent,
  PeerNetwork,
  PeerRefusalEvent,
  Random,
  SkippingTime,
  Timers,
} from "./ports.ts";

// Ports: client connections and their requests

export type {
  ClientConnection,
  ClientSession,
  ConnectionLifetime,
  InterceptedRequest,
  InterceptRequest,
  ListenerSettings,
  RequestContext,
  RequestOrigin,
  RequestQuota,
  ResponseMemoryBudget,
} from "./ports.ts";

// Ports: authentication and authorization

export type {
  Authorizer,
  Credentials,
  DelegationTokenSecret,
  Hashing,
  HashName,
  ResourceOperation,
  ResourceType,
  SaslExchange,
  SaslProvider,
  SaslStep,
  ScramCredential,
} from "./ports.ts";

// Ports: validation, recompression and compaction of batches

export type {
  BatchJob,
  BatchJobResult,
  BatchJobRunner,
  BatchRecompressor,
  CompressionTarget,
  HashKey,
  JobRules,
  KeyTable,
  RecordsReader,
  SubjectDirectory,
} from "./ports.ts";

// Status, metrics, logging and tracing

export type { DiskStall } from "./controller/stall/disk-monitor.ts";
export type { Metric, MetricSource, Sample } from "./metrics/metric.ts";
export type {
  ClusterEvent,
  ClusterEventListener,
  LogFields,
  Logger,
  LogLevel,
  LogLevelControl,
  ProduceTrace,
  ProduceTracer,
  TracedBatch,
} from "./monitoring-ports.ts";
export { BrokerStats } from "./node/broker-stats.ts";
export type { NodeStanding } from "./node/standing.ts";
export type { NodeStatus, PartitionStatus } from "./node/status.ts";
export { observeBroker } from "./node/telemetry.ts";

// The log of a schema registry

export {
  type SchemaLog,
  SchemaLogError,
  type SchemaLogErrorCode,
  type SchemaLogPage,
  type SchemaLogPosition,
  type SchemaRecord,
} from "./schema-log/types.ts";

// Reading a data directory with `@chronik/wal`

export { kafkaBatchFraming } from "./partitions/replica/log/batch-framing.ts";
