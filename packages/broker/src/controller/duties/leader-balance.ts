/**
 * Returns leadership to preferred leaders as they rejoin the ISR. Runs only on the Raft leader and only proposes: a
 * preferred leader that is out of sync by the time the command is applied is not elected.
 *
 * Invariants:
 * - At most one proposal is in flight.
 * - One check moves at most {@link ELECTIONS_MAX} leaders, because each move makes clients refresh their metadata.
 * - A preferred leader whose log keeps failing is not elected for a while (`failed-leaders.ts`).
 */
import { sleep, type Task } from "@chronik/wal/internal";
import type { CommandResult, Metadata, MetadataImage, TopicPartitions } from "../../metadata/index.ts";
import { awaitsPreferredLeader, propose } from "../../metadata/index.ts";
import type { Clock, Logger } from "../../ports.ts";
import { FailedLeaders } from "./failed-leaders.ts";

/** Same batch size as Kafka's controller. */
const ELECTIONS_MAX = 1000;
const PROPOSAL_TIMEOUT_MS = 10_000;

export interface LeaderBalanceOptions {
  readonly metadata: Metadata;
  readonly clock: Pick<Clock, "monotonicMs">;
  readonly logger: Logger;
  /** Check interval; null if `auto.leader.rebalance.enable` is false. */
  readonly intervalMs: number | null;
}

export function* balanceLeaders({ metadata, clock, logger, intervalMs }: LeaderBalanceOptions): Task {
  if (intervalMs === null) return;
  const failedLeaders = new FailedLeaders(clock);
  const unsubscribe = metadata.onChange((before, after) => failedLeaders.imageChanged(before, after));
  try {
    for (;;) {
      yield* sleep(intervalMs);
      const partitions = partitionsToMove(metadata.image, failedLeaders);
      if (partitions.length === 0) continue;
      yield* propose(metadata, { kind: "electLeaders", partitions }, { timeoutMs: PROPOSAL_TIMEOUT_MS }, (result) =>
        logElection(logger, partitions, result),
      );
    }
  } finally {
    unsubscribe();
  }
}

function logElection(logger: Logger, moved: readonly TopicPartitions[], { error, message }: CommandResult): void {
  const partitions = moved.reduce((count, topic) => count + topic.partitions.length, 0);
  if (error === 0) logger.info("preferred leaders were elected", { partitions });
  else logger.warn("preferred leader election failed", { partitions, error, reason: message });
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
