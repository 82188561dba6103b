import {
  availabilityFindings,
  backupOf,
  ClientError,
  type Cluster,
  clientFinding,
  type DiskUsage,
  diskOf,
  failedDirectory,
  findingsOf,
  fullDisk,
  type HealthFinding,
  type HealthReport,
  isDiskLow,
  isUnderReplicated,
  newestReport,
  type ReportedFinding,
  rankFindings,
  readNodeReport,
  replicatedPartitions,
  within,
} from "@chronik/client";
import { describeCluster } from "@chronik/kafka-protocol";
import type { Freshness, Health } from "../../api.ts";
import type { ApiRequest } from "./api-request.ts";
import { clusterOperations } from "./authorized-operations.ts";

/** How long a live node may take to respond. */
const TIMEOUT_MS = 3000;

/** `GET freshness` */
export async function readFreshness({ cluster }: ApiRequest): Promise<Freshness> {
  return { mayBeOutdated: (await cluster.describe([])).mayBeOutdated };
}

/** `GET health` */
export async function readHealth(request: ApiRequest): Promise<Health> {
  const { cluster } = request;
  const isRestricted = !(await clusterOperations(cluster))("DESCRIBE");
  const nodes = isRestricted ? [] : await cluster.brokers();
  const results = (await Promise.all(nodes.map((nodeId) => readReport(cluster, nodeId)))).flat();
  const reports = results.filter((result) => "findings" in result);
  const failures = results.filter((result) => "message" in result);
  const availability = await checkAvailability(request);
  const newest = newestReport(reports);
  const backup = backupOf(reports);
  return {
    ...(isRestricted && { isRestricted }),
    ...(backup && { backup: { ageMs: backup.ageMs } }),
    quorum: newest === undefined ? null : { voters: newest.voters, toleratedFailures: newest.toleratedFailures },
    isQuorumLost:
      reports.length > 0 && reports.every(({ findings }) => findings.some(({ kind }) => kind === "noQuorum")),
    findings: rankFindings([...availability, ...findingsOf(reports), ...failures]),
  };
}

/** Explains the nodes that are down, and the visible partitions that are not in sync. */
async function checkAvailability({ cluster, facts, minIsr }: ApiRequest): Promise<HealthFinding[]> {
  const [described, metadata] = await Promise.all([
    cluster.request("any", describeCluster, { includeFencedBrokers: true }),
    cluster.describe(null),
  ]);
  cluster.checkResponse(describeCluster, "the cluster", described);
  const partitions = replicatedPartitions(metadata);
  const affected = new Set(partitions.filter(isUnderReplicated).map(({ topic }) => topic));
  return availabilityFindings({
    downNodes: described.brokers.filter(({ isFenced }) => isFenced).map(({ brokerId }) => brokerId),
    partitions,
    minInSync: await minIsr.of(cluster, [...affected], facts.minInsyncReplicas),
  });
}

/** Returns the findings of those nodes that send a report. */
export async function readFindings(cluster: Cluster, nodes: readonly number[]): Promise<ReportedFinding[]> {
  const results = await Promise.all(nodes.map((nodeId) => readReport(cluster, nodeId)));
  return results.flat().flatMap((result) => ("findings" in result ? result.findings : []));
}

/** Returns the node's report or why there is none, and findings if its data directory has failed or is full. */
async function readReport(cluster: Cluster, nodeId: number): Promise<(HealthReport | HealthFinding)[]> {
  const unknown = (message: string, advice: string) => clientFinding("unknown", { message, advice });
  try {
    const request = readNodeReport(cluster, nodeId, { topics: [], includeHealth: true });
    const { logDirs, hasFailed, health } = await within(TIMEOUT_MS, request);
    const message = `node ${nodeId} does not report corruption`;
    const report = health ?? clientFinding("notChecked", { message, advice: "see its log" });
    const space = await spaceFindings(cluster, nodeId, diskOf(logDirs));
    return [report, ...(hasFailed ? [failedDirectory(nodeId)] : []), ...space];
  } catch (error) {
    if (!(error instanceof ClientError)) throw error;
    return [unknown(`node ${nodeId} could not be checked: ${error.message}`, "check that it is running and reachable")];
  }
}

/** A viewer who may not read the node's warning threshold sees only a full disk. */
async function spaceFindings(cluster: Cluster, nodeId: number, disk: DiskUsage | null): Promise<HealthFinding[]> {
  if (disk?.isFull) return [fullDisk(nodeId)];
  if (disk === null || !(await isDiskLow(cluster, nodeId, disk, 0))) return [];
  const message = `the disk of node ${nodeId} is filling up`;
  const advice = "add space, lower the retention or move partitions to other nodes";
  return [clientFinding("lowDisk", { message, advice })];
}
