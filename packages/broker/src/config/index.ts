export { EXPECTED_SIZE } from "./cluster-size-config.ts";
export type { ConfigDefinition, ConfigProblem, ConfigType, ConfigValue, ParsedConfig } from "./config-definition.ts";
export { ConfigError } from "./config-error.ts";
export {
  CONFIG_SOURCE,
  type ConfigSource,
  type ConfigSynonym,
  type DescribedConfig,
  type DynamicConfigs,
  describeNodeConfigs,
  describeTopicConfigs,
} from "./describe-configs.ts";
export { effectiveTopicConfig } from "./effective-topic-config.ts";
export { type ForeignConfig, foreignNodeConfig } from "./foreign-node-configs.ts";
export { GROUP_CONFIGS, isGroupConfigName } from "./group-configs.ts";
export { whyValueIgnored } from "./ignored-values.ts";
export { canonicalAddress } from "./ip-address.ts";
export { isListenerConfig, LISTENER_PREFIX, prefixedConfig } from "./listener-configs.ts";
export { nearestName } from "./nearest-name.ts";
export {
  isNodeConfigName,
  NODE_CONFIG_SYNONYMS,
  NODE_CONFIGS,
  type NodeConfigName,
  type NodeConfigValues,
} from "./node-configs.ts";
export { closeSecurityNearMiss, isClientSecurityConfig, isSecurityConfig, securityNearMiss } from "./security-names.ts";
export { toShareGroupOptions } from "./share-group-options.ts";
export { isTopicConfigName, NODE_SYNONYMS, TOPIC_CONFIGS, type TopicConfigName } from "./topic-configs.ts";
