/** Reads and combines the health reports of Chronik nodes. The rules are in `broker/src/health`. */
import { shellWord } from "@chronik/common";
import type { DescribeLogDirsResponse } from "@chronik/kafka-protocol";

/** One node's report, from DescribeLogDirs with `includeHealth`. */
export type HealthReport = NonNullable<DescribeLogDirsResponse["health"]>;

export interface HealthFinding {
  readonly kind: string;
  /** Whether it makes the cluster unhealthy. Otherwise it is a note. */
  readonly isProblem: boolean;
  readonly message: string;
  readonly advice: string;
  /** Shell commands, in order. */
  readonly commands: readonly string[];
}

/** Returns the report of the node with the most current metadata. */
export function newestReport(reports: readonly HealthReport[]): HealthReport | undefined {
  return [...reports].sort((a, b) => b.metadataIndex - a.metadataIndex)[0];
}

/**
 * Returns the local findings of every node and the cluster-wide ones of the most current node, problems first.
 *
 * @param connectionArgs Options to add to the commands that connect to the cluster.
 */
export function findingsOf(reports: readonly HealthReport[], connectionArgs: readonly string[] = []): HealthFinding[] {
  const newest = newestReport(reports);
  const findings = reports
    .flatMap((report) => report.findings.filter(({ isLocal }) => isLocal || report === newest))
    // The caller sees the partitions of the topics that it may describe in their metadata.
    .filter(({ kind, topic }) => kind !== "outOfSync" || topic === null)
    .map((finding) => formatFinding(finding, connectionArgs));
  // The findings about hidden topics are identical.
  const distinct = new Map(findings.map((finding) => [`${finding.isProblem} ${finding.message}`, finding]));
  return [...distinct.values()].sort((a, b) => Number(b.isProblem) - Number(a.isProblem));
}

/** Describes a node whose DescribeLogDirs response has an error for a directory. */
export function failedDirectory(nodeId: number): HealthFinding {
  const message = `node ${nodeId} cannot read a data directory`;
  return { kind: "failedDirectory", isProblem: true, message, advice: "check its log and its disk", commands: [] };
}

export function formatFinding(
  {
    kind,
    isProblem,
    message,
    advice,
    commands,
  }: Omit<HealthFinding, "commands"> & {
    readonly commands: readonly { readonly args: readonly string[] }[];
  },
  connectionArgs: readonly string[],
): HealthFinding {
  const lines = commands.map(({ args }) => {
    // `chronik log` works on a data directory instead of connecting to the cluster.
    const options = args[0] === "log" ? [] : connectionArgs;
    const end = args.includes("--") ? args.indexOf("--") : args.length;
    return ["chronik", ...args.slice(0, end), ...options, ...args.slice(end)].map(shellWord).join(" ");
  });
  return { kind, isProblem, message, advice, commands: lines };
}
