/**
 * Released names that remain available from the main entry point. They are not taken from `internal.ts`, which would
 * make the main entry point depend on Node.js.
 */

export { /** @deprecated Not part of the public API. */ connectionIncarnation } from "./cluster/quorum/incarnation.ts";
export { /** @deprecated Not part of the public API. */ runBatchJob } from "./compaction/batch-job.ts";
export type { /** @deprecated Use `BootstrapUser`. */ BootstrapUser as FoundingUser } from "./config/broker-options.ts";
export {
  /** @deprecated Not part of the public API. */ CONFIG_SOURCE,
  /** @deprecated Not part of the public API. */ type ConfigDefinition,
  /** @deprecated Not part of the public API. */ ConfigError,
  /** @deprecated Not part of the public API. */ type ConfigProblem,
  /** @deprecated Not part of the public API. */ type ConfigSource,
  /** @deprecated Not part of the public API. */ type ConfigSynonym,
  /** @deprecated Not part of the public API. */ type ConfigType,
  /** @deprecated Not part of the public API. */ type ConfigValue,
  /** @deprecated Not part of the public API. */ canonicalAddress,
  /** @deprecated Not part of the public API. */ type DescribedConfig,
  /** @deprecated Not part of the public API. */ type DynamicConfigs,
  /** @deprecated Not part of the public API. */ describeNodeConfigs,
  /** @deprecated Not part of the public API. */ describeTopicConfigs,
  /** @deprecated Not part of the public API. */ effectiveTopicConfig,
  /** @deprecated Not part of the public API. */ type ForeignConfig,
  /** @deprecated Not part of the public API. */ foreignNodeConfig,
  /** @deprecated Not part of the public API. */ isListenerConfig,
  /** @deprecated Not part of the public API. */ isNodeConfigName,
  /** @deprecated Not part of the public API. */ isTopicConfigName,
  /** @deprecated Not part of the public API. */ LISTENER_PREFIX,
  /** @deprecated Not part of the public API. */ NODE_CONFIG_SYNONYMS,
  /** @deprecated Not part of the public API. */ NODE_CONFIGS,
  /** @deprecated Not part of the public API. */ NODE_SYNONYMS,
  /** @deprecated Not part of the public API. */ type NodeConfigName,
  /** @deprecated Not part of the public API. */ type NodeConfigValues,
  /** @deprecated Not part of the public API. */ nearestName,
  /** @deprecated Not part of the public API. */ type ParsedConfig,
  /** @deprecated Not part of the public API. */ prefixedConfig,
  /** @deprecated Not part of the public API. */ TOPIC_CONFIGS,
  /** @deprecated Not part of the public API. */ type TopicConfigName,
} from "./config/index.ts";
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
export type {
  /** @deprecated Use `ConnectionLifetime`. */ ConnectionLifetime as ConnectionLife,
  /** @deprecated Use `ResponseMemoryBudget`. */ ResponseMemoryBudget as AnswerRoom,
  /** @deprecated Use `SaslExchange`. */ SaslExchange as SignInExchange,
  /** @deprecated Use `SaslProvider`. */ SaslProvider as SignIn,
  /** @deprecated Use `SaslStep`. */ SaslStep as SignInStep,
} from "./ports.ts";
export { /** @deprecated Not part of the public API. */ ConnectionPace } from "./session/quotas/connection-pace.ts";
