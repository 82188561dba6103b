/** Reads and combines the health reports of Chronik nodes. The rules are in `broker/src/health`. */
import { shellWord } from "@chronik/common";
import type { DescribeLogDirsResponse, ResponseOf } from "@chronik/kafka-protocol";
import type { describeHealth } from "@chronik/kafka-protocol/internal";
import type { HealthFinding } from "./client-findings.ts";
import { withCheckedCancellation } from "./reassignments/replica-findings.ts";

/** One node's report. */
export type HealthReport = NonNullable<ResponseOf<typeof describeHealth>["health"]>;

export interface DiskUsage {
  readonly totalBytes: number;
  readonly freeBytes: number;
  readonly isFull: boolean;
}

/** With less free space than both of these, a node rejects writes or is about to. */
const NEEDED_BYTES = 64 * 1024 * 1024;
const NEEDED_PERCENT = 5;
/** The kinds of findings that another finding may explain. */
const SYMPTOMS: readonly string[] = ["noLeader", "nodeBehind"];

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
  const current = reports.flatMap((report) => report.findings.filter(({ isLocal }) => isLocal || report === newest));
  const findings = current
    // The caller sees the partitions of the topics that it may describe in their metadata.
    .filter(({ kind, topic }) => kind !== "outOfSync" || topic === null)
    .map((finding) => formatFinding(withCheckedCancellation(finding, current), connectionArgs));
  return rankFindings(mergeNodes(findings));
}

/**
 * Puts problems first, and causes before their symptoms. Of the findings that have the same message, as those about
 * hidden topics do, it keeps the last.
 */
export function rankFindings(findings: readonly HealthFinding[]): HealthFinding[] {
  const distinct = new Map(findings.map((finding) => [`${finding.isProblem} ${finding.message}`, finding]));
  const rankOf = ({ kind, isProblem }: HealthFinding) => (isProblem ? Number(SYMPTOMS.includes(kind)) : 2);
  return [...distinct.values()].sort((a, b) => rankOf(a) - rankOf(b));
}

/** Merges the notes that differ only in their node, as those about a setting that all nodes have. */
function mergeNodes(findings: readonly HealthFinding[]): HealthFinding[] {
  const groups = new Map<unknown, { readonly first: HealthFinding; readonly text: string; readonly nodes: string[] }>();
  for (const finding of findings) {
    const [, text = "", node] = (!finding.isProblem && /^(.*) \(node (\d+)\)$/.exec(finding.message)) || [];
    const key = node === undefined ? finding : JSON.stringify({ ...finding, message: text });
    const group = groups.getOrInsert(key, { first: finding, text, nodes: [] });
    if (node !== undefined) group.nodes.push(node);
  }
  return Array.from(groups.values(), ({ first, text, nodes }) =>
    nodes.length < 2 ? first : { ...first, message: `${text} (nodes ${nodes.join(", ")})` },
  );
}

/**
 * Returns the disk with the least free space, since Kafka brokers can have several. Null if the API version does not
 * report it.
 */
export function diskOf(logDirs: DescribeLogDirsResponse["results"]): DiskUsage | null {
  const known = logDirs.filter(({ totalBytes }) => totalBytes >= 0);
  const [least] = known.sort((a, b) => a.usableBytes - b.usableBytes);
  if (least === undefined) return null;
  const { totalBytes, usableBytes: freeBytes } = least;
  return { totalBytes, freeBytes, isFull: freeBytes < NEEDED_BYTES && 100 * freeBytes <= NEEDED_PERCENT * totalBytes };
}

/** Describes a node whose disk {@link diskOf} reports as full. A Chronik node reports that once a write fails. */
export function fullDisk(nodeId: number): HealthFinding {
  const message = `the disk of node ${nodeId} is full`;
  const needed = `${NEEDED_BYTES / 2 ** 20} MiB free, or ${NEEDED_PERCENT}% of a small disk`;
  const advice = `free disk space or enlarge the disk; a node needs at least ${needed}`;
  return { kind: "fullDisk", isProblem: true, message, advice, commands: [] };
}

/** Describes a node whose DescribeLogDirs response has an error for a directory, as Chronik nodes do themselves. */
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

export interface BackupReport {
  readonly location: string;
  /** Everything that was committed longer ago is in the backup. Null if no complete restore point is known. */
  readonly ageMs: number | null;
  /** `remote.backup.max.age.ms` */
  readonly ageMsMax: number;
}

/** Returns null if backup is off. Each node reports an upper bound of the age, so the lowest one counts. */
export function backupOf(reports: readonly HealthReport[]): BackupReport | null {
  const all = reports.flatMap(({ backup }) => backup ?? []);
  const ages = all.map(({ ageMs }) => ageMs).filter((ageMs) => ageMs >= 0);
  return all.length === 0 ? null : { ...all[0]!, ageMs: ages.length === 0 ? null : Math.min(...ages) };
}
