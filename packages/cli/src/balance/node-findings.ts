import type { Cluster, ReportedFinding } from "@chronik/client";
import { readHealthReport } from "../status/log-dirs.ts";
import type { NodeLayout } from "./layout.ts";

/** Returns the findings of the live nodes. Null if none sends a report, as in Apache Kafka. */
export async function readFindings(cluster: Cluster, nodes: readonly NodeLayout[]): Promise<ReportedFinding[] | null> {
  const live = nodes.filter(({ state }) => state !== "down");
  const responses = await Promise.all(live.map(({ nodeId }) => readHealthReport(cluster, nodeId)));
  const reports = responses.filter((report) => report !== null);
  return reports.length === 0 ? null : reports.flatMap(({ findings }) => findings);
}
