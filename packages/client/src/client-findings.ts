/** The findings that `chronik status` and the console make themselves. The nodes' are in the broker's finding-kinds.ts. */

export interface HealthFinding {
  readonly kind: string;
  /** Whether it makes the cluster unhealthy. Otherwise it is a note. */
  readonly isProblem: boolean;
  readonly message: string;
  readonly advice: string;
  /** Shell commands, in order. */
  readonly commands: readonly string[];
}

/** Each is a `FindingDefinition` of the broker, which the generator of docs/reference/health.md checks. */
export const CLIENT_FINDING_DEFINITIONS = {
  nodeDown: {
    group: "nodes",
    severity: "problem",
    meaning:
      "A node has stopped or is cut off. The finding names the topics that it leaves offline or under-replicated.",
    remedy:
      "Start or reconnect the node, [replace its disk](../operations/lost-disk.md), or " +
      "[remove it](../operations/remove-a-node.md).",
  },
  silentNode: {
    group: "nodes",
    severity: "problem",
    meaning: "The cluster considers a node up, but it does not respond to `chronik status`.",
    remedy: "Start the node, or check its load and its advertised address.",
  },
  joiningNode: {
    group: "nodes",
    severity: "problem",
    meaning: "A member of the metadata quorum has not registered yet.",
    remedy: "Wait, or read its log.",
  },
  noController: {
    group: "nodes",
    severity: "problem",
    meaning: "No node that responds knows a controller.",
    remedy: "Start or reconnect a majority of the voters.",
  },
  noLeader: {
    group: "replication",
    severity: "problem",
    meaning: "A partition is offline although the nodes of its replicas are up.",
    remedy: "Resolve the findings about its replicas, such as `failedReplica` or `lostReplica`.",
  },
  nodeBehind: {
    group: "replication",
    severity: "problem",
    meaning: "A node is up, but some of its replicas are not in sync.",
    remedy: "Wait while it catches up. Otherwise check its disk and its network.",
  },
  unreachableCluster: {
    group: "unchecked",
    severity: "problem",
    meaning: "No node responds to `chronik status --wait` or `--watch`.",
    remedy: "Start the nodes, or correct the bootstrap servers.",
  },
  outdatedMetadata: {
    group: "unchecked",
    severity: "problem",
    meaning: "The queried node is fenced or has lost contact with the controller.",
    remedy: "Query another node, and check the network between the nodes.",
  },
  lowDisk: {
    group: "disks",
    severity: "note",
    meaning: "A disk is filling up.",
    remedy: "[Add space](../operations/full-disk.md).",
  },
  hiddenTopics: {
    group: "unchecked",
    severity: { problemIf: "no node reports findings, so that the health of those topics is unknown" },
    meaning: "There are topics that the user may not describe.",
    remedy: "Repeat the check as a user with the Describe permission on all topics and groups.",
  },
  notChecked: {
    group: "unchecked",
    severity: "note",
    meaning: "A node reports no findings, for example because it is an Apache Kafka broker.",
    remedy: "Read that node's log.",
  },
  unknown: {
    group: "unchecked",
    severity: "problem",
    meaning: "The console could not check a node, because it did not respond or the user may not describe the cluster.",
    remedy: "Check the node, or sign in as another user.",
  },
} as const;

type Definitions = typeof CLIENT_FINDING_DEFINITIONS;

/** The caller must decide whether a finding is a problem if the kind has a condition, and may not otherwise. */
type Verdict<Kind extends keyof Definitions> = Definitions[Kind]["severity"] extends string
  ? { readonly isProblem?: never }
  : { readonly isProblem: boolean };

/** Creates a finding with the severity of its kind. */
export function clientFinding<Kind extends keyof Definitions>(
  kind: Kind,
  fields: Pick<HealthFinding, "message" | "advice"> & Verdict<Kind>,
): HealthFinding {
  return { kind, isProblem: CLIENT_FINDING_DEFINITIONS[kind].severity === "problem", ...fields, commands: [] };
}
