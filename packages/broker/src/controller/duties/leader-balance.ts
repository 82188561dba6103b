/**
 * Returns leadership to preferred leaders as they rejoin the ISR. Runs only on the Raft leader and only proposes: a
 * preferred leader that is out of sync by the time the command is applied is not elected.
 *
 * Invariants:
 * - It acts only between `start` and `stop`, with at most one proposal in flight.
 * - One check moves at most {@link ELECTIONS_MAX} leaders, because each move makes clients refresh their metadata.
 * - A preferred leader whose log keeps failing is not elected for a while (`failed-leaders.ts`).
 */
import type { TimerHandle } from "@chronik/wal";
import type { CommandResult, Metadata, MetadataImage, TopicPartitions } from "../../metadata/index.ts";
import { awaitsPreferredLeader } from "../../metadata/index.ts";
import type { Logger, Timers } from "../../ports.ts";
import { FailedLeaders } from "./failed-leaders.ts";

/** Same batch size as Kafka's controller. */
const ELECTIONS_MAX = 1000;
const PROPOSAL_TIMEOUT_MS = 10_000;

export interface LeaderBalanceOptions {
  readonly metadata: Metadata;
  readonly timers: Timers;
  readonly logger: Logger;
  /** Check interval; null if `auto.leader.rebalance.enable` is false. */
  readonly intervalMs: number | null;
}

export class LeaderBalance {
  readonly #options: LeaderBalanceOptions;
  readonly #failedLeaders: FailedLeaders;
  #timer: TimerHandle | null = null;
  #unsubscribe: (() => void) | null = null;

  constructor(options: LeaderBalanceOptions) {
    this.#options = options;
    this.#failedLeaders = new FailedLeaders(options.timers);
  }

  /** Called once this node leads the Raft group and has applied all earlier entries. */
  start(): void {
    this.stop();
    const { metadata, intervalMs } = this.#options;
    if (intervalMs === null) return;
    this.#unsubscribe = metadata.onChange((before, after) => this.#failedLeaders.imageChanged(before, after));
    this.#schedule(intervalMs);
  }

  /** Called when this node loses Raft leadership. */
  stop(): void {
    this.#timer?.cancel();
    this.#timer = null;
    this.#unsubscribe?.();
    this.#unsubscribe = null;
    this.#failedLeaders.clear();
  }

  #schedule(intervalMs: number): void {
    const timer = this.#options.timers.set(intervalMs, () => this.#check(timer, intervalMs));
    this.#timer = timer;
  }

  #check(timer: TimerHandle, intervalMs: number): void {
    const { metadata } = this.#options;
    const partitions = partitionsToMove(metadata.image, this.#failedLeaders);
    const scheduleNext = () => {
      if (this.#timer === timer) this.#schedule(intervalMs);
    };
    if (partitions.length === 0) return scheduleNext();
    metadata.propose({ kind: "electLeaders", partitions }, { timeoutMs: PROPOSAL_TIMEOUT_MS }, (result) => {
      this.#report(partitions, result);
      scheduleNext();
    });
  }

  #report(moved: readonly TopicPartitions[], { error, message }: CommandResult): void {
    const { logger } = this.#options;
    const partitions = moved.reduce((count, topic) => count + topic.partitions.length, 0);
    if (error === 0) logger.info("preferred leaders were elected", { partitions });
    else logger.warn("preferred leader election failed", { partitions, error, reason: message });
  }
}

/** Lists the partitions for one preferred leader election. */
export function partitionsToMove(image: MetadataImage, failedLeaders?: FailedLeaders): TopicPartitions[] {
  const found: TopicPartitions[] = [];
  let remaining = ELECTIONS_MAX;
  for (const { topicId, partitions } of image.topics.values()) {
    const awaiting = partitions
      .filter((partition) => awaitsPreferredLeader(image, partition) && !failedLeaders?.isRepeated(topicId, partition))
      .slice(0, remaining);
    if (awaiting.length === 0) continue;
    remaining -= awaiting.length;
    found.push({ topicId, partitions: awaiting.map(({ partition }) => partition) });
    if (remaining === 0) break;
  }
  return found;
}
