import { checkVoters, toleratedFailures } from "@chronik/broker/internal";
import {
  backupOf,
  clientFinding,
  failedDirectory,
  findingsOf,
  formatFinding,
  type HealthFinding,
  newestReport,
} from "@chronik/client";
import type { ClusterStatus, NodeStatus } from "./cluster-status.ts";
import type { LogDirs } from "./log-dirs.ts";

/**
 * Combines the nodes' health reports. Apache Kafka sends none, which is a note and not a problem.
 *
 * @param logDirs The responses of the live nodes; null for a node that did not respond.
 */
export function assessSafety(
  nodes: readonly NodeStatus[],
  logDirs: ReadonlyMap<number, LogDirs | null>,
  connectionArgs: readonly string[],
): Pick<ClusterStatus, "quorum" | "backup" | "findings"> {
  const reports = [...logDirs.values()].flatMap((response) => response?.health ?? []);
  const described = nodes.filter(({ role }) => role === "leader" || role === "voter").map(({ nodeId }) => nodeId);
  // Without a leader, DescribeQuorum lists no voters.
  const voters = described.length > 0 ? described : (newestReport(reports)?.voters ?? []);
  const isStalled = (node: number) => logDirs.get(node)?.health?.findings.some(({ kind }) => kind === "stalledDisk");
  const isUp = (voter: number) =>
    nodes.some(({ nodeId, state }) => nodeId === voter && state === "up") && !isStalled(voter);
  const nodesThat = (test: (response: LogDirs) => boolean) =>
    [...logDirs].filter(([, response]) => response !== null && test(response)).map(([nodeId]) => nodeId);
  const unchecked = nodesThat(({ health }) => health === undefined);
  // Without a leader, the metadata still lists failed nodes as up.
  const tolerated = described.length > 0 ? toleratedFailures(voters, isUp) : 0;
  const backup = backupOf(reports);
  return {
    ...(backup && { backup }),
    quorum: voters.length === 0 ? null : { voters, toleratedFailures: tolerated },
    findings: [
      ...nodesThat(({ hasFailed }) => hasFailed === true).map(failedDirectory),
      ...(reports.length > 0
        ? findingsOf(reports, connectionArgs)
        : checkUnreportedVoters(voters, nodes, connectionArgs)),
      ...(unchecked.length > 0 ? [notChecked(unchecked)] : []),
    ],
  };
}

/** The Kafka protocol does not report machines, so nodes that advertise the same host count as one machine. */
function checkUnreportedVoters(
  voters: readonly number[],
  nodes: readonly NodeStatus[],
  connectionArgs: readonly string[],
): HealthFinding[] {
  if (voters.length === 0) return [];
  const located = nodes.map(({ nodeId, address }) => {
    const first = address === null ? undefined : nodes.find((other) => other.address?.host === address.host);
    return { nodeId, machine: first?.nodeId ?? nodeId };
  });
  return [...checkVoters(voters, located)].map((finding) => {
    const advice = `in Apache Kafka, add controllers; in Chronik, ${finding.advice}`;
    return formatFinding({ ...finding, advice }, connectionArgs);
  });
}

function notChecked(nodes: readonly number[]): HealthFinding {
  return clientFinding("notChecked", {
    message: `corruption, stalled moves and throttles were not checked on node ${nodes.join(", ")}`,
    advice: "Apache Kafka does not report them; see the logs of these nodes",
  });
}
