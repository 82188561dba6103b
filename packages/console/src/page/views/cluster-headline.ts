import { formatDuration } from "@chronik/diagnostics";
import type { Health, Overview } from "../../api.ts";
import { counted } from "../format.ts";

export interface Headline {
  readonly tone: "pending" | "good" | "warn" | "bad";
  readonly title: string;
  /** The effect on clients. */
  readonly description: string;
}

/** Replaces any verdict while the overview cannot be refreshed. */
export const STALE_HEADLINE: Headline = {
  tone: "warn",
  title: "The cluster's state is unknown",
  description: "The figures below are the last known ones.",
};

/** If the latest check failed, the health is unknown. The results of the last successful check stay visible. */
export function currentHealth(last: Health | undefined, failure: Error | undefined): Health | undefined {
  if (failure === undefined) return last;
  const advice = "the check is repeated automatically";
  const unknown = { kind: "unknown", isProblem: true, message: failure.message, advice, commands: [] };
  return {
    quorum: last?.quorum ?? null,
    isQuorumLost: last?.isQuorumLost ?? false,
    ...(last?.isRestricted && { isRestricted: true }),
    findings: [unknown, ...(last?.findings ?? [])],
  };
}

/**
 * Returns the most severe condition of the cluster, or that it is healthy.
 *
 * @param health Undefined until the nodes have been checked.
 */
export function headlineOf(
  { controller, nodes, partitions, topicCount }: Overview,
  health: Health | undefined,
): Headline {
  const { offline, underMinIsr, underReplicated } = partitions;
  if (controller === null) {
    const description =
      "Until a majority of voters is connected, writes can time out, topics cannot be changed, and failover is " +
      "impossible.";
    return { tone: "bad", title: "The cluster has no controller", description };
  }
  if (offline > 0) {
    const description = "Clients cannot read or write these partitions until an in-sync replica is back.";
    return {
      tone: "bad",
      title: `${counted(offline, "partition")} ${offline === 1 ? "is" : "are"} offline`,
      description,
    };
  }
  const full = nodes.filter((node) => node.state === "diskFull").map(({ nodeId }) => nodeId);
  if (full.length > 0) {
    return {
      tone: "bad",
      title: `${nodesOf(full)}: disk full`,
      description: "Produce requests are rejected there until disk space is freed.",
    };
  }
  const stalled = nodes.filter((node) => node.state === "diskStalled").map(({ nodeId }) => nodeId);
  if (stalled.length > 0) {
    return {
      tone: "bad",
      title: `${nodesOf(stalled)}: disk stalled`,
      description: "Other in-sync replicas lead the partitions until the disk completes its writes again.",
    };
  }
  if (underMinIsr > 0) {
    const description = "Too few replicas are in sync, so producers with acks=all must wait.";
    return {
      tone: "bad",
      title: `${counted(underMinIsr, "partition")} ${underMinIsr === 1 ? "is" : "are"} under min ISR`,
      description,
    };
  }
  const fenced = nodes.filter((node) => node.state === "fenced").map(({ nodeId }) => nodeId);
  if (fenced.length > 0) {
    return {
      tone: "warn",
      title: `${nodesOf(fenced)} ${fenced.length === 1 ? "is" : "are"} offline`,
      description: "The other nodes are serving clients.",
    };
  }
  const problems = health?.findings.filter(({ isProblem }) => isProblem) ?? [];
  const isCovered = (kind: string) => kind === "unknown" || (kind === "nodeBehind" && underReplicated > 0);
  if (problems.some(({ kind }) => !isCovered(kind))) {
    const title = `The cluster has ${counted(problems.length, "problem")}`;
    return { tone: "bad", title, description: "The findings below show how to resolve each." };
  }
  if (underReplicated > 0) {
    const description = "All partitions can be read and written, but some have replicas that are out of sync.";
    return {
      tone: "warn",
      title: `${counted(underReplicated, "partition")} ${underReplicated === 1 ? "is" : "are"} under-replicated`,
      description,
    };
  }
  if (health === undefined) return { tone: "pending", title: "Checking the nodes…", description: "" };
  if (problems.length > 0) {
    const description = "Not all nodes could be checked.";
    return { tone: "warn", title: "The cluster's health is unknown", description };
  }
  if (health.isRestricted) {
    const description = "This covers the topics that you may see. Checking the nodes requires Describe on the cluster.";
    if (topicCount === 0) return { tone: "pending", title: "No topics are visible to you", description };
    return { tone: "good", title: "Your topics are in sync", description };
  }
  if (topicCount === 0) return { tone: "good", title: "Ready for the first record", description: "" };
  return {
    tone: "good",
    title: "All partitions are in sync",
    description: "The cluster is healthy.",
  };
}

export function quorumText({ voters, toleratedFailures }: NonNullable<Health["quorum"]>): string {
  const tolerance = toleratedFailures === 0 ? "no failure" : counted(toleratedFailures, "failure");
  return `${nodesOf(voters)} ${voters.length === 1 ? "votes" : "vote"}; the quorum tolerates ${tolerance}.`;
}

export function nodesOf(ids: readonly number[]): string {
  return ids.length === 1 ? `Node ${ids[0]}` : `Nodes ${ids.slice(0, -1).join(", ")} and ${ids.at(-1)}`;
}

export function backupText({ ageMs }: NonNullable<Health["backup"]>): string {
  if (ageMs === null) return "The backup has no recent complete restore point.";
  return `The backup is at most ${formatDuration(Math.ceil(ageMs / 1000) * 1000)} behind.`;
}
