/** Decides for which deleted topics a point is final, so that the cluster may remove their files (ADR 65). */
import {
  type BackupHost,
  isCoordinatorTopic,
  type MetadataImage,
  NO_LEADER,
  OFFSETS_TOPIC,
  type TopicImage,
  topicNamed,
} from "@chronik/broker/internal";
import { type Chain, decodeChain, emptyChain } from "../bucket/chain.ts";
import { chainKey, type DeletedTopic, type Lines } from "../bucket/point.ts";
import type { Cut } from "./cut.ts";

/** The time that a coordinator has to abort a transaction after its timeout. */
const ABORT_MS = 60_000;
/** Limits the delay of a final point while topics are deleted continually. A deletion costs at most two rounds. */
const POSTPONED_ROUNDS_MAX = 8;
const POSTPONED: Obstacle = { reason: "another topic is being deleted", isExpected: true };

/** Why a point is not the final one of a deleted topic. */
export interface Obstacle {
  readonly reason: string;
  /** Whether nothing is wrong, so that it is enough to wait. */
  readonly isExpected: boolean;
}

export interface Candidate {
  readonly cut: Cut;
  /** The metadata after the upload. */
  readonly current: MetadataImage;
  readonly isPartial: boolean;
  readonly lines: Lines;
  /** By node, why its upload has failed. */
  readonly failures: ReadonlyMap<number, string>;
  readonly host: Pick<BackupHost, "transactionTimeoutMsMax" | "retentionNowMs">;
}

export interface Deletions {
  readonly finished: readonly DeletedTopic[];
  /** By topic id. */
  readonly obstacles: ReadonlyMap<string, Obstacle>;
  /** Whether final points wait only for the next round. */
  readonly isPostponed?: boolean;
}

/**
 * Keeps a point from being final if another deletion has interfered with it.
 *
 * A cluster is restored from a single point, and the topics of a queue are often deleted one after the other. Each
 * deletion begins a leader epoch, which ends a running upload of that topic, and may keep it out of the next cut. The
 * final point of the first topic would then have a schedule topic that is older than its target, and no later point
 * would have the first topic.
 */
export class FinalPoints {
  /** The deleted topics of the previous candidate. */
  #known: MetadataImage["deletedTopics"];
  #postponedRounds = 0;

  check(candidate: Candidate): Deletions {
    const { cut, current, isPartial } = candidate;
    const deletions = checkDeletions(candidate);
    const { finished, obstacles } = deletions;
    const hasNewObstacle = [...obstacles.keys()].some((topicId) => !this.#known?.has(topicId));
    this.#known = cut.image.deletedTopics;
    const isInterrupted =
      isPartial && [...cut.image.topics.values()].some(({ topicId }) => !current.topics.has(topicId));
    if (finished.length === 0 || !(hasNewObstacle || isInterrupted) || this.#postponedRounds === POSTPONED_ROUNDS_MAX) {
      if (finished.length > 0) this.#postponedRounds = 0;
      return deletions;
    }
    this.#postponedRounds++;
    const postponed = finished.map(({ topicId }) => [topicId, POSTPONED] as const);
    return { finished: [], obstacles: new Map([...obstacles, ...postponed]), isPostponed: true };
  }
}

/**
 * A point is final if it has the whole logs of the topic, how their transactions ended, and the state of the
 * coordinators, which holds the groups' progress. Other partitions do not matter.
 */
function checkDeletions(candidate: Candidate): Deletions {
  const { deletedTopics, topics } = candidate.cut.image;
  const finished: DeletedTopic[] = [];
  const obstacles = new Map<string, Obstacle>();
  if (deletedTopics === undefined) return { finished, obstacles };
  const coordinators = [...topics.values()].filter(({ name }) => isCoordinatorTopic(name));
  const lacksState = coordinators.map((topic) => missingRecords(candidate, topic)).find((each) => each !== null);
  for (const topic of deletedTopics.values()) {
    const { topicId, name, deleted } = topic;
    const missing = missingRecords(candidate, topic) ?? lacksState;
    const reason = missing ?? openTransaction(candidate, topic);
    if (reason === null) finished.push({ topicId, name, timeMs: deleted!.timeMs });
    else obstacles.set(topicId, { reason, isExpected: missing === undefined });
  }
  return { finished, obstacles };
}

function missingRecords({ cut, lines, failures }: Candidate, { topicId, name, partitions }: TopicImage): string | null {
  for (const { partition, leader, leaderEpoch } of partitions) {
    if (leader === NO_LEADER) return `${name}-${partition} has no leader`;
    const report = cut.reports.get(leader);
    if (report === undefined)
      return `node ${leader}, which leads ${name}-${partition}, does not take part in the backup`;
    if (failures.has(leader)) return failures.get(leader)!;
    const key = chainKey({ topicId, partition });
    const [cutEpoch, endOffset = 0] = report.ends?.[key] ?? [];
    if (cutEpoch !== leaderEpoch) {
      return `the last records of ${name}-${partition} are not committed yet, which needs min.insync.replicas replicas`;
    }
    if (chainOf(lines, key).endOffset !== endOffset) return `${name}-${partition} is not fully uploaded`;
  }
  return null;
}

/** A transaction that outlasts every timeout has no coordinator. A restore aborts it. */
function openTransaction({ cut, lines, host }: Candidate, topic: TopicImage): string | null {
  const { timeMs, outcomes } = topic.deleted!;
  const limitMs = host.transactionTimeoutMsMax + ABORT_MS;
  if (Math.min(cut.timeMs, host.retentionNowMs(limitMs)) - timeMs > limitMs) return null;
  const open = topic.partitions.find(({ partition }) =>
    chainOf(lines, chainKey({ ...topic, partition })).open.some(([producerId]) => !outcomes.has(producerId)),
  );
  if (open !== undefined) return `a transaction that wrote to ${topic.name}-${open.partition} has not ended yet`;
  // A transaction that has read from the topic can still commit. Without its offsets, a restored group would process
  // the same records again.
  const unsettled = topicNamed(cut.image, OFFSETS_TOPIC)?.partitions.find(
    ({ leader }) => !cut.reports.get(leader)?.settled?.includes(topic.topicId),
  );
  return unsettled === undefined ? null : `node ${unsettled.leader} may still commit offsets of ${topic.name}`;
}

function chainOf(lines: Lines, key: string): Chain {
  const line = lines.get(key);
  return line === undefined ? emptyChain(0) : decodeChain(line);
}
