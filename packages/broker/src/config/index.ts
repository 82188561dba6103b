/** Configuration definitions. */

export { ACCEPTED_RISKS, ACCEPTED_RISKS_CONFIG, type SettingRisk } from "./accepted-risks-config.ts";
export { ALLOW_ANONYMOUS } from "./access-configs.ts";
export { STANDARD_AUTHORIZER } from "./acl-configs.ts";
export { AGREED_CONFIGS, UNCLEAN_ELECTIONS } from "./agreed-configs.ts";
export { type AssignorName, DEFAULT_ASSIGNORS } from "./assignors-config.ts";
export { BATCH_BYTES_MAX, batchSizeProblem } from "./batch-size-limit.ts";
export type {
  AclOptions,
  BootstrapPolicy,
  BootstrapUser,
  BrokerOptions,
  LogCleanerOptions,
  ManagedUser,
  ManagedUsers,
  QuotaWindows,
  ScrubberOptions,
  TransactionOptions,
} from "./broker-options.ts";
export { checkOptions, normalizedOptions, OPTION_NAMES } from "./check-options.ts";
export { validateClientMetricsConfig } from "./client-metrics-configs.ts";
export { AWAIT_REPLICAS, AWAIT_REPLICAS_CONFIG, EXPECTED_SIZE, EXPECTED_SIZE_CONFIG } from "./cluster-size-config.ts";
export type { CompactionConfig } from "./compaction-config.ts";
export { INT_MAX, isLargeLong, isLargeNegativeLong, LONG_MAX, NO_LIMIT, splitList } from "./config-definition.ts";
export { ConfigError } from "./config-error.ts";
export { CORDONED_LOG_DIRS } from "./cordon-config.ts";
export {
  type DescribedConfig,
  type DynamicConfigs,
  describeClientMetrics,
  describeDefaultConfigs,
  describeDefaultProtection,
  describeGroupConfigs,
  describeLogger,
  describeMachine,
  describeNodeConfigs,
  describeSchemaRegistry,
  describeTopicConfigs,
  listedAsInKafka,
  type NodeConfigMap,
} from "./describe-configs.ts";
export {
  dynamicNodeConfig,
  isSecretConfig,
  isUnknownConfig,
  SHOWN_NODE_CONFIGS,
} from "./dynamic-node-configs.ts";
export {
  effectiveGroupTimeouts,
  ownGroupConfig,
  validateGroupConfig,
  validateGroupConfigs,
} from "./effective-group-config.ts";
export { effectiveTopicConfig, ownTopicConfig, STANDARD_TOPIC_CONFIG } from "./effective-topic-config.ts";
export { foreignNodeConfig } from "./foreign-node-configs.ts";
export { GROUP_CONFIGS, isGroupConfigName } from "./group-configs.ts";
export { FEATURE_LEVEL_HOLD, FINALIZE_DELAY_MS } from "./hold-config.ts";
export { whyValueIgnored } from "./ignored-values.ts";
export { canonicalAddress } from "./ip-address.ts";
export { isDynamicListenerConfig, LISTENER_PREFIX, listenerSettings } from "./listener-configs.ts";
export { NODE_CONFIG_SYNONYMS, NODE_CONFIGS, type NodeConfigName, type NodeConfigValues } from "./node-configs.ts";
export { CONFIG_RESOURCE } from "./resource-types.ts";
export { safetyNearMiss } from "./safety-names.ts";
export { SCHEDULE_JOBS_MAX } from "./schedule-configs.ts";
export { isSecurityConfig, securityNearMiss } from "./security-names.ts";
export { shareGroupOptions } from "./share-group-options.ts";
export { type ShareGroupSettings, shareGroupSettings } from "./share-group-settings.ts";
export {
  ownValue,
  REQUIRES_CREDENTIALS,
  SECURED_LISTENERS,
  type StartOptions,
  statedSettings,
  withSharedSettings,
} from "./shared-options.ts";
export {
  AUTHORIZER,
  agreeOnSettings,
  decidesForAllReplicas,
  MIN_ISR,
  type SettingValues,
  SHARED_SETTINGS,
  SUPER_USERS,
  unsetValue,
} from "./shared-settings.ts";
export { isSuperseded, SUPERSEDED } from "./superseded-config.ts";
export { THROTTLED_RATE_CONFIGS, THROTTLED_REPLICAS_CONFIGS } from "./throttle-configs.ts";
export {
  isTopicConfigName,
  NODE_SYNONYMS,
  type StoredCompression,
  TOPIC_CONFIGS,
  type TopicConfig,
  type TopicConfigName,
} from "./topic-configs.ts";
export { TOPIC_SETTINGS } from "./topic-settings.ts";
