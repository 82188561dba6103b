/**
 * Released names that remain available from the main entry point. They are not taken from `internal.ts`, which would
 * make the main entry point depend on Node.js.
 */

export type {
  /** @deprecated Not part of the public API. */ ConfigProblem,
  /** @deprecated Not part of the public API. */ ParsedConfig,
} from "@chronik/kafka-protocol/internal";
export {
  /** @deprecated Not part of the public API. */ nearestName,
} from "@chronik/kafka-protocol/internal";
export type { /** @deprecated Use `BootstrapUser`. */ BootstrapUser as FoundingUser } from "./config/broker-options.ts";
export type {
  /** @deprecated Not part of the public API. */ ConfigDefinition,
  /** @deprecated Not part of the public API. */ ConfigType,
  /** @deprecated Not part of the public API. */ ConfigValue,
} from "./config/config-definition.ts";
export {
  /** @deprecated Not part of the public API. */ ConfigError,
} from "./config/config-error.ts";
export {
  /** @deprecated Not part of the public API. */ CONFIG_SOURCE,
  /** @deprecated Not part of the public API. */ type ConfigSource,
  /** @deprecated Not part of the public API. */ type ConfigSynonym,
  /** @deprecated Not part of the public API. */ type DescribedConfig,
  /** @deprecated Not part of the public API. */ type DynamicConfigs,
  /** @deprecated Not part of the public API. */ describeNodeConfigs,
  /** @deprecated Not part of the public API. */ describeTopicConfigs,
} from "./config/describe-configs.ts";
export {
  /** @deprecated Not part of the public API. */ effectiveTopicConfig,
} from "./config/effective-topic-config.ts";
export {
  /** @deprecated Not part of the public API. */ type ForeignConfig,
  /** @deprecated Not part of the public API. */ foreignNodeConfig,
} from "./config/foreign-node-configs.ts";
export {
  /** @deprecated Not part of the public API. */ canonicalAddress,
} from "./config/ip-address.ts";
export {
  /** @deprecated Not part of the public API. */ isListenerConfig,
  /** @deprecated Not part of the public API. */ LISTENER_PREFIX,
  /** @deprecated Not part of the public API. */ prefixedConfig,
} from "./config/listener-configs.ts";
export {
  /** @deprecated Not part of the public API. */ isNodeConfigName,
  /** @deprecated Not part of the public API. */ NODE_CONFIG_SYNONYMS,
  /** @deprecated Not part of the public API. */ NODE_CONFIGS,
  /** @deprecated Not part of the public API. */ type NodeConfigName,
  /** @deprecated Not part of the public API. */ type ReleasedNodeConfigValues as NodeConfigValues,
} from "./config/node-configs.ts";
export {
  /** @deprecated Not part of the public API. */ isTopicConfigName,
  /** @deprecated Not part of the public API. */ NODE_SYNONYMS,
  /** @deprecated Not part of the public API. */ TOPIC_CONFIGS,
  /** @deprecated Not part of the public API. */ type TopicConfigName,
} from "./config/topic-configs.ts";
export {
  /** @deprecated Not part of the public API. */ connectionIncarnation,
} from "./controller/quorum/incarnation.ts";
export {
  /** @deprecated Import from `@chronik/broker/recovery`. */ AdoptedMetadata,
  /** @deprecated Import from `@chronik/broker/recovery`. */ AdoptedProducers,
  /** @deprecated Import from `@chronik/broker/recovery`. */ type AdoptedTopic,
  /** @deprecated Import from `@chronik/broker/recovery`. */ type AdoptingNode,
  /** @deprecated Import from `@chronik/broker/recovery`. */ type DroppedConfig,
  /** @deprecated Import from `@chronik/broker/recovery`. */ type OpenTransaction,
  /** @deprecated Import from `@chronik/broker/recovery`. */ planRecovery,
  /** @deprecated Import from `@chronik/broker/recovery`. */ type RaftEntries,
  /** @deprecated Import from `@chronik/broker/recovery`. */ type RaftFrame,
  /** @deprecated Import from `@chronik/broker/recovery`. */ RaftFrameReader,
  /** @deprecated Import from `@chronik/broker/recovery`. */ type RecoveryPlan,
  /** @deprecated Use `RecoveryTarget` from `@chronik/broker/recovery`. */ type RecoveryTarget as RecoveryPlace,
  /** @deprecated Import from `@chronik/broker/recovery`. */ recoverQuorum,
  /** @deprecated Import from `@chronik/broker/recovery`. */ type StoredReplicas,
  /** @deprecated Import from `@chronik/broker/recovery`. */ storedNodes,
  /** @deprecated Import from `@chronik/broker/recovery`. */ storedReplicas,
} from "./inspect/index.ts";
export { /** @deprecated Not part of the public API. */ FEATURE_LEVEL } from "./metadata/feature-level.ts";
export {
  /** @deprecated Not part of the public API. */ type GivenTopicConfig,
  /** @deprecated Not part of the public API. */ validateTopicConfigs,
} from "./metadata/validate-topic-configs.ts";
export { /** @deprecated Not part of the public API. */ DurationHistogram } from "./metrics/duration-histogram.ts";
export {
  /** @deprecated Not part of the public API. */ counter,
  /** @deprecated Not part of the public API. */ gauge,
} from "./metrics/metric.ts";
export { /** @deprecated Not part of the public API. */ runBatchJob } from "./partitions/compaction/batch-job.ts";
export type {
  ClientTime,
  /** @deprecated Use `ConnectionLifetime`. */ ConnectionLifetime as ConnectionLife,
  /** @deprecated Use `ResponseMemoryBudget`. */ ResponseMemoryBudget as AnswerRoom,
  /** @deprecated Use `SaslExchange`. */ SaslExchange as SignInExchange,
  /** @deprecated Use `SaslProvider`. */ SaslProvider as SignIn,
  /** @deprecated Use `SaslStep`. */ SaslStep as SignInStep,
} from "./ports.ts";
export { /** @deprecated Not part of the public API. */ ConnectionPace } from "./requests/quotas/connection-pace.ts";
