/**
 * Returns leadership to preferred leaders as they rejoin the ISR. Runs only on the Raft leader and only proposes: a
 * preferred leader that is out of sync by the time the command is applied is not elected.
 *
 * Invariants:
 * - It acts only between `start` and `stop`, with at most one proposal in flight.
 * - One check moves at most {@link ELECTIONS_MAX} leaders, because each move makes clients refresh their metadata.
 */
import type { TimerHandle } from "@chronik/wal";
import type { CommandResult, Metadata, MetadataImage, TopicPartitions } from "../../metadata/index.ts";
import { awaitsPreferredLeader } from "../../metadata/index.ts";
import type { Logger, Timers } from "../../ports.ts";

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
  #timer: TimerHandle | null = null;

  constructor(options: LeaderBalanceOptions) {
    this.#options = options;
  }

  /** Called once this node leads the Raft group and has applied all earlier entries. */
  start(): void {
    this.stop();
    this.#schedule();
  }

  /** Called when this node loses Raft leadership. */
  stop(): void {
    this.#timer?.cancel();
    this.#timer = null;
  }

  #schedule(): void {
    const { intervalMs, timers } = this.#options;
    if (intervalMs === null) return;
    const timer = timers.set(intervalMs, () => this.#check(timer));
    this.#timer = timer;
  }

  #check(timer: TimerHandle): void {
    const { metadata } = this.#options;
    const partitions = partitionsToMove(metadata.image);
    const scheduleNext = () => {
      if (this.#timer === timer) this.#schedule();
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
export function partitionsToMove(image: MetadataImage): TopicPartitions[] {
  const found: TopicPartitions[] = [];
  let remaining = ELECTIONS_MAX;
  for (const { topicId, partitions } of image.topics.values()) {
    const awaiting = partitions.filter((partition) => awaitsPreferredLeader(image, partition)).slice(0, remaining);
    if (awaiting.length === 0) continue;
    remaining -= awaiting.length;
    found.push({ topicId, partitions: awaiting.map(({ partition }) => partition) });
    if (remaining === 0) break;
  }
  return found;
}
