import { firstNames } from "@chronik/client";
import { counted } from "@chronik/common";
import { formatBytes } from "@chronik/diagnostics";
import type { ClusterStatus, NodeStatus, QuorumStatus } from "./cluster-status.ts";
import { isHiddenOutOfSync } from "./hidden-topics.ts";

/** One line of the human-readable output of `chronik status`. */
export interface StatusLine {
  readonly title: string;
  readonly text: string;
  /** The text without volatile figures. `--watch` in a pipe prints the line when this changes. */
  readonly changeKey: string;
  /** Further lines, printed below the text. */
  readonly details?: readonly string[];
}

const GROUPS_MAX = 3;
const TITLE_WIDTH = 13;

/** Returns the same lines in the same order every time, unless the cluster is unreachable. */
export function statusLines(status: ClusterStatus): readonly StatusLine[] {
  const { healthy, problems, clusterId, nodes } = status;
  if (!healthy && nodes.length === 0) {
    const details = status.findings.map(({ advice }) => `    ${advice}`);
    return [{ ...line("cluster", `UNHEALTHY: ${problems.join("; ")}`), details }];
  }
  const diskStates = nodes.flatMap(({ nodeId, disk }) =>
    disk?.isFull ? [`${nodeId}`] : disk?.isLow ? [`${nodeId} low`] : [],
  );
  return [
    line("cluster", `${healthy ? "healthy" : "UNHEALTHY"}${clusterId === null ? "" : `, ${clusterId}`}`),
    line("nodes", nodesText(status)),
    line("partitions", partitionsText(status)),
    line("catching up", catchingUpText(nodes)),
    { ...line("disks", disksText(nodes)), changeKey: diskStates.join() },
    { ...line("groups", groupsText(status)), changeKey: "" },
    line("features", featuresText(status)),
    line("quorum", quorumText(status.quorum)),
    ...(status.backup ? [{ ...line("backup", backupText(status.backup)), changeKey: "" }] : []),
    findingsLine(status),
  ];
}

export function formatLine({ title, text, details = [] }: StatusLine): string[] {
  return [`${`${title}:`.padEnd(TITLE_WIDTH)}${text}`, ...details];
}

function line(title: string, text: string): StatusLine {
  return { title, text, changeKey: text };
}

const STATES = { down: "is down", silent: "is not responding", joining: "is joining" } as const;

function nodesText({ nodes, metadataLeader }: ClusterStatus): string {
  const up = nodes.filter(({ state }) => state === "up").length;
  const others = nodes.flatMap(({ nodeId, state, behind }) => {
    if (state === "up") return [];
    const lacks = state === "joining" && behind > 0 ? ` (${behind} entries behind)` : "";
    return [`node ${nodeId} ${STATES[state]}${lacks}`];
  });
  const leader = metadataLeader === null ? "NO controller" : `node ${metadataLeader} is the controller`;
  return [`${up === nodes.length ? "" : `${up} of `}${nodes.length} up`, ...others, leader].join(", ");
}

function featuresText({ features }: ClusterStatus): string {
  if (!features) return "not reported";
  const { level, held } = features;
  if (held === null) return `level ${level}`;
  return `level ${level}, ${held ? "held until you run chronik features finalize" : "not held"}`;
}

function quorumText(quorum: QuorumStatus | null): string {
  if (quorum === null) return "unknown";
  const { voters, toleratedFailures: count } = quorum;
  const tolerance = count === 0 ? "no failure" : counted(count, "failure");
  return `${voters.length === 1 ? "voter" : "voters"} ${voters.join(", ")}; tolerates ${tolerance}`;
}

function backupText({ location, ageMs }: NonNullable<ClusterStatus["backup"]>): string {
  const age = ageMs === null ? "NO recent complete restore point" : `at most ${Math.ceil(ageMs / 1000)} s behind`;
  return `${age}, in ${location}`;
}

function findingsLine({ findings, nodes }: ClusterStatus): StatusLine {
  const problems = findings.filter(({ isProblem }) => isProblem).length;
  const notes = findings.length - problems;
  const counts = [
    ...(problems > 0 ? [counted(problems, "problem")] : []),
    ...(notes > 0 ? [counted(notes, "note")] : []),
  ];
  const absent = nodes.filter(({ state }) => state !== "up").map(({ nodeId }) => nodeId);
  const text = `${counts.join(", ") || "none"}${absent.length > 0 ? `; no report from node ${absent.join(", ")}` : ""}`;
  const remedies = findings.map(({ advice, commands }) => [
    `    ${advice}${commands.length > 0 ? ":" : ""}`,
    ...commands.map((command) => `      ${command}`),
  ]);
  const details = findings.flatMap(({ isProblem, message }, index) => [
    `  ${isProblem ? "PROBLEM" : "note"}: ${message}`,
    // Consecutive findings with the same remedy share it.
    ...(remedies[index]!.join("\n") === remedies[index + 1]?.join("\n") ? [] : remedies[index]!),
  ]);
  return { title: "findings", text, details, changeKey: [text, ...details].join("\n") };
}

function partitionsText({ partitions, findings }: ClusterStatus): string {
  const { total, offline, belowMinInSync, underReplicated, mayBeOutdated, hasHiddenTopics } = partitions;
  const kinds = [
    [offline, "offline"],
    [belowMinInSync, "below min.insync.replicas"],
    [underReplicated, "under-replicated"],
  ] as const;
  const lacking = kinds.filter(([names]) => names.length > 0);
  const known = lacking.map(([names, what]) => `${names.length} ${what} (${firstNames(names)})`).join(", ");
  if (mayBeOutdated) {
    return `${total}${hasHiddenTopics ? " visible" : ""}, ${known || "state unknown"}; the metadata may be outdated`;
  }
  if (findings.some(isHiddenOutOfSync)) {
    return `${total} visible${known && `, ${known}`}; a topic that this user may not describe is out of sync`;
  }
  if (hasHiddenTopics) return `${total} visible${known && `, ${known}`}; this user may not describe some topics`;
  return `${total}, ${known || "all in sync"}`;
}

function catchingUpText(nodes: readonly NodeStatus[]): string {
  const late = nodes.filter(({ catchingUp }) => catchingUp.partitions > 0);
  const each = late.map(({ nodeId, catchingUp: { partitions, bytes } }) => {
    return `node ${nodeId} with ${counted(partitions, "partition")}, about ${formatBytes(bytes)} remaining`;
  });
  return each.join("; ") || "none";
}

function disksText(nodes: readonly NodeStatus[]): string {
  const full = nodes.filter(({ disk }) => disk?.isFull).map(({ nodeId }) => nodeId);
  const known = nodes.flatMap(({ nodeId, disk }) => (disk === null ? [] : [{ nodeId, ...disk }]));
  const [least] = known.sort((a, b) => a.freeBytes - b.freeBytes);
  if (full.length > 0) return `FULL on node ${full.join(", ")}; free some space there, and writes resume`;
  if (least === undefined) return "usage not reported";
  const percent = Math.floor((100 * least.freeBytes) / Math.max(1, least.totalBytes));
  const low = known.filter(({ isLow }) => isLow).map(({ nodeId }) => nodeId);
  const state = low.length > 0 ? `FILLING UP on node ${low.join(", ")}` : "none full";
  return `${state}; least free space on node ${least.nodeId}: ${formatBytes(least.freeBytes)} (${percent}%)`;
}

function groupsText({ groups, groupsError, partitions }: ClusterStatus): string {
  if (groups === null) return groupsError === undefined ? "unavailable" : `unavailable (${groupsError})`;
  const late = groups.filter(({ lag }) => lag > 0);
  const count = `${groups.length || "none"}${partitions.hasHiddenTopics ? " visible" : ""}`;
  if (late.length === 0) return groups.length === 0 ? count : `${count}, no lag`;
  const worst = late.slice(0, GROUPS_MAX).map(({ group, lag }) => `${group} (${lag})`);
  return `${count}, ${late.length} with lag: ${worst.join(", ")}${late.length > GROUPS_MAX ? ", …" : ""}`;
}
