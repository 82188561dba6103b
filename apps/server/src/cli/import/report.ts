/** Prints the plan of an import and its result. */
import type { Output } from "@chronik/cli";
import { shellWord } from "@chronik/common";
import { type AdoptedCluster, counted, listed } from "./adopt-metadata.ts";
import type { CoordinatorFindings } from "./coordinator-logs.ts";
import { DESCRIBE_COMMAND } from "./described-configs.ts";
import type { FilePlacer } from "./file-placer.ts";
import type { ImportedLogs } from "./import-logs.ts";
import type { KafkaSource, SourcePartition } from "./kafka-source.ts";
import { neededSegments } from "./segment-files.ts";

export interface ImportSizes {
  readonly totalBytes: number;
  /** Bytes to copy if hard links are used. With reflinks, less is copied. */
  readonly copiedBytesMax: number;
}

export interface ImportPlan {
  readonly source: KafkaSource;
  readonly cluster: AdoptedCluster;
  readonly coordinators: CoordinatorFindings;
  /** The new data directory. */
  readonly path: string;
  readonly sizes: ImportSizes;
  readonly freeBytes: number;
  readonly links: boolean;
  /** Path of the broker's `server.properties`, if it was supplied. */
  readonly config: string | undefined;
}

const MS_PER_SECOND = 1000;

export function sizesOf(
  { topics }: KafkaSource,
  { topicConfigs }: AdoptedCluster,
  { copiesAll }: { readonly copiesAll: boolean },
): ImportSizes {
  let totalBytes = 0;
  let copiedBytesMax = 0;
  for (const { name, partitions } of topics) {
    // Compacted segments are rewritten to fill their offset gaps.
    const isCompacted = topicConfigs.get(name)?.configs.get("cleanup.policy")?.includes("compact") ?? false;
    for (const { replica } of partitions) {
      if (replica === null) continue;
      const sizes = neededSegments(replica).map(({ sizeBytes }) => sizeBytes);
      const all = sizes.reduce((sum, size) => sum + size, 0);
      totalBytes += all;
      copiedBytesMax += copiesAll || isCompacted ? all : sizes.at(-1)!;
    }
  }
  return { totalBytes, copiedBytesMax };
}

export function printPlan(plan: ImportPlan, output: Output): void {
  const { source, cluster, coordinators, sizes } = plan;
  const { directories, topics, metadata } = source;
  for (const { path, nodeId, isClean } of directories) {
    output.line(`${path}: Kafka broker ${nodeId}${isClean ? "" : ", not shut down cleanly"}`);
  }
  const partitions = topics.flatMap((topic) => topic.partitions);
  output.line(
    `  ${counted(topics.length, "topic")}, ${counted(partitions.length, "partition")}, ` +
      `${sizeText(sizes.totalBytes)}; ${counted(coordinators.groups.size, "consumer group")}`,
  );
  if (cluster.taken.length > 0) output.line(`  ${cluster.taken.join(", ")}`);
  section(output, "Differences from Kafka:", [...coordinatorNotes(plan), ...cluster.differing]);
  section(output, "Not imported:", [...strayNotes(source), ...cluster.left]);
  if (metadata === null) {
    output.line("These directories have no metadata log, so they contain no configurations, ACLs, users or quotas.");
    output.line("If the broker uses KRaft, also pass its metadata.log.dir.");
  }
  printTopicConfigs(plan, output);
  printIncomplete(source, output);
  output.line(`Destination ${plan.path}: ${spaceText(plan)}.`);
}

/** Lists every topic that gets a setting it did not have in Kafka. The list is never shortened. */
function printTopicConfigs({ cluster, source }: ImportPlan, output: Output): void {
  const linesOf = (kind: "inherited" | "protective") =>
    Array.from(cluster.topicConfigs).flatMap(([topic, { [kind]: configs }]) => {
      const settings = Array.from(configs, ([name, value]) => `${name}=${value}`);
      return settings.length === 0 ? [] : [`${topic}: ${settings.join(" ")}`];
    });
  section(output, "Broker defaults that become topic configurations:", linesOf("inherited"));
  const protective = linesOf("protective");
  if (protective.length === 0) return;
  section(output, "Retention settings unknown; imported with these values (-1 is unlimited retention):", protective);
  output.line("These topics can grow without limit. Change them later with chronik topics alter, or import with:");
  if (source.metadata !== null) output.line("  --config <the broker's server.properties>, or");
  output.line(`  --topic-configs <file>, saved from: ${DESCRIBE_COMMAND}`);
  if (source.metadata === null) {
    output.line("Restore cleanup.policy=compact before starting Schema Registry, Kafka Connect or Kafka Streams.");
  }
}

function spaceText({ links, sizes, freeBytes }: ImportPlan): string {
  const free = `${sizeText(freeBytes)} free`;
  if (!links) return `${sizeText(sizes.copiedBytesMax)} to copy; ${free}`;
  return (
    "immutable segments are shared with Kafka if the file system allows it; up to " +
    `${sizeText(sizes.copiedBytesMax)} to copy; ${free}`
  );
}

function coordinatorNotes({ coordinators }: ImportPlan): string[] {
  const { transactions, otherGroups } = coordinators;
  const sentences: string[] = [];
  if (transactions.length > 0) {
    const ids = listed(transactions.map(({ transactionalId }) => transactionalId));
    const seconds = Math.ceil(Math.max(...transactions.map(({ timeoutMs }) => timeoutMs)) / MS_PER_SECOND);
    sentences.push(
      `${counted(transactions.length, "open transaction")} (${ids}): aborted when the producer restarts, or ` +
        `${seconds} s after the transaction began`,
    );
  }
  if (otherGroups.size > 0) {
    const names = listed([...otherGroups]);
    sentences.push(
      `share and streams groups (${names}): Kafka Streams needs group.protocol=classic; its offsets are kept`,
    );
  }
  return sentences;
}

function strayNotes({ strays }: KafkaSource): string[] {
  return strays.length === 0 ? [] : [`${listed(strays)}: partitions that no longer exist in the cluster`];
}

function printIncomplete({ topics }: KafkaSource, output: Output): void {
  const namesOf = (chosen: (partition: SourcePartition) => boolean) =>
    topics.flatMap(({ name, partitions }) =>
      partitions.flatMap((partition, number) => (chosen(partition) ? [`${name}-${number}`] : [])),
    );
  const missing = namesOf(({ replica }) => replica === null);
  const behind = namesOf(({ mayLackRecords }) => mayLackRecords);
  if (missing.length > 0)
    output.line(`MISSING: no directory contains ${listed(missing)}; they would be imported as empty`);
  if (behind.length > 0)
    output.line(`INCOMPLETE: the replicas of ${listed(behind)} were out of sync and may lack records`);
}

function section(output: Output, title: string, sentences: readonly string[]): void {
  if (sentences.length === 0) return;
  output.line(title);
  for (const sentence of sentences) output.line(`  - ${sentence}`);
}

export function printResult(
  done: {
    readonly plan: ImportPlan;
    readonly placer: FilePlacer;
    readonly imported: ImportedLogs;
    readonly nodeId: number;
  },
  output: Output,
): void {
  const { plan, placer, imported, nodeId } = done;
  for (const { partition, file, position, bytes, why } of imported.lost) {
    const reason = why === "torn" ? "an incomplete write during a broker crash" : "corruption";
    output.line(
      `TRUNCATED: ${partition} at byte ${position} of ${file} because of ${reason}; ` +
        `${bytes} bytes were not imported`,
    );
  }
  const { known, unknown } = imported.ended;
  if (known > 0) {
    const sentence =
      `${counted(known, "transaction")} completed as the coordinator had decided (Kafka stopped ` +
      "before writing all markers)";
    output.line(sentence);
  }
  if (unknown > 0) output.line(`${counted(unknown, "transaction")} aborted (unknown to any coordinator)`);
  const { sharedBytes, copiedBytes } = placer;
  output.line(`Done: ${sizeText(sharedBytes)} shared with Kafka's files, ${sizeText(copiedBytes)} copied.`);
  const config = plan.config === undefined ? "" : ` --config ${shellWord(plan.config)}`;
  output.line(`Start it: chronik start --data ${shellWord(plan.path)} --node-id ${nodeId}${config}`);
  if (plan.config === undefined)
    output.line("Add --config <server.properties> to keep Kafka's listeners and defaults.");
  if (plan.config === undefined && plan.coordinators.groups.size > 0) {
    output.line("Without it, offsets.retention.minutes is 7 days: older offsets of inactive groups are deleted.");
  }
}

const UNITS = ["bytes", "KB", "MB", "GB", "TB"];

export function sizeText(bytes: number): string {
  const power = Math.min(UNITS.length - 1, Math.floor(Math.log10(Math.max(1, bytes)) / 3));
  return `${power === 0 ? bytes : (bytes / 1000 ** power).toFixed(1)} ${UNITS[power]}`;
}
