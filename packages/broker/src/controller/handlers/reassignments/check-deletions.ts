/**
 * Applies `deletion-rule.ts` to the changes of a request before they are proposed. The rule depends on what the nodes
 * know about their disks, so it cannot be a part of applying the command, which must have the same result everywhere.
 */
import { errorCodes } from "@chronik/kafka-protocol";
import type { NodeId } from "@chronik/raft-core";
import {
  type MetadataImage,
  type PartitionRejection,
  partitionId,
  type Reassignment,
} from "../../../metadata/index.ts";
import type { Services } from "../../../requests/index.ts";
import { type ConditionOf, deletionsOf, type Objection, objectionTo } from "./deletion-rule.ts";
import type { ReplicaCondition, ReplicaConditionSource } from "./ports.ts";

const RETRY_MS = 100;
/** How long a node that has not reported a replica is asked again. It may be opening it, or about to be fenced. */
const REPORT_WAIT_MS = 5000;

export interface ReassignmentServices extends Services {
  readonly replicaConditions: ReplicaConditionSource;
}

/** By node and partition id. */
type Reports = Map<NodeId, ReadonlyMap<string, ReplicaCondition>>;
type Objected = Objection & Pick<Reassignment, "topicId" | "partition">;

/**
 * Calls `done` with the changes that must not be proposed, or with null if the metadata quorum is unreachable until the
 * deadline, which is in monotonic time. The result holds for the image at the time of the call.
 */
export function checkDeletions(
  services: ReassignmentServices,
  changes: readonly Reassignment[],
  deadlineMs: number,
  done: (rejections: readonly PartitionRejection[] | null) => void,
): void {
  const { clock, timers } = services.ports;
  let reportDeadlineMs: number | undefined;
  const mayRetry = (untilMs: number) => clock.monotonicMs() + RETRY_MS < Math.min(untilMs, deadlineMs);
  // An outdated image may lack the move that a change would cancel.
  const attempt = (): void =>
    services.syncMetadata((isCurrent) => {
      if (!isCurrent) return mayRetry(deadlineMs) ? void timers.set(RETRY_MS, attempt) : done(null);
      const untilMs = reportDeadlineMs ?? clock.monotonicMs() + REPORT_WAIT_MS;
      reportDeadlineMs = untilMs;
      findObjections(services, changes, (objections) => {
        if (objections.some(({ awaitsReport }) => awaitsReport) && mayRetry(untilMs)) timers.set(RETRY_MS, attempt);
        else done(objections.map(asRejection));
      });
    });
  attempt();
}

function asRejection({ topicId, partition, message }: Objected): PartitionRejection {
  return { topicId, partition, error: errorCodes.INVALID_REPLICA_ASSIGNMENT, message };
}

/** Calls `done` as soon as the reports suffice, so that a node that is not needed cannot delay the request. */
function findObjections(
  services: ReassignmentServices,
  changes: readonly Reassignment[],
  done: (objections: readonly Objected[]) => void,
): void {
  const requests = changesByNode(services.image(), changes);
  const reports: Reports = new Map();
  let isDone = false;
  const decide = (): void => {
    const objections = objectionsTo(services.image(), changes, reports);
    isDone = reports.size === requests.size || !objections.some(({ awaitsReport }) => awaitsReport);
    if (isDone) done(objections);
  };
  decide();
  for (const [node, keys] of requests) {
    if (isDone) return;
    services.replicaConditions.read(node, keys, (found) => {
      reports.set(node, found);
      if (!isDone) decide();
    });
  }
}

/** Returns the changes that depend on each live node's replica. */
function changesByNode(image: MetadataImage, changes: readonly Reassignment[]): Map<NodeId, Reassignment[]> {
  const byNode = new Map<NodeId, Reassignment[]>();
  for (const change of changes) {
    const partition = image.topics.get(change.topicId)?.partitions[change.partition];
    if (partition === undefined || deletionsOf(partition, change.target).length === 0) continue;
    for (const node of partition.replicas.filter((each) => isLive(image, each))) {
      byNode.getOrInsert(node, []).push(change);
    }
  }
  return byNode;
}

function objectionsTo(image: MetadataImage, changes: readonly Reassignment[], reports: Reports): Objected[] {
  return changes.flatMap((change) => {
    const partition = image.topics.get(change.topicId)?.partitions[change.partition];
    if (partition === undefined) return [];
    const conditionOf: ConditionOf = (node) =>
      isLive(image, node) ? (reports.get(node)?.get(partitionId(change)) ?? "unknown") : "down";
    const [objection] = deletionsOf(partition, change.target).flatMap(
      (deletion) => objectionTo(deletion, partition, conditionOf) ?? [],
    );
    return objection === undefined ? [] : [{ ...change, ...objection }];
  });
}

export function isLive({ nodes }: MetadataImage, node: NodeId): boolean {
  return nodes.get(node)?.fenced === false;
}
