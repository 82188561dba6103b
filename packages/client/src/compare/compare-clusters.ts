import { UsageError } from "@chronik/common";
import { errorCodes, metadata } from "@chronik/kafka-protocol";
import { type Cluster, withRetries } from "../cluster.ts";
import type { TopicPartition } from "../topics/partitions.ts";
import { compareAcls, compareQuotas, compareUsers } from "./access.ts";
import {
  type Both,
  COMPARED_PARTS,
  type ComparedPart,
  type Comparison,
  type ComparisonEntry,
  mapBoth,
  opposite,
  PartReport,
  readBoth,
  SIDES,
} from "./comparison.ts";
import { checkDistinctClusters } from "./distinct-clusters.ts";
import { compareGroups } from "./group-offsets.ts";
import { compareRecords, type RecordProgress } from "./records.ts";
import { compareRegistries, readRegistries, type SchemaSource } from "./schemas.ts";
import { compareTopicConfigs, readRecordConfigs } from "./topic-configs.ts";
import { selectTopics } from "./topic-selection.ts";
import { compareTopics } from "./topics.ts";

const SCHEMAS_TOPIC = "_schemas";

export interface CompareOptions {
  /** Names and patterns with `*` that limit the topics, records and group offsets. Default: all but internal topics. */
  readonly topics?: readonly string[];
  /** Skipping `topics` also skips `configs` and `records`. */
  readonly skip?: readonly ComparedPart[];
  /** Unless both are given, schemas are compared as the records of `_schemas`. */
  readonly registries?: Partial<Both<SchemaSource | null>>;
  readonly onProgress?: (progress: CompareProgress) => void;
}

export interface CompareProgress {
  readonly part: ComparedPart;
  readonly records?: RecordProgress;
}

/**
 * Compares two clusters, each of which may run Chronik or Apache Kafka. It only reads. What it cannot read is listed in
 * the result as unchecked.
 *
 * @throws UsageError if both clients reach the same cluster, or if a name or pattern matches no topic.
 * @throws ClientError if a cluster is unreachable at the start.
 */
export async function compareClusters(
  first: Cluster,
  other: Cluster,
  options: CompareOptions = {},
): Promise<Comparison> {
  const { topics: patterns = [], skip = [], onProgress = () => {} } = options;
  const clusters = { first, other };
  const implied: readonly ComparedPart[] = skip.includes("topics") ? ["configs", "records"] : [];
  const skipped = COMPARED_PARTS.filter((part) => skip.includes(part) || implied.includes(part));
  if (skipped.length === COMPARED_PARTS.length)
    throw new UsageError("every part is skipped, so nothing can be compared");
  await checkDistinctClusters(clusters);

  const reports = new Map<ComparedPart, PartReport>();
  const begin = (part: ComparedPart): PartReport => {
    const report = new PartReport(part);
    if (!skipped.includes(part)) reports.set(part, report);
    onProgress({ part });
    return report;
  };
  const check = async (part: ComparedPart, compare: (report: PartReport) => Promise<void>): Promise<void> => {
    if (skipped.includes(part)) return;
    const report = begin(part);
    await report.attempt(part, () => compare(report));
  };

  const topicReport = begin("topics");
  const { partitionCounts, includes } = await selectTopics(
    clusters,
    { patterns, excluded: SCHEMAS_TOPIC },
    topicReport,
  );
  if (!skipped.includes("topics")) await compareTopics(clusters, partitionCounts, topicReport);
  const common = [...partitionCounts.first.keys()].filter((topic) => partitionCounts.other.has(topic));
  // The comparison of records needs the retention and the cleanup policy, even if configurations are skipped.
  const needsConfigs = !skipped.includes("configs") || !skipped.includes("records");
  const configs = await compareTopicConfigs(clusters, needsConfigs ? common : [], begin("configs"));
  await check("acls", (report) => compareAcls(clusters, report));
  await check("users", (report) => compareUsers(clusters, report));
  await check("quotas", (report) => compareQuotas(clusters, report));
  await check("groups", (report) => {
    // The offsets in a hidden topic are hidden too.
    if (skipped.includes("topics"))
      for (const each of topicReport.unchecked) report.addUnchecked(each.subject, each.message);
    return compareGroups(clusters, includes, report);
  });
  await check("schemas", (report) => compareSchemas(clusters, options.registries ?? {}, report));
  await check("records", (report) => {
    const partitions = common.flatMap((topic) =>
      commonPartitions(
        topic,
        mapBoth(partitionCounts, (own) => own.get(topic)!),
      ),
    );
    const showProgress = (records: RecordProgress): void => onProgress({ part: "records", records });
    return compareRecords(clusters, { partitions, configs, onProgress: showProgress }, report);
  });
  return summarize([...reports.values()], skipped);
}

async function compareSchemas(
  clusters: Both<Cluster>,
  { first = null, other = null }: Partial<Both<SchemaSource | null>>,
  report: PartReport,
): Promise<void> {
  if (first !== null && other !== null) return compareRegistries({ first, other }, report);
  const counts = await readBoth(clusters, (cluster) => withRetries(() => countPartitions(cluster, SCHEMAS_TOPIC)));
  if (counts.first > 0 && counts.other > 0) {
    report.addNote("schemas", `compared as the records of ${SCHEMAS_TOPIC}, because a registry's URL is unknown`);
    const configs = new Map([
      [SCHEMAS_TOPIC, await readBoth(clusters, (each) => readRecordConfigs(each, SCHEMAS_TOPIC))],
    ]);
    const partitions = commonPartitions(SCHEMAS_TOPIC, counts);
    return compareRecords(clusters, { partitions, configs, onProgress: () => {} }, report);
  }
  const subjects = await readRegistries({ first, other }, async (source) => source?.subjects({ deleted: true }));
  const owner = SIDES.find((side) => (subjects[side]?.length ?? counts[side]) > 0);
  if (owner === undefined) return report.addNote("schemas", "found none in either cluster");
  const lack = `the ${opposite(owner)} cluster has no topic ${SCHEMAS_TOPIC}`;
  report.addUnchecked("schemas", `the ${owner} cluster has schemas, but ${lack}; give the URLs of both registries`);
}

/** Returns 0 if the topic does not exist. */
async function countPartitions(cluster: Cluster, topic: string): Promise<number> {
  const described = (await cluster.describe([topic])).topics[0]!;
  if (described.errorCode === errorCodes.UNKNOWN_TOPIC_OR_PARTITION) return 0;
  cluster.checkResponse(metadata, `topic ${topic}`, described);
  return described.partitions.length;
}

function commonPartitions(topic: string, counts: Both<number>): TopicPartition[] {
  return Array.from({ length: Math.min(counts.first, counts.other) }, (_, partition) => ({ topic, partition }));
}

function summarize(reports: readonly PartReport[], skipped: readonly ComparedPart[]): Comparison {
  const { compare } = new Intl.Collator("en", { numeric: true });
  const collect = (kind: "differences" | "unchecked" | "notes"): ComparisonEntry[] =>
    reports.flatMap((report) =>
      report[kind].toSorted((a, b) => compare(a.subject, b.subject) || (a.offset ?? 0) - (b.offset ?? 0)),
    );
  const [differences, unchecked] = [collect("differences"), collect("unchecked")];
  if (differences.length + unchecked.length === 0 && reports.every(({ compared }) => compared === 0)) {
    unchecked.push({ part: "all", subject: "both clusters", message: "found nothing to compare" });
  }
  return {
    agrees: differences.length + unchecked.length === 0,
    compared: Object.fromEntries(reports.map(({ part, compared }) => [part, compared])),
    skipped,
    differences,
    unchecked,
    notes: collect("notes"),
  };
}
