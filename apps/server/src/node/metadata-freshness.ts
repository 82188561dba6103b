import type { BrokerNode } from "@chronik/broker";
import { nodeClock } from "@chronik/common";

/** The node's status lists every replica, so it is too costly to read for each request. */
const CHECK_EVERY_MS = 1000;

/**
 * Returns a function that reports whether the node's metadata may be outdated: the node knows no metadata leader, or it
 * is fenced, as it is until it has caught up.
 */
export function watchFreshness(broker: () => Pick<BrokerNode, "status"> | undefined): () => boolean {
  let checkedAtMs = Number.NEGATIVE_INFINITY;
  let mayBeOutdated = true;
  return () => {
    const nowMs = nodeClock.monotonicMs();
    if (nowMs - checkedAtMs < CHECK_EVERY_MS) return mayBeOutdated;
    checkedAtMs = nowMs;
    const status = broker()?.status();
    const own = status?.nodes.find(({ nodeId }) => nodeId === status.nodeId);
    mayBeOutdated = status?.raft.leader === null || own?.fenced !== false;
    return mayBeOutdated;
  };
}
