/** The object store of a case, and the nodes on it. */
import type { Cluster } from "../../../packages/chaos-cli/src/cluster.ts";
import { type Store, startStore } from "../cluster/store.ts";
import type { ProxyMode } from "../cluster/store-proxy.ts";
import type { CaseContext } from "./case.ts";

export const NETWORK = { kind: "network", latencyMs: 80, failureRate: 0.01 } as const;
export const NETWORK_TEXT = `${NETWORK.latencyMs} ms to every request and fails ${100 * NETWORK.failureRate}%`;
const NODE_SETTINGS = ["log.retention.check.interval.ms=1000", "offsets.topic.num.partitions=1"];

export function startCaseStore({ directory, signal }: CaseContext, mode: ProxyMode = NETWORK): Promise<Store> {
  return startStore({ directory, mode, settings: NODE_SETTINGS, signal });
}

/** Shuts the node down. @throws Error if it does not exit cleanly. */
export async function stopNode(node: Cluster): Promise<void> {
  const [failure] = await node.stop();
  if (failure !== undefined) throw new Error(`${failure} did not shut down cleanly; see its log in ${node.directory}`);
}

/** Restarts the node, which empties its cache, and waits until it leads the topics. */
export async function restartNode(node: Cluster, topics: readonly { readonly name: string }[]): Promise<void> {
  await stopNode(node);
  await node.start();
  for (const { name } of topics) await node.waitForSync(name);
}
