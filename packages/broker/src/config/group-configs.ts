import {
  booleanConfig,
  type ConfigDefinition,
  choiceConfig,
  intConfig,
  keptConfig,
  listConfig,
  longConfig,
  stringConfig,
} from "./config-definition.ts";

const NO_SHARE = "share groups are not supported.";
const NO_STREAMS = "streams groups are not supported.";

const keptInt = (standard: number, min: number, doc: string) => keptConfig(intConfig({ default: standard, min, doc }));
const keptBoolean = (standard: boolean, doc: string) => keptConfig(booleanConfig({ default: standard, doc }));

/** An ISO 8601 duration in days, hours, minutes and seconds. */
const DURATION = /^P(?!$)(\d+D)?(T(?!$)(\d+H)?(\d+M)?(\d+([.,]\d{0,9})?S)?)?$/i;

const offsetResetConfig: ConfigDefinition<string, string> = {
  ...stringConfig({ default: "latest", doc: NO_SHARE }),
  parse(text) {
    const value = text.trim();
    const duration = /^by_duration:(.*)$/.exec(value)?.[1] ?? "";
    if (value === "earliest" || value === "latest" || DURATION.test(duration)) return { ok: true, value };
    return { ok: false, problem: "must be earliest, latest or by_duration:PnDTnHnMn.nS" };
  },
};

/**
 * All group configurations, under their Kafka names. Those of share groups and streams groups are stored without
 * effect, as in a Kafka cluster that has these features disabled.
 */
export const GROUP_CONFIGS = {
  "consumer.assignment.interval.ms": keptInt(1000, 0, "assignments are computed without delay."),
  "consumer.assignor.offload.enable": keptBoolean(true, "assignments are computed on the event loop."),
  "consumer.heartbeat.interval.ms": intConfig({
    default: 5000,
    min: 1,
    doc: "The heartbeat interval for members that use the consumer group protocol, in milliseconds.",
  }),
  "consumer.session.timeout.ms": intConfig({
    default: 45_000,
    min: 1,
    doc: "The session timeout for members that use the consumer group protocol, in milliseconds.",
  }),
  "errors.deadletterqueue.copy.record.enable": keptBoolean(false, NO_SHARE),
  "errors.deadletterqueue.topic.name": keptConfig(stringConfig({ default: "", doc: NO_SHARE })),
  "share.assignment.interval.ms": keptInt(1000, 0, NO_SHARE),
  "share.assignor.offload.enable": keptBoolean(true, NO_SHARE),
  "share.auto.offset.reset": keptConfig(offsetResetConfig),
  "share.delivery.count.limit": keptInt(5, 2, NO_SHARE),
  "share.heartbeat.interval.ms": keptInt(5000, 1, NO_SHARE),
  "share.isolation.level": keptConfig(
    choiceConfig({ choices: ["read_committed", "read_uncommitted"], default: "read_uncommitted", doc: NO_SHARE }),
  ),
  "share.partition.max.record.locks": keptInt(2000, 100, NO_SHARE),
  "share.record.lock.duration.ms": keptInt(30_000, 1000, NO_SHARE),
  "share.renew.acknowledge.enable": keptBoolean(true, NO_SHARE),
  "share.session.timeout.ms": keptInt(45_000, 1, NO_SHARE),
  "streams.acceptable.recovery.lag": keptConfig(longConfig({ default: 10_000, min: 0, doc: NO_STREAMS })),
  "streams.assignment.interval.ms": keptInt(1000, 0, NO_STREAMS),
  "streams.assignor.name": keptConfig(stringConfig({ default: null, doc: NO_STREAMS })),
  "streams.assignor.offload.enable": keptBoolean(true, NO_STREAMS),
  "streams.heartbeat.interval.ms": keptInt(5000, 1, NO_STREAMS),
  "streams.initial.rebalance.delay.ms": keptInt(3000, 0, NO_STREAMS),
  "streams.num.standby.replicas": keptInt(0, 0, NO_STREAMS),
  "streams.num.warmup.replicas": keptInt(2, 0, NO_STREAMS),
  "streams.rack.aware.assignment.tags": keptConfig(listConfig({ default: "", doc: NO_STREAMS })),
  "streams.session.timeout.ms": keptInt(45_000, 1, NO_STREAMS),
  "streams.task.offset.interval.ms": keptInt(60_000, 1, NO_STREAMS),
};

export type GroupConfigName = keyof typeof GROUP_CONFIGS;

export function isGroupConfigName(name: string): name is GroupConfigName {
  return Object.hasOwn(GROUP_CONFIGS, name);
}

/** The configurations that Kafka marks as internal. They are described only if a group sets them. */
export const INTERNAL_GROUP_CONFIGS: ReadonlySet<string> = new Set<GroupConfigName>([
  "consumer.assignor.offload.enable",
  "share.assignor.offload.enable",
  "streams.acceptable.recovery.lag",
  "streams.assignor.offload.enable",
  "streams.num.warmup.replicas",
  "streams.task.offset.interval.ms",
]);

/** The node settings that limit what a group may set. */
export const GROUP_LIMIT_CONFIGS = {
  "group.consumer.min.session.timeout.ms": limitOf("minimum", "session.timeout.ms", 45_000),
  "group.consumer.max.session.timeout.ms": limitOf("maximum", "session.timeout.ms", 60_000),
  "group.consumer.min.heartbeat.interval.ms": limitOf("minimum", "heartbeat.interval.ms", 5000),
  "group.consumer.max.heartbeat.interval.ms": limitOf("maximum", "heartbeat.interval.ms", 15_000),
  "group.consumer.min.assignment.interval.ms": limitOf("minimum", "assignment.interval.ms", 0, 0),
  "group.consumer.max.assignment.interval.ms": limitOf("maximum", "assignment.interval.ms", 15_000, 0),
} as const;

function limitOf(side: string, setting: string, standard: number, min = 1): ConfigDefinition<number, string> {
  return intConfig({ default: standard, min, doc: `The ${side} consumer.${setting} that a group may set.` });
}
