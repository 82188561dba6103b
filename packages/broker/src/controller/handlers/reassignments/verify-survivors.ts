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
const LOGGED_MAX = 10;

/** Calls `done` once within half of the timeout: synchronously with false if no change leaves a single replica. */
export function verifySurvivors(
  services: ReassignmentServices,
  changes: readonly Reassignment[],
  timeoutMs: number,
  done: (wasNeeded: boolean) => void,
): void {
  const { timers, logger } = services.ports;
  const unverified = changesBySurvivor(services.image(), changes);
  if (unverified.size === 0) return done(false);
  const deadline = timers.set(Math.min(WAIT_MS_MAX, timeoutMs / 2), () => {
    const left = [...unverified.values()].flat();
    const { topics } = services.image();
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
  const poll = (node: NodeId, queue: Reassignment[]): void => {
    if (!unverified.has(node)) return;
    services.replicaConditions.verify(node, queue.at(-1)!, (isPending) => {
      if (!isPending) queue.pop();
      if (queue.length > 0) return void timers.set(isPending ? POLL_MS : 0, () => poll(node, queue));
      if (!unverified.delete(node) || unverified.size > 0) return;
      deadline.cancel();
      done(true);
    });
  };
  for (const [node, queue] of unverified) poll(node, queue);
}

function changesBySurvivor(image: MetadataImage, changes: readonly Reassignment[]): Map<NodeId, Reassignment[]> {
  const byNode = new Map<NodeId, Reassignment[]>();
  for (const change of changes) {
    const partition = image.topics.get(change.topicId)?.partitions[change.partition];
    for (const { kept } of partition === undefined ? [] : deletionsOf(partition, change.target)) {
      const [node, ...others] = kept.filter((each) => image.nodes.get(each)?.fenced === false);
      if (node === undefined || others.length > 0) continue;
      if (!byNode.has(node)) byNode.set(node, []);
      byNode.get(node)!.push(change);
    }
  }
  return byNode;
}
