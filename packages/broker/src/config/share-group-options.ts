import type { BrokerOptions, ShareGroupOptions } from "./broker-options.ts";
import type { ConfigValue } from "./config-definition.ts";
import { SHARE_CONFIGS } from "./share-configs.ts";

type Table = typeof SHARE_CONFIGS;
type Values = { readonly [Name in keyof Table]: ConfigValue<Table[Name]> };

/** Maps parsed node settings to options. */
export function toShareGroupOptions(values: Values): ShareGroupOptions {
  return {
    sessionTimeoutMs: values["group.share.session.timeout.ms"],
    heartbeatIntervalMs: values["group.share.heartbeat.interval.ms"],
    recordLockDurationMs: values["group.share.record.lock.duration.ms"],
    deliveryCountLimit: values["group.share.delivery.count.limit"],
    recordLocksMax: values["group.share.partition.max.record.locks"],
    releaseBackoffMsMax: values["group.share.max.release.backoff.ms"],
    sizeMax: values["group.share.max.size"],
    sessionsMax: values["group.share.max.share.sessions"],
    topicPartitionCount: values["share.coordinator.state.topic.num.partitions"],
    topicReplicationFactor: values["share.coordinator.state.topic.replication.factor"],
    topicMinInsyncReplicas: values["share.coordinator.state.topic.min.isr"],
    topicSegmentBytes: values["share.coordinator.state.topic.segment.bytes"],
    updatesPerSnapshot: values["share.coordinator.snapshot.update.records.per.snapshot"],
    deadLetterTopicPrefix: values["errors.deadletterqueue.topic.name.prefix"].trim(),
    autoCreateDeadLetterTopics: values["errors.deadletterqueue.auto.create.topics.enable"],
  };
}

const DEFAULTS = toShareGroupOptions(
  Object.fromEntries(
    Object.entries(SHARE_CONFIGS).map(([name, definition]) => {
      const parsed = definition.parse(definition.default);
      if (!parsed.ok) throw new Error(`the default of ${name} ${parsed.problem}`);
      return [name, parsed.value];
    }),
  ) as Values,
);

/** Returns the node's share group options, with Kafka's defaults for those that are not given. */
export function shareGroupOptions({ shareGroups }: Pick<BrokerOptions, "shareGroups">): ShareGroupOptions {
  const given = Object.entries(shareGroups ?? {}).filter(([, value]) => value !== undefined);
  return { ...DEFAULTS, ...Object.fromEntries(given) };
}
