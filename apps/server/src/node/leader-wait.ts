import type { BrokerNode, Logger, Timers } from "@chronik/broker";

/** How long a node waits for a leader before it logs an error with a diagnosis. It then keeps waiting. */
export const NO_LEADER_ERROR_AFTER_MS = 30_000;

export interface LeaderWaitOptions {
  readonly broker: Pick<BrokerNode, "whenLeaderKnown"> & Partial<Pick<BrokerNode, "bootstrapBlocker">>;
  /** Returns one message per unreachable peer, with its id, address and error. */
  readonly unreachablePeers: () => readonly string[];
  /** Whether the node joins a cluster instead of bootstrapping one. */
  readonly joins: boolean;
  readonly timers: Timers;
  readonly logger: Logger;
  /** Aborts the wait. */
  readonly signal: AbortSignal;
}

const LOST_QUORUM =
  "a node that lost its disk or set a corrupt journal or metadata log aside cannot vote until a controller admits it " +
  "again; if the logs show that for half or more of the voters, stop all nodes and run chronik member recover " +
  "(see docs/operations/recover-quorum.md)";
const NO_LEADER_ELECTED = `all peers can be reached, but none was elected controller; ${LOST_QUORUM}`;
const NO_CLUSTER_TO_JOIN =
  "no node in controller.quorum.bootstrap.servers belongs to a cluster; to start a new cluster, " +
  `set controller.quorum.voters. In an existing cluster, ${LOST_QUORUM}`;

/**
 * Waits indefinitely for a leader, and logs an error with the unreachable peers if that takes long. Resolves when a
 * leader is known or the signal aborts.
 */
export function waitForLeader(options: LeaderWaitOptions): Promise<void> {
  const { broker, unreachablePeers, joins, timers, logger, signal } = options;
  return new Promise((resolve) => {
    if (signal.aborted) return resolve();
    const warningTimer = timers.set(NO_LEADER_ERROR_AFTER_MS, () => {
      const reasons = [...unreachablePeers(), ...(broker.bootstrapBlocker ? [broker.bootstrapBlocker] : [])];
      const why = reasons.length > 0 ? reasons.join("; ") : joins ? NO_CLUSTER_TO_JOIN : NO_LEADER_ELECTED;
      logger.error(`no controller after ${NO_LEADER_ERROR_AFTER_MS / 1000} s: ${why}; still waiting`);
    });
    const cancelWait = broker.whenLeaderKnown(end);
    signal.addEventListener("abort", end, { once: true });

    function end(): void {
      warningTimer.cancel();
      if (signal.aborted) cancelWait();
      else signal.removeEventListener("abort", end);
      resolve();
    }
  });
}
