/** Decides for which deleted topics a point is final, so that the cluster may remove their files (ADR 65). */
import { isCoordinatorTopic, NO_LEADER, OFFSETS_TOPIC, type TopicImage, topicNamed } from "@chronik/broker/internal";
import { type Chain, decodeChain, emptyChain } from "../bucket/chain.ts";
import { chainKey, type DeletedTopic, type Lines } from "../bucket/point.ts";
import type { Cut } from "./cut.ts";

/** The time that a coordinator has to abort a transaction after its timeout. */
const ABORT_MS = 60_000;

/** Why a point is not the final one of a deleted topic. */
export interface Obstacle {
  readonly reason: string;
  /** Whether nothing is wrong, so that it is enough to wait. */
  readonly isExpected: boolean;
}

export interface Candidate {
  readonly cut: Cut;
  readonly lines: Lines;
  /** By node, why its upload has failed. */
  readonly failures: ReadonlyMap<number, string>;
  readonly transactionTimeoutMsMax: number;
}

export interface Deletions {
  readonly finished: readonly DeletedTopic[];
  /** By topic id. */
  readonly obstacles: ReadonlyMap<string, Obstacle>;
}

/**
 * A point is final if it has the whole logs of the topic, how their transactions ended, and the state of the
 * coordinators, which holds the groups' progress. Other partitions do not matter.
 */
export function checkDeletions(candidate: Candidate): Deletions {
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
function openTransaction({ cut, lines, transactionTimeoutMsMax }: Candidate, topic: TopicImage): string | null {
  const { timeMs, outcomes } = topic.deleted!;
  if (cut.timeMs - timeMs > transactionTimeoutMsMax + ABORT_MS) return null;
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
