import { DELAY, DURATION, type NumberRule, numericOptions, POSITIVE_SIZE, SIZE } from "../input/options.ts";

/** Limits of the leader's side. */
export interface SourceLimits {
  /** Maximum unacknowledged bytes per follower node, across all partitions. One batch may exceed it. Default 8 MiB. */
  readonly windowBytesMax: number;
  /**
   * The separate window for partitions in which the node is out of sync, so that catch-up never delays producers. It is
   * larger so that the follower still gains when acknowledgements are slow. Default 16 MiB.
   */
  readonly catchUpWindowBytesMax: number;
  /** Maximum catch-up bytes read per node and event loop turn, to keep turns short. Default 512 KiB. */
  readonly catchUpTurnBytes: number;
  /** Catch-up rate per node as a multiple of the produce rate. Above 1, the follower gains. Default 1.25. */
  readonly catchUpGain: number;
  /** Interval over which the produce rate is measured. Default 5 ms. */
  readonly catchUpIntervalMs: number;
  /** Minimum catch-up bytes per interval, regardless of the produce rate. Default 256 KiB. */
  readonly catchUpIntervalBytesMin: number;
  /** Maximum payload of one message. A larger batch is sent alone. Default 1 MiB. */
  readonly messageBytesMax: number;
  /**
   * Maximum queued rejection and divergence replies per follower node. Further ones are dropped, and the follower
   * retries. Default 65,536.
   */
  readonly repliesMax: number;
  /**
   * How long a new high watermark may wait for another message to the same node, which saves a write on the leader and
   * a wakeup on the follower. It delays consumers that fetch from followers. Keep it short: a follower that becomes
   * the leader with too few in-sync replicas serves only what it knows to be committed. Default 0 ms.
   */
  readonly highWatermarkDelayMs?: number;
}

/** The limits of a `ReplicationSource` whose `limits` option does not override them. */
export const defaultSourceLimits: SourceLimits = {
  windowBytesMax: 8 * 1024 * 1024,
  catchUpWindowBytesMax: 16 * 1024 * 1024,
  catchUpTurnBytes: 512 * 1024,
  catchUpGain: 1.25,
  catchUpIntervalMs: 5,
  catchUpIntervalBytesMin: 256 * 1024,
  messageBytesMax: 1024 * 1024,
  repliesMax: 65_536,
};

/** Delays of the follower's side. All in milliseconds. */
export interface SinkDelays {
  /** Initial delay before resubscribing after a rejection. Doubles with each failure. Default 50. */
  readonly retryDelayMsMin: number;
  /** Maximum retry delay. Default 2,000. */
  readonly retryDelayMsMax: number;
  /** Initial timeout for the response to a subscription. Doubles with each failure. Default 2,000. */
  readonly answerTimeoutMsMin: number;
  /** Maximum response timeout. Default 16,000. */
  readonly answerTimeoutMsMax: number;
}

/** The retry delays and timeouts of a `ReplicationSink` whose `delays` option does not override them. */
export const defaultSinkDelays: SinkDelays = {
  retryDelayMsMin: 50,
  retryDelayMsMax: 2_000,
  answerTimeoutMsMin: 2_000,
  answerTimeoutMsMax: 16_000,
};

const SOURCE_RULES: Record<keyof SourceLimits, NumberRule> = {
  windowBytesMax: POSITIVE_SIZE,
  catchUpWindowBytesMax: POSITIVE_SIZE,
  catchUpTurnBytes: POSITIVE_SIZE,
  catchUpGain: { min: 0, keepsFraction: true },
  catchUpIntervalMs: DELAY,
  catchUpIntervalBytesMin: SIZE,
  messageBytesMax: SIZE,
  repliesMax: SIZE,
  highWatermarkDelayMs: DELAY,
};

const SINK_RULES: Record<keyof SinkDelays, NumberRule> = {
  retryDelayMsMin: DELAY,
  retryDelayMsMax: DURATION,
  answerTimeoutMsMin: DURATION,
  answerTimeoutMsMax: DURATION,
};

/** Checks the limits and fills in the defaults. */
export function sourceLimits(given: Partial<SourceLimits> | undefined): SourceLimits {
  return { ...defaultSourceLimits, ...numericOptions("limits", given, SOURCE_RULES) };
}

/** Checks the delays and fills in the defaults. */
export function sinkDelays(given: Partial<SinkDelays> | undefined): SinkDelays {
  return { ...defaultSinkDelays, ...numericOptions("delays", given, SINK_RULES) };
}
