import { type DescribeLogDirsResponse, describeLogDirs, errorCodes, type RequestOf } from "@chronik/kafka-protocol";
import { describeHealth } from "@chronik/kafka-protocol/internal";
import type { Cluster, Destination } from "./cluster.ts";
import type { HealthReport } from "./health.ts";
import { unlessUnsupported } from "./unsupported.ts";

/** What a node reports about its data directories and its health. */
export interface NodeReport {
  readonly logDirs: DescribeLogDirsResponse["results"];
  /** Whether the node reports an I/O error for a data directory. */
  readonly hasFailed: boolean;
  /** Null if it was not requested, or if the node is Apache Kafka. */
  readonly health: HealthReport | null;
}

interface NodeReportOptions {
  /** The partitions whose sizes are requested. */
  readonly topics: RequestOf<typeof describeLogDirs>["topics"];
  readonly includeHealth: boolean;
}

/** @throws ClientError if the node is unreachable or rejects a request. */
export async function readNodeReport(
  cluster: Cluster,
  nodeId: number,
  { topics, includeHealth }: NodeReportOptions,
): Promise<NodeReport> {
  const [response, health] = await Promise.all([
    cluster.request(nodeId, describeLogDirs, { topics }),
    includeHealth ? readHealth(cluster, nodeId) : null,
  ]);
  cluster.checkResponse(describeLogDirs, `node ${nodeId}`, response);
  return {
    logDirs: response.results,
    hasFailed: response.results.some(({ errorCode }) => errorCode !== errorCodes.NONE),
    health,
  };
}

/**
 * Returns the health report of a node, or null if the node is Apache Kafka.
 *
 * @throws ClientError if the node is unreachable or rejects the request.
 */
export async function readHealth(cluster: Cluster, node: Destination): Promise<HealthReport | null> {
  const response = await unlessUnsupported(cluster.request(node, describeHealth, {}));
  if (response === null) return null;
  cluster.checkResponse(describeHealth, node === "any" ? "the cluster" : `node ${node}`, response);
  return response.health;
}
