/** Reads and compares the effective topic configurations that affect records. */
import { RECORD_TOPIC_CONFIGS } from "@chronik/kafka-protocol/internal";
import { type Cluster, withRetries } from "../cluster.ts";
import { configItems, readConfigs } from "../configs/configs.ts";
import { type Both, mapBoth, type PartReport, readBoth } from "./comparison.ts";
import { forEachConcurrently } from "./concurrently.ts";

/** Normalized values by name. A configuration that the broker does not have is absent. */
export type RecordConfigs = ReadonlyMap<string, string>;

/** Returns the configurations of the topics for which both clusters report them. */
export async function compareTopicConfigs(
  clusters: Both<Cluster>,
  topics: readonly string[],
  report: PartReport,
): Promise<Map<string, Both<RecordConfigs>>> {
  const found = new Map<string, Both<RecordConfigs>>();
  const unknown = new Set<string>();
  await forEachConcurrently(topics, (topic) =>
    report.attempt(`topic ${topic}`, async () => {
      const configs = await readBoth(clusters, (cluster) => readRecordConfigs(cluster, topic));
      found.set(topic, configs);
      const common = RECORD_TOPIC_CONFIGS.filter((name) => configs.first.has(name) && configs.other.has(name));
      if (common.length === 0) return report.addUnchecked(`topic ${topic}`, "a cluster reports no configurations");
      for (const name of RECORD_TOPIC_CONFIGS) if (!common.includes(name)) unknown.add(name);
      report.compareValues(
        mapBoth(configs, (own) => new Map(common.map((name) => [`${name} of topic ${topic}`, own.get(name)!]))),
      );
    }),
  );
  for (const name of unknown) report.addNote(name, "not compared, because a cluster does not have this configuration");
  return found;
}

export async function readRecordConfigs(cluster: Cluster, topic: string): Promise<RecordConfigs> {
  const configs = await withRetries(() => readConfigs(cluster, { type: "topic", name: topic }));
  const wanted = configs.filter(({ name, value }) => value !== null && RECORD_TOPIC_CONFIGS.includes(name));
  return new Map(wanted.map(({ name, value }) => [name, normalizeConfig(name, value!)]));
}

/** Returns the same text for all spellings of a value. */
export function normalizeConfig(name: string, value: string): string {
  const text = value.trim();
  if (name === "cleanup.policy") return [...new Set(configItems(text))].sort().join(",") || "none";
  if (name === "min.cleanable.dirty.ratio") return String(Number(text));
  if (!/^[+-]?\d+$/.test(text)) return text;
  // Any negative limit means no limit.
  return name.startsWith("retention.") && BigInt(text) < 0n ? "-1" : String(BigInt(text));
}
