import { setTimeout as sleep } from "node:timers/promises";
import type { Broker } from "../../node/broker.ts";

const POLL_MS = 100;

/**
 * Resolves when all these nodes are registered and unfenced, or on abort. Partitions are assigned only to such nodes.
 */
export async function untilRegistered(
  nodeIds: readonly number[],
  { broker, signal }: { readonly broker: () => Pick<Broker, "status">; readonly signal: AbortSignal },
): Promise<void> {
  const isRegistered = (nodeId: number) =>
    broker()
      .status()
      ?.nodes.some((node) => node.nodeId === nodeId && !node.fenced);
  while (!signal.aborted && !nodeIds.every(isRegistered)) await sleep(POLL_MS, undefined, { signal }).catch(() => {});
}
