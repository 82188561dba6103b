import { FINDING_DEFINITIONS, type FindingKind } from "./finding-kinds.ts";

/** Something that an operator should know about the cluster, and how to resolve it. */
export interface Finding {
  readonly kind: FindingKind;
  /** Whether it makes the cluster unhealthy. Otherwise it is a note. */
  readonly isProblem: boolean;
  /** Whether only the reporting node knows it. Other findings follow from the metadata, so all nodes report them. */
  readonly isLocal: boolean;
  /**
   * The only topic that the other fields may name, apart from its schedule topic. Clients that may not describe it do
   * not receive them. A note about many topics has none, and names only those that its client may describe.
   */
  readonly topic: string | null;
  readonly message: string;
  readonly advice: string;
  /** The `chronik` commands that resolve it, in order. */
  readonly commands: readonly { readonly args: readonly string[] }[];
}

export function command(...args: readonly (string | number)[]): Finding["commands"][number] {
  return { args: args.map(String) };
}

/** Returns a topic name as the first positional argument of a command. A name may look like an option. */
export function topicArgument(topic: string): string[] {
  return topic.startsWith("-") ? ["--", topic] : [topic];
}

type Fields = Pick<Finding, "message" | "advice"> & Partial<Pick<Finding, "isLocal" | "topic" | "commands">>;

/** A rule must decide whether its finding is a problem if the kind has a condition, and may not otherwise. */
type Verdict<Kind extends FindingKind> = (typeof FINDING_DEFINITIONS)[Kind]["severity"] extends string
  ? { readonly isProblem?: never }
  : { readonly isProblem: boolean };

/** Creates a finding with the severity of its kind. By default it is cluster-wide, and has no topic and no command. */
export function createFinding<Kind extends FindingKind>(kind: Kind, fields: Fields & Verdict<Kind>): Finding {
  const isProblem = FINDING_DEFINITIONS[kind].severity === "problem";
  return { kind, isProblem, isLocal: false, topic: null, commands: [], ...fields };
}

/** Replaces a finding about a topic that the client may not describe. The client still learns that it exists. */
export function withoutTopic<Reported extends { readonly kind?: string | undefined }>(finding: Reported): Reported {
  const message = `a topic that this user may not describe has a finding of kind ${finding.kind}`;
  const advice = "repeat the check as a user with the Describe permission on all topics";
  return { ...finding, topic: null, message, advice, commands: [] };
}
