import type { ConsumerGroupOptions } from "./consumer/consumer-group.ts";

/** Group coordinator settings. */
export interface GroupOptions {
  /**
   * `group.initial.rebalance.delay.ms`: how long an empty group waits for more members before its first rebalance.
   * Kafka: 3000.
   */
  readonly initialRebalanceDelayMs: number;
  /** `group.min.session.timeout.ms`. Kafka: 6000. */
  readonly sessionTimeoutMsMin: number;
  /** `group.max.session.timeout.ms`. Kafka: 1,800,000. */
  readonly sessionTimeoutMsMax: number;
  /** `group.max.size`: members of one group. Kafka: 2147483647. */
  readonly groupSizeMax: number;
  /**
   * `offset.metadata.max.bytes`: maximum length of an offset's metadata, in UTF-16 code units as in Kafka. Kafka: 4096.
   */
  readonly offsetMetadataLengthMax: number;
  /** `offsets.retention.minutes`, in milliseconds; `Infinity` if it is not set. Kafka: 7 days. */
  readonly offsetsRetentionMs: number;
  /** `offsets.retention.check.interval.ms`. Kafka: 600,000. */
  readonly offsetsRetentionCheckIntervalMs: number;
  /** Returns how long a topic retains its records; `Infinity` for no limit. */
  readonly topicRetentionMs: (topic: string) => number;
  readonly consumers: ConsumerGroupOptions;
  /** Returns `consumers` with the group's own configurations, which can change at any time. Default: no overrides. */
  readonly consumersOf?: (groupId: string) => ConsumerGroupOptions;
  /** `group.consumer.migration.policy`: the directions in which a group with members may change its protocol. */
  readonly migrationPolicy: "bidirectional" | "upgrade" | "downgrade" | "disabled";
}

/**
 * Timeout for a new member's first JoinGroup. The client does not know its id yet and cannot send heartbeats, so
 * nothing else would remove it after it disconnects.
 */
export const NEW_MEMBER_JOIN_TIMEOUT_MS = 5 * 60 * 1000;

/** Maximum number of member ids per group that were issued (KIP-394) but not yet used to join. */
export const PENDING_MEMBERS_MAX = 10_000;

/** Maximum length of the client id or instance id prefix of a member id. */
export const MEMBER_ID_PREFIX_LENGTH_MAX = 255;

/**
 * A timer that fires later than this indicates that the process was suspended (SIGSTOP, a sleeping host) and could not
 * receive heartbeats either. All deadlines then restart, as after a failover.
 */
export const TIMER_LATENESS_MS_MAX = 1000;
