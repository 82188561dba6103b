/**
 * Released names that remain available from the main entry point. They are not taken from `internal.ts`, which would
 * make the main entry point depend on Node.js.
 */

export type { ConfigProblem, ParsedConfig } from "@chronik/kafka-protocol/internal";
export { nearestName } from "@chronik/kafka-protocol/internal";
export type { /** @deprecated Use `BootstrapUser`. */ BootstrapUser as FoundingUser } from "./config/broker-options.ts";
export type { ConfigDefinition, ConfigType, ConfigValue } from "./config/config-definition.ts";
export { ConfigError } from "./config/config-error.ts";
export {
  CONFIG_SOURCE,
  type ConfigSource,
  type ConfigSynonym,
  type DescribedConfig,
  type DynamicConfigs,
  describeNodeConfigs,
  describeTopicConfigs,
} from "./config/describe-configs.ts";
export { effectiveTopicConfig } from "./config/effective-topic-config.ts";
export { type ForeignConfig, foreignNodeConfig } from "./config/foreign-node-configs.ts";
export { canonicalAddress } from "./config/ip-address.ts";
export { isListenerConfig, LISTENER_PREFIX, prefixedConfig } from "./config/listener-configs.ts";
export {
  isNodeConfigName,
  NODE_CONFIG_SYNONYMS,
  NODE_CONFIGS,
  type NodeConfigName,
  type NodeConfigValues,
} from "./config/node-configs.ts";
export { isTopicConfigName, NODE_SYNONYMS, TOPIC_CONFIGS, type TopicConfigName } from "./config/topic-configs.ts";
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
  /** @deprecated Use `ConnectionLifetime`. */ ConnectionLifetime as ConnectionLife,
  /** @deprecated Use `ResponseMemoryBudget`. */ ResponseMemoryBudget as AnswerRoom,
  /** @deprecated Use `SaslExchange`. */ SaslExchange as SignInExchange,
  /** @deprecated Use `SaslProvider`. */ SaslProvider as SignIn,
  /** @deprecated Use `SaslStep`. */ SaslStep as SignInStep,
} from "./ports.ts";
export { /** @deprecated Not part of the public API. */ ConnectionPace } from "./requests/quotas/connection-pace.ts";
