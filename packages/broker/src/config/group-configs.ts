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
import { QUEUE_GROUP_CONFIGS } from "./queue-configs.ts";
import { SHARE_CONFIGS } from "./share-configs.ts";

const NO_STREAMS = "streams groups are not supported.";

const keptInt = (standard: number, min: number, doc: string) => keptConfig(intConfig({ default: standard, min, doc }));
const keptBoolean = (standard: boolean, doc: string) => keptConfig(booleanConfig({ default: standard, doc }));

/** A share group's override of the node setting `group.<name>`, with the minimum that Kafka requires. */
function overrideOf(setting: ConfigDefinition<number, string>, min: number): ConfigDefinition<number, string> {
  return intConfig({ default: Number(setting.default), min, doc: setting.doc });
}

/** An ISO 8601 duration in days, hours, minutes and seconds. */
const BY_DURATION = /^P(?!$)(?:(\d+)D)?(?:T(?!$)(?:(\d+)H)?(?:(\d+)M)?(?:(\d+(?:[.,]\d{0,9})?)S)?)?$/i;

export type OffsetReset = "earliest" | "latest" | { readonly durationMs: number };

const offsetResetConfig: ConfigDefinition<OffsetReset, string> = {
  type: "string",
  default: "latest",
  doc: "Where a share group starts in a partition that it has not read: earliest, latest or by_duration:PnDTnHnMn.nS.",
  parse(text) {
    const value = text.trim();
    if (value === "earliest" || value === "latest") return { ok: true, value };
    const parts = BY_DURATION.exec(/^by_duration:(.*)$/.exec(value)?.[1] ?? "");
    if (parts === null) return { ok: false, problem: "must be earliest, latest or by_duration:PnDTnHnMn.nS" };
    const [days, hours, minutes, seconds] = parts.slice(1).map((part = "0") => Number(part.replace(",", ".")));
    const durationMs = Math.round((((days! * 24 + hours!) * 60 + minutes!) * 60 + seconds!) * 1000);
    return { ok: true, value: { durationMs: Math.min(durationMs, Number.MAX_SAFE_INTEGER) } };
  },
};

const deadLetterTopicConfig: ConfigDefinition<string, string> = {
  type: "string",
  default: "",
  doc: "The topic for a share group's records that are rejected or reach the delivery limit. If empty, there is none.",
  parse(text) {
    const value = text.trim();
    return value.startsWith("__") ? { ok: false, problem: "must not start with __" } : { ok: true, value };
  },
};

/**
 * All group configurations, under their Kafka names. Those of streams groups are stored without effect, as in a Kafka
 * cluster that has this feature disabled.
 */
export const GROUP_CONFIGS = {
  ...QUEUE_GROUP_CONFIGS,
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
  "errors.deadletterqueue.copy.headers.enable": booleanConfig({
    default: false,
    doc: "Whether a dead letter that contains the key and value of the record that failed also contains its headers.",
  }),
  "errors.deadletterqueue.copy.record.enable": booleanConfig({
    default: false,
    doc: "Whether a dead letter contains the key and value of the record that failed.",
  }),
  "errors.deadletterqueue.topic.name": deadLetterTopicConfig,
  "share.assignment.interval.ms": keptInt(1000, 0, "assignments are computed without delay."),
  "share.assignor.offload.enable": keptBoolean(true, "assignments are computed on the event loop."),
  "share.auto.offset.reset": offsetResetConfig,
  "share.delivery.count.limit": overrideOf(SHARE_CONFIGS["group.share.delivery.count.limit"], 2),
  "share.heartbeat.interval.ms": overrideOf(SHARE_CONFIGS["group.share.heartbeat.interval.ms"], 1),
  "share.isolation.level": choiceConfig({
    choices: ["read_committed", "read_uncommitted"],
    default: "read_uncommitted",
    doc:
      "Whether a share group skips aborted records and waits for open transactions (read_committed) or not. " +
      "On a job queue, the default is read_committed.",
  }),
  "share.partition.max.record.locks": overrideOf(SHARE_CONFIGS["group.share.partition.max.record.locks"], 100),
  "share.record.lock.duration.ms": overrideOf(SHARE_CONFIGS["group.share.record.lock.duration.ms"], 1000),
  "share.release.backoff.max.ms": intConfig({
    default: 60_000,
    min: 0,
    doc: "The longest delay of a released record in the exponential mode, in milliseconds.",
  }),
  "share.release.backoff.mode": choiceConfig({
    choices: ["off", "fixed", "exponential"],
    default: "off",
    doc: "How the next delivery of a released record is delayed: off, fixed, or exponential in its delivery count.",
  }),
  "share.release.backoff.ms": intConfig({
    default: 2000,
    min: 0,
    doc: "The delay of a released record in fixed mode, and its first delay in exponential mode, in milliseconds.",
  }),
  "share.renew.acknowledge.enable": booleanConfig({
    default: true,
    doc: "Whether the members of a share group may renew the locks on their records.",
  }),
  "share.session.timeout.ms": overrideOf(SHARE_CONFIGS["group.share.session.timeout.ms"], 1),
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
} as const;

export type GroupConfigName = keyof typeof GROUP_CONFIGS;

export function isGroupConfigName(name: string): name is GroupConfigName {
  return Object.hasOwn(GROUP_CONFIGS, name);
}

/** Returns whether the name is one of KIP-1395, which Kafka 4.4 rejects. */
export function isReleaseBackoffConfig(name: string): boolean {
  return name.startsWith("share.release.backoff.");
}

/** Kafka rejects this name. */
export const COPY_HEADERS_CONFIG: GroupConfigName = "errors.deadletterqueue.copy.headers.enable";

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
