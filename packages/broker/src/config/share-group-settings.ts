import { QUEUE_PAUSED_TOPICS } from "@chronik/kafka-protocol/internal";
import type { BrokerOptions } from "./broker-options.ts";
import { clampedGroupConfig, clampedTimeouts, ownGroupConfig, withTimelyHeartbeats } from "./effective-group-config.ts";
import { GROUP_CONFIGS, type OffsetReset } from "./group-configs.ts";
import { shareGroupOptions } from "./share-group-options.ts";

/** The settings of one share group: its configurations over the node's defaults, within the node's limits. */
export interface ShareGroupSettings {
  readonly sessionTimeoutMs: number;
  readonly heartbeatIntervalMs: number;
  readonly recordLockDurationMs: number;
  readonly deliveryCountLimit: number;
  /** Maximum number of in-flight records per partition. */
  readonly recordLocksMax: number;
  readonly allowsRenew: boolean;
  readonly isReadCommitted: boolean;
  /** The topics from which no records are acquired. */
  readonly pausedTopics: readonly string[];
  /** Where a partition without a start offset begins. */
  readonly offsetReset: OffsetReset;
  /** The delay before a released record is delivered again (KIP-1395). */
  readonly releaseBackoff: {
    readonly mode: "off" | "fixed" | "exponential";
    readonly ms: number;
    readonly msMax: number;
  };
  /** Null if failed records are only archived. */
  readonly deadLetters: {
    readonly topic: string;
    readonly copiesRecord: boolean;
    readonly copiesHeaders: boolean;
  } | null;
}

type Configs = ReadonlyMap<string, string>;
type NodeOptions = Pick<BrokerOptions, "nodeConfigs" | "shareGroups">;

const NO_CONFIGS: Configs = new Map();

/** By node options and group configurations, both of which are immutable. */
const cache = new WeakMap<NodeOptions, WeakMap<Configs, ShareGroupSettings>>();

/** Returns a group's settings. The result is cached, so it is cheap to call per request with the same `node` object. */
export function shareGroupSettings(groupConfigs: Configs | undefined, node: NodeOptions): ShareGroupSettings {
  const configs = groupConfigs ?? NO_CONFIGS;
  let ofNode = cache.get(node);
  if (ofNode === undefined) {
    ofNode = new WeakMap();
    cache.set(node, ofNode);
  }
  let settings = ofNode.get(configs);
  if (settings === undefined) {
    settings = resolve(configs, node);
    ofNode.set(configs, settings);
  }
  return settings;
}

function resolve(configs: Configs, node: NodeOptions): ShareGroupSettings {
  const defaults = shareGroupOptions(node);
  const backoff = (name: "share.release.backoff.ms" | "share.release.backoff.max.ms") =>
    Math.min(ownGroupConfig(name, configs) ?? Number(GROUP_CONFIGS[name].default), defaults.releaseBackoffMsMax);
  const topic = ownGroupConfig("errors.deadletterqueue.topic.name", configs);
  const copiesRecord = ownGroupConfig("errors.deadletterqueue.copy.record.enable", configs) ?? false;
  const copiesHeaders = ownGroupConfig("errors.deadletterqueue.copy.headers.enable", configs) ?? false;
  return {
    ...withTimelyHeartbeats(clampedTimeouts("share", configs, node, defaults)),
    recordLockDurationMs:
      clampedGroupConfig("share.record.lock.duration.ms", configs, node) ?? defaults.recordLockDurationMs,
    deliveryCountLimit: clampedGroupConfig("share.delivery.count.limit", configs, node) ?? defaults.deliveryCountLimit,
    recordLocksMax: clampedGroupConfig("share.partition.max.record.locks", configs, node) ?? defaults.recordLocksMax,
    allowsRenew: ownGroupConfig("share.renew.acknowledge.enable", configs) ?? true,
    isReadCommitted: ownGroupConfig("share.isolation.level", configs) === "read_committed",
    pausedTopics: ownGroupConfig(QUEUE_PAUSED_TOPICS, configs) ?? [],
    offsetReset: ownGroupConfig("share.auto.offset.reset", configs) ?? "latest",
    releaseBackoff: {
      mode: ownGroupConfig("share.release.backoff.mode", configs) ?? "off",
      ms: backoff("share.release.backoff.ms"),
      msMax: backoff("share.release.backoff.max.ms"),
    },
    deadLetters: topic ? { topic, copiesRecord, copiesHeaders } : null,
  };
}
