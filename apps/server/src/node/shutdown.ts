import type { BrokerNode } from "@chronik/broker";
import { nodeTimers } from "@chronik/wal/node";
import type { NodeConfig } from "../config/node-config.ts";
import type { ClientListeners } from "./client-listeners.ts";

/** How long the broker may take to hand off its leaderships and to flush. */
const SHUTDOWN_MS_MAX = 10_000;
/** How long shutdown waits for the responses to requests that were already received. */
const DRAIN_MS_MAX = 2_000;

/** Returns how long the broker may take to shut down, including the wait for a last restore point. */
export function shutdownMsMaxOf({ backup }: Pick<NodeConfig, "backup">): number {
  return SHUTDOWN_MS_MAX + (backup?.shutdownTimeoutMs ?? 0);
}

/**
 * Shuts the broker down, and closes the client connections after their last responses.
 *
 * @throws Error if the broker did not shut down cleanly or in time.
 */
export function shutDown(broker: BrokerNode, clients: ClientListeners | undefined, limitMs: number): Promise<void> {
  return new Promise((resolve, reject) => {
    const deadline = nodeTimers.set(limitMs, () => {
      reject(new Error(`the broker did not finish within ${limitMs / 1000} s`));
    });
    const done = (error: Error | null) => {
      deadline.cancel();
      if (error === null) resolve();
      else reject(error);
    };
    broker.shutdown(done, (stop) => {
      // Finish the requests in flight. A producer without an acknowledgment would write its records again, and a
      // consumer that is told its group has no coordinator may give up.
      clients?.stopReading();
      let isOver = false;
      const end = () => {
        if (isOver) return;
        isOver = true;
        drainTimer.cancel();
        clients?.end();
        stop();
      };
      const drainTimer = nodeTimers.set(DRAIN_MS_MAX, end);
      broker.checkpoint(end);
    });
  });
}
