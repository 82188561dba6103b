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
  fullDisk: {
    group: "disks",
    severity: "problem",
    meaning: "A node has less than 64 MiB and at most 5% free.",
    remedy: "[Free some space](../operations/full-disk.md).",
  },
  lowDisk: {
    group: "disks",
    severity: "note",
    meaning: "A disk is filling up.",
    remedy: "[Add space](../operations/full-disk.md).",
  },
  failedDirectory: {
    group: "disks",
    severity: "problem",
    meaning: "A node cannot read its data directory.",
    remedy: "Check the node's log and its disk.",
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
