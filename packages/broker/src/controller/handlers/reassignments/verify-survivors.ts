/**
 * Has a replica verify its log before a change leaves it as the only complete one, because corruption that is found
 * afterward cannot be repaired. The wait is limited: Kafka's clients do not repeat the request, and a cancellation must
 * work on a log of any size. When it ends, an unverified replica is trusted unless its node has recent corruption. Even
 * then a running move can be canceled or replaced, because that corruption may be what stalls it.
 */
import { errorCodes } from "@chronik/kafka-protocol";
import type { NodeId } from "@chronik/raft-core";
import type { MetadataImage, PartitionRejection, Reassignment } from "../../../metadata/index.ts";
import type { ReassignmentServices } from "./check-deletions.ts";
import { deletionsOf } from "./deletion-rule.ts";

const POLL_MS = 10;
const WAIT_MS_MAX = 10_000;
/** A move keeps running while its cancellation or replacement waits, and could complete. */
const MOVING_WAIT_MS_MAX = 1000;
/** Number of logs that a node verifies at once. Even an empty one takes a poll interval. */
const CONCURRENCY = 8;
const LOGGED_MAX = 10;

interface Survivor extends Pick<Reassignment, "topicId" | "partition"> {
  readonly node: NodeId;
  readonly isMoving: boolean;
}

/**
 * Calls `done` once within half of the timeout, with the changes whose replica is unverified and cannot be trusted, or
 * synchronously with null if no change leaves a single replica. The nodes report what they found to `checkDeletions`.
 */
export function verifySurvivors(
  services: ReassignmentServices,
  changes: readonly Reassignment[],
  timeoutMs: number,
  done: (rejections: readonly PartitionRejection[] | null) => void,
): void {
  const { timers } = services.ports;
  const image = services.image();
  const unverified = new Set(changes.flatMap((change) => survivorsOf(image, change)));
  if (unverified.size === 0) return done(null);
  const corruptNodes = new Set<NodeId>();
  const isMoving = changes.some(
    ({ topicId, partition }) => image.topics.get(topicId)?.partitions[partition]?.reassignment,
  );
  const deadline = timers.set(Math.min(isMoving ? MOVING_WAIT_MS_MAX : WAIT_MS_MAX, timeoutMs / 2), () => {
    const left = [...unverified];
    unverified.clear();
    const isRejected = (survivor: Survivor): boolean => corruptNodes.has(survivor.node) && !survivor.isMoving;
    const trusted = left.filter((survivor) => !isRejected(survivor));
    if (trusted.length > 0) warnOfUnverified(services, trusted);
    done(left.filter(isRejected).map(asRejection));
  });
  const poll = (queue: Survivor[], survivor = queue.pop()): void => {
    if (survivor === undefined || unverified.size === 0) return;
    services.replicaConditions.verify(survivor.node, survivor, (state) => {
      if (state === "unusable" || state === "doubtful") corruptNodes.add(survivor.node);
      if (state === "pending" || state === "doubtful") return void timers.set(POLL_MS, () => poll(queue, survivor));
      if (!unverified.delete(survivor)) return;
      if (unverified.size > 0) return void timers.set(0, () => poll(queue));
      deadline.cancel();
      done([]);
    });
  };
  for (const node of image.nodes.keys()) {
    const queue = [...unverified].filter((survivor) => survivor.node === node);
    for (let slot = 0; slot < CONCURRENCY; slot++) poll(queue);
  }
}

function survivorsOf(image: MetadataImage, { topicId, partition, target }: Reassignment): Survivor[] {
  const before = image.topics.get(topicId)?.partitions[partition];
  return (before === undefined ? [] : deletionsOf(before, target)).flatMap(({ kept }) => {
    const live = kept.filter((node) => image.nodes.get(node)?.fenced === false);
    return live.length === 1
      ? [{ topicId, partition, node: live[0]!, isMoving: before?.reassignment !== undefined }]
      : [];
  });
}

function warnOfUnverified(services: ReassignmentServices, survivors: readonly Survivor[]): void {
  const { topics } = services.image();
  const nameOf = ({ topicId, partition }: Survivor): string => `${topics.get(topicId)?.name ?? topicId}-${partition}`;
  const fields = { count: survivors.length, partitions: survivors.slice(0, LOGGED_MAX).map(nameOf).join() };
  services.ports.logger.warn("the only replicas that a reassignment keeps were not verified in time", fields);
}

function asRejection({ topicId, partition, node }: Survivor): PartitionRejection {
  const message =
    `node ${node} has found corruption, and has not verified this replica in time, which would be the only copy. ` +
    "Wait until a scrubber pass on that node finds nothing new, or keep other replicas";
  return { topicId, partition, error: errorCodes.INVALID_REPLICA_ASSIGNMENT, message };
}
