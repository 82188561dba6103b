/**
 * Has a replica verify its log before the copy of a canceled or replaced move is deleted, if it is the only complete
 * one. The wait is short, because the move keeps running and a cancellation must work on a log of any size. A replica
 * that is still unverified then is no worse off than before the move.
 */
import type { NodeId } from "@chronik/raft-core";
import type { MetadataImage, Reassignment } from "../../../metadata/index.ts";
import { isLive, type ReassignmentServices } from "./check-deletions.ts";
import { deletionsOf } from "./deletion-rule.ts";

const POLL_MS = 10;
const WAIT_MS_MAX = 1000;
/** Number of logs that a node verifies at once. Even an empty one takes a poll interval. */
const CONCURRENCY = 8;
const LOGGED_MAX = 10;

interface Survivor extends Pick<Reassignment, "topicId" | "partition"> {
  readonly node: NodeId;
}

/**
 * Calls `done` once within half of the timeout, or synchronously with false if no replica needs to be verified. The
 * nodes report what they found to `checkDeletions`.
 */
export function verifySurvivors(
  services: ReassignmentServices,
  changes: readonly Reassignment[],
  timeoutMs: number,
  done: (hasAsked: boolean) => void,
): void {
  const { timers } = services.ports;
  const image = services.image();
  const unverified = new Set(changes.flatMap((change) => survivorsOf(image, change)));
  if (unverified.size === 0) return done(false);
  const deadline = timers.set(Math.min(WAIT_MS_MAX, timeoutMs / 2), () => {
    warnOfUnverified(services, [...unverified]);
    unverified.clear();
    done(true);
  });
  const poll = (queue: Survivor[], survivor = queue.pop()): void => {
    if (survivor === undefined || unverified.size === 0) return;
    services.replicaConditions.verify(survivor.node, survivor, (state) => {
      if (state === "pending") return void timers.set(POLL_MS, () => poll(queue, survivor));
      if (!unverified.delete(survivor)) return;
      if (unverified.size > 0) return void timers.set(0, () => poll(queue));
      deadline.cancel();
      done(true);
    });
  };
  for (const node of image.nodes.keys()) {
    const queue = [...unverified].filter((survivor) => survivor.node === node);
    for (let slot = 0; slot < CONCURRENCY; slot++) poll(queue);
  }
}

function survivorsOf(image: MetadataImage, { topicId, partition, target }: Reassignment): Survivor[] {
  const before = image.topics.get(topicId)?.partitions[partition];
  if (before === undefined) return [];
  const adding = before.reassignment?.adding ?? [];
  return deletionsOf(before, target).flatMap(({ deleted, kept }) => {
    const live = kept.filter((node) => isLive(image, node));
    // The reassignment itself verifies the removal of original replicas.
    const isDue = deleted.some((node) => adding.includes(node));
    return isDue && live.length === 1 ? [{ topicId, partition, node: live[0]! }] : [];
  });
}

function warnOfUnverified(services: ReassignmentServices, survivors: readonly Survivor[]): void {
  const { topics } = services.image();
  const nameOf = ({ topicId, partition }: Survivor): string => `${topics.get(topicId)?.name ?? topicId}-${partition}`;
  const fields = { count: survivors.length, partitions: survivors.slice(0, LOGGED_MAX).map(nameOf).join() };
  services.ports.logger.warn("the only replicas that a reassignment keeps were not verified in time", fields);
}
