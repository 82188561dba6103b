/** Finds the topics to compare, and those that the user may not see. */
import { randomUUID } from "node:crypto";
import { UsageError } from "@chronik/common";
import { describeLogDirs, errorCodes, metadata } from "@chronik/kafka-protocol";
import { selectsTopic } from "@chronik/kafka-protocol/internal";
import { type Cluster, withRetries } from "../cluster.ts";
import { unlessUnsupported } from "../unsupported.ts";
import { type Both, type PartReport, readBoth, SIDES } from "./comparison.ts";

export interface SelectedTopics {
  /** The partition counts of the selected topics that neither cluster hides. */
  readonly partitionCounts: Both<ReadonlyMap<string, number>>;
  /** Whether a topic is selected and visible. It need not exist. */
  includes(topic: string): boolean;
}

/**
 * Returns a test for the topics that names and patterns select, or for all if there are none. In a pattern, `*` stands
 * for any text. An internal topic is selected only by its exact name.
 */
export function topicMatcher(patterns: readonly string[]): (topic: string) => boolean {
  return (topic) => selectsTopic(patterns.length === 0 ? ["*"] : patterns, topic);
}

/**
 * Lists the selected topics of both clusters, and reports as unchecked those that cannot be described.
 *
 * @param excluded A topic that is selected only by its exact name.
 * @throws UsageError if a name or a pattern selects no topic in either cluster.
 */
export async function selectTopics(
  clusters: Both<Cluster>,
  { patterns, excluded }: { readonly patterns: readonly string[]; readonly excluded: string },
  report: PartReport,
): Promise<SelectedTopics> {
  const isMatch = topicMatcher(patterns);
  const isSelected = (topic: string): boolean => isMatch(topic) && (topic !== excluded || patterns.includes(topic));
  // Metadata for all topics silently omits the denied ones. Only a request by name reveals a denial.
  const candidates = await readBoth(clusters, (cluster) => withRetries(() => findCandidates(cluster, patterns)));
  const known = new Set([...candidates.first.names, ...candidates.other.names]);
  const names = [...known.union(new Set(patterns.filter((each) => !isPattern(each))))].filter(isSelected).sort();
  const described = await readBoth(clusters, (cluster) => withRetries(() => cluster.describe(names)));
  const partitionCounts = { first: new Map<string, number>(), other: new Map<string, number>() };
  const hidden = new Set<string>();
  for (const side of SIDES) {
    if (candidates[side].mayBeIncomplete) {
      const advice = "grant Describe on the cluster or on all topics, or name the topics";
      report.addUnchecked("hidden topics", `the ${side} cluster may have topics that this user cannot see; ${advice}`);
    }
    for (const { name, errorCode, partitions } of described[side].topics) {
      if (errorCode === errorCodes.UNKNOWN_TOPIC_OR_PARTITION) continue;
      if (partitions.length > 0) partitionCounts[side].set(name!, partitions.length);
      else {
        hidden.add(name!);
        const { message } = clusters[side].responseError(metadata, `topic ${name}`, errorCode);
        report.addUnchecked(`topic ${name}`, `the ${side} cluster: ${message}`);
      }
    }
  }
  const found = [...partitionCounts.first.keys(), ...partitionCounts.other.keys(), ...hidden];
  const unmatched = patterns.find((pattern) => !found.some(topicMatcher([pattern])));
  if (unmatched !== undefined) {
    throw new UsageError(`no topic that this user can see in either cluster matches ${unmatched}`);
  }
  for (const name of hidden) for (const side of SIDES) partitionCounts[side].delete(name);
  return { partitionCounts, includes: (topic) => isSelected(topic) && !hidden.has(topic) };
}

/** Returns the names that the patterns may match, including denied ones if the user may describe the cluster. */
async function findCandidates(
  cluster: Cluster,
  patterns: readonly string[],
): Promise<{ readonly names: readonly string[]; readonly mayBeIncomplete: boolean }> {
  const wildcards = patterns.length === 0 ? ["*"] : patterns.filter(isPattern);
  if (wildcards.length === 0) return { names: [], mayBeIncomplete: false };
  const { topics, brokers } = await cluster.describe(null);
  const visible = topics.map(({ name }) => name!);
  const stored = await Promise.all(brokers.map(({ nodeId }) => readStoredTopics(cluster, nodeId)));
  if (stored.every((names) => names !== null)) return { names: [...visible, ...stored.flat()], mayBeIncomplete: false };
  // A name that no topic has is denied unless an ACL covers the whole pattern.
  const probes = wildcards.map((pattern) => pattern.replaceAll("*", randomUUID().slice(0, 8)));
  const probed = (await cluster.describe(probes)).topics;
  const mayBeIncomplete = probed.some(({ errorCode }) => errorCode === errorCodes.TOPIC_AUTHORIZATION_FAILED);
  return { names: visible, mayBeIncomplete };
}

/** Returns null if the broker does not list its replicas, which requires Describe on the cluster. */
async function readStoredTopics(cluster: Cluster, broker: number): Promise<string[] | null> {
  const response = await unlessUnsupported(cluster.request(broker, describeLogDirs, { topics: null }));
  if (response === null || response.results.length === 0) return null;
  return response.results.flatMap(({ topics }) => topics.map(({ name }) => name));
}

function isPattern(text: string): boolean {
  return text.includes("*");
}
