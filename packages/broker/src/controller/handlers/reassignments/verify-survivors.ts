/**
 * Has a replica verify its log before a change leaves it as the only complete one, because corruption that is found
 * afterward cannot be repaired. The wait is limited: Kafka's clients do not repeat the request, and a cancellation must
 * work on a log of any size.
 */
import type { NodeId } from "@chronik/raft-core";
import type { MetadataImage, Reassignment } from "../../../metadata/index.ts";
import type { ReassignmentServices } from "./check-deletions.ts";
import { deletionsOf } from "./deletion-rule.ts";

const POLL_MS = 10;
const WAIT_MS_MAX = 10_000;
/** A move keeps running while its cancellation or replacement waits, and could complete. */
const MOVING_WAIT_MS_MAX = 1000;
/** Number of logs that a node verifies at once. Even an empty one takes a poll interval. */
const CONCURRENCY = 8;
const LOGGED_MAX = 10;

/** Calls `done` once within half of the timeout: synchronously with false if no change leaves a single replica. */
export function verifySurvivors(
  services: ReassignmentServices,
  changes: readonly Reassignment[],
  timeoutMs: number,
  done: (wasNeeded: boolean) => void,
): void {
  const { timers, logger } = services.ports;
  const { topics } = services.image();
  const queues = changesBySurvivor(services.image(), changes);
  const unverified = new Set([...queues.values()].flat());
  if (unverified.size === 0) return done(false);
  const isMoving = changes.some(({ topicId, partition }) => topics.get(topicId)?.partitions[partition]?.reassignment);
  const deadline = timers.set(Math.min(isMoving ? MOVING_WAIT_MS_MAX : WAIT_MS_MAX, timeoutMs / 2), () => {
    const left = [...unverified];
    const names = left
      .slice(0, LOGGED_MAX)
      .map(({ topicId, partition }) => `${topics.get(topicId)?.name ?? topicId}-${partition}`);
    const fields = { count: left.length, partitions: names.join() };
    logger.warn(
      "the only replicas that a reassignment keeps were not verified in time; it relies on scrubbing",
      fields,
    );
    unverified.clear();
    done(true);
  });
  const poll = (node: NodeId, change = queues.get(node)!.pop()): void => {
    if (change === undefined || unverified.size === 0) return;
    services.replicaConditions.verify(node, change, (isPending) => {
      if (isPending) return void timers.set(POLL_MS, () => poll(node, change));
      if (!unverified.delete(change)) return;
      if (unverified.size > 0) return void timers.set(0, () => poll(node));
      deadline.cancel();
      done(true);
    });
  };
  for (const node of queues.keys()) for (let slot = 0; slot < CONCURRENCY; slot++) poll(node);
}

function changesBySurvivor(image: MetadataImage, changes: readonly Reassignment[]): Map<NodeId, Reassignment[]> {
  const byNode = new Map<NodeId, Reassignment[]>();
  for (const change of changes) {
    const partition = image.topics.get(change.topicId)?.partitions[change.partition];
    for (const { kept } of partition === undefined ? [] : deletionsOf(partition, change.target)) {
      const [node, ...others] = kept.filter((each) => image.nodes.get(each)?.fenced === false);
      if (node === undefined || others.length > 0) continue;
      if (!byNode.has(node)) byNode.set(node, []);
      // A copy, because one change can rely on two nodes.
      byNode.get(node)!.push({ ...change });
    }
  }
  return byNode;
}
