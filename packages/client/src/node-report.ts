import { type DescribeLogDirsResponse, describeLogDirs, errorCodes, type RequestOf } from "@chronik/kafka-protocol";
import { describeHealth } from "@chronik/kafka-protocol/internal";
import type { Cluster } from "./cluster.ts";
import type { HealthReport } from "./health.ts";

/** What a node reports about its data directories and its health. */
export interface NodeReport {
  readonly logDirs: DescribeLogDirsResponse["results"];
  /** Whether the node reports an I/O error for a data directory. */
  readonly hasFailed: boolean;
  /** Null unless it was requested and the node supports it. */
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
  const [response, checked] = await Promise.all([
    cluster.request(nodeId, describeLogDirs, { topics }),
    includeHealth ? cluster.request(nodeId, describeHealth, {}) : null,
  ]);
  cluster.checkResponse(describeLogDirs, `node ${nodeId}`, response);
  if (checked !== null) cluster.checkResponse(describeHealth, `node ${nodeId}`, checked);
  return {
    logDirs: response.results,
    hasFailed: response.results.some(({ errorCode }) => errorCode !== errorCodes.NONE),
    health: checked?.health ?? null,
  };
}
