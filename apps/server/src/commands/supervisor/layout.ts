import { join } from "node:path";
import { drawKafkaUuid } from "@chronik/broker/node";
import { readClusterId } from "../../data-dir/meta-properties.ts";

/** The ids, ports and directories of a local cluster. */
export interface ClusterLayout {
  readonly nodeIds: readonly number[];
  readonly basePort: number;
  /** An absolute path with one subdirectory per node. */
  readonly dataDir: string;
}

const RAFT_PORT_ABOVE = 100;
const ADMIN_PORT_ABOVE = 200;
const HOST = "127.0.0.1";

/** The configuration of one node, as `name=value`. */
export function nodeOverrides(layout: ClusterLayout, nodeId: number, clusterId: string): string[] {
  const { nodeIds, basePort } = layout;
  const port = basePort + nodeIds.indexOf(nodeId);
  const voters = nodeIds.map((id, index) => `${id}@${HOST}:${basePort + RAFT_PORT_ABOVE + index}`);
  return [
    `node.id=${nodeId}`,
    `cluster.id=${clusterId}`,
    `log.dirs=${nodeDir(layout, nodeId)}`,
    // Binds both loopback addresses, because clients may resolve localhost to either.
    `listeners=PLAINTEXT://localhost:${port},CONTROLLER://${HOST}:${port + RAFT_PORT_ABOVE}`,
    `advertised.listeners=PLAINTEXT://${HOST}:${port}`,
    `controller.quorum.voters=${voters.join(",")}`,
    `chronik.admin.port=${port + ADMIN_PORT_ABOVE}`,
    `default.replication.factor=${nodeIds.length}`,
    `min.insync.replicas=${Math.floor(nodeIds.length / 2) + 1}`,
  ];
}

/**
 * Returns the cluster id stored in the data directories, or a new one.
 *
 * @throws ServerError if a `meta.properties` file is invalid.
 */
export function findClusterId(layout: ClusterLayout): string {
  for (const nodeId of layout.nodeIds) {
    const clusterId = readClusterId(nodeDir(layout, nodeId));
    if (clusterId !== null) return clusterId;
  }
  return drawKafkaUuid();
}

export function nodeDir({ dataDir }: ClusterLayout, nodeId: number): string {
  return join(dataDir, `node-${nodeId}`);
}
