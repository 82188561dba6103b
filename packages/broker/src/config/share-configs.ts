import { booleanConfig, type ConfigDefinition, intConfig, stringConfig } from "./config-definition.ts";

function limitOf(side: string, setting: string, standard: number, min = 1): ConfigDefinition<number, string> {
  return intConfig({ default: standard, min, doc: `The ${side} share.${setting} that a group may set.` });
}

function lenient<Table extends Record<string, ConfigDefinition<unknown>>>(table: Table): Table {
  return Object.fromEntries(Object.entries(table).map(([name, one]) => [name, { ...one, lenient: true }])) as Table;
}

/** The node settings of share groups. An invalid one is only a warning, as the manual promises. */
export const SHARE_CONFIGS = lenient({
  "group.share.session.timeout.ms": intConfig({
    default: 45_000,
    min: 1,
    doc: "The session timeout for members of share groups, in milliseconds.",
  }),
  "group.share.heartbeat.interval.ms": intConfig({
    default: 5000,
    min: 1,
    doc: "The heartbeat interval for members of share groups, in milliseconds.",
  }),
  "group.share.record.lock.duration.ms": intConfig({
    default: 30_000,
    min: 1,
    doc: "The time in milliseconds after which a record that its consumer has not acknowledged is delivered again.",
  }),
  "group.share.delivery.count.limit": intConfig({
    default: 5,
    min: 1,
    max: 32_767,
    doc: "The maximum number of times that a record is delivered to a share group.",
  }),
  "group.share.partition.max.record.locks": intConfig({
    default: 2000,
    min: 1,
    doc: "The maximum number of in-flight records per share group and partition.",
  }),
  "group.share.max.size": intConfig({ default: 200, min: 1, doc: "The maximum number of members in a share group." }),
  "group.share.max.share.sessions": intConfig({
    default: 2000,
    min: 1,
    doc: "The maximum number of share sessions per node. A consumer has one on each node that it fetches from.",
  }),
  "group.share.min.session.timeout.ms": limitOf("minimum", "session.timeout.ms", 45_000),
  "group.share.max.session.timeout.ms": limitOf("maximum", "session.timeout.ms", 60_000),
  "group.share.min.heartbeat.interval.ms": limitOf("minimum", "heartbeat.interval.ms", 5000),
  "group.share.max.heartbeat.interval.ms": limitOf("maximum", "heartbeat.interval.ms", 15_000),
  "group.share.min.assignment.interval.ms": limitOf("minimum", "assignment.interval.ms", 0, 0),
  "group.share.max.assignment.interval.ms": limitOf("maximum", "assignment.interval.ms", 15_000, 0),
  "group.share.min.record.lock.duration.ms": limitOf("minimum", "record.lock.duration.ms", 15_000),
  "group.share.max.record.lock.duration.ms": limitOf("maximum", "record.lock.duration.ms", 60_000),
  "group.share.min.delivery.count.limit": limitOf("minimum", "delivery.count.limit", 2),
  "group.share.max.delivery.count.limit": intConfig({
    default: 10,
    min: 1,
    max: 32_767,
    doc: "The maximum share.delivery.count.limit that a group may set.",
  }),
  "group.share.min.partition.max.record.locks": limitOf("minimum", "partition.max.record.locks", 100),
  "group.share.max.partition.max.record.locks": limitOf("maximum", "partition.max.record.locks", 4000),
  "group.share.max.release.backoff.ms": intConfig({
    default: 60_000,
    min: 0,
    doc: "The maximum share.release.backoff.ms and share.release.backoff.max.ms that a group may set.",
  }),
  "share.coordinator.state.topic.num.partitions": intConfig({
    default: 50,
    min: 1,
    doc: "The number of partitions of __share_group_state. Applies when the first share group creates the topic.",
  }),
  "share.coordinator.state.topic.replication.factor": intConfig({
    default: 3,
    min: 1,
    max: 32_767,
    doc:
      "The replication factor of __share_group_state. Applies when the topic is created. If the cluster has " +
      "fewer nodes, the topic gets one replica per node and the remaining replicas as nodes join.",
  }),
  "share.coordinator.state.topic.min.isr": intConfig({
    default: 2,
    min: 1,
    max: 32_767,
    doc:
      "The min.insync.replicas value of __share_group_state. Applies when the topic is created, and is capped at " +
      "the current number of replicas.",
  }),
  "share.coordinator.state.topic.segment.bytes": intConfig({
    default: 104_857_600,
    min: 1,
    doc: "The segment size of __share_group_state in bytes. Pruning frees disk space in whole segments.",
  }),
  "share.coordinator.snapshot.update.records.per.snapshot": intConfig({
    default: 500,
    min: 0,
    max: 500,
    doc: "The number of updates to the state of a share partition between two snapshots.",
  }),
  "errors.deadletterqueue.topic.name.prefix": stringConfig({
    default: "dlq.",
    doc: "The prefix that the name of a dead-letter topic must have. If empty, any name is allowed.",
  }),
  "errors.deadletterqueue.auto.create.topics.enable": booleanConfig({
    default: false,
    doc: "Whether a missing dead-letter topic is created when the first record is written to it.",
  }),
});
