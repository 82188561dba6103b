/** Describes the plan of an import and its result to the operator. */

import { counted, shellWord } from "@chronik/common";
import { formatBytes } from "@chronik/diagnostics";
import { DESCRIBE_COMMAND } from "./plan/described-configs.ts";
import type { ImportPlan } from "./plan/plan-import.ts";
import { SHARE_STATE_TOPIC } from "./source/coordinator-logs.ts";
import type { KafkaSource } from "./source/kafka-source.ts";
import { listed } from "./text.ts";
import type { ImportResult } from "./write/write-import.ts";

type Print = (line: string) => void;

const MS_PER_SECOND = 1000;

export function printPlan(plan: ImportPlan, print: Print): void {
  const { source, cluster, coordinators } = plan;
  const { directories, topics, metadata } = source;
  for (const { path, nodeId, isClean } of directories) {
    print(`${path}: Kafka broker ${nodeId}${isClean ? "" : ", not shut down cleanly"}`);
  }
  const partitions = topics.flatMap((topic) => topic.partitions);
  print(
    `  ${counted(topics.length, "topic")}, ${counted(partitions.length, "partition")}, ` +
      `${formatBytes(plan.totalBytes)}; ${counted(coordinators.groups.size, "consumer group")}` +
      (coordinators.shareGroups.size > 0 ? `, ${counted(coordinators.shareGroups.size, "share group")}` : ""),
  );
  if (cluster.taken.length > 0) print(`  ${cluster.taken.join(", ")}`);
  section(print, "Differences from Kafka:", [...coordinatorNotes(plan), ...cluster.differing]);
  section(print, "Not imported:", [...strayNotes(source), ...cluster.left]);
  if (metadata === null) {
    print(
      plan.options.topicConfigs?.length
        ? "These directories have no metadata log, so ACLs, users and quotas are not imported."
        : "These directories have no metadata log, so they contain no configurations, ACLs, users or quotas.",
    );
  }
  printTopicConfigs(plan, print);
  for (const { problem } of plan.losses) print(problem);
  print(`Destination ${plan.path}: ${spaceText(plan)}.`);
}

/** Lists every topic that gets a setting it did not have in Kafka. The list is never shortened. */
function printTopicConfigs({ cluster, source }: ImportPlan, print: Print): void {
  const linesOf = (kind: "inherited" | "protective") =>
    Array.from(cluster.topicConfigs).flatMap(([topic, { [kind]: configs }]) => {
      const settings = Array.from(configs, ([name, value]) => `${name}=${value}`);
      return settings.length === 0 ? [] : [`${topic}: ${settings.join(" ")}`];
    });
  section(print, "Broker defaults that become topic configurations:", linesOf("inherited"));
  const protective = linesOf("protective");
  if (protective.length === 0) return;
  section(print, "Retention settings unknown; imported with these values (-1 is unlimited retention):", protective);
  print("These topics can grow without limit. Change them later with chronik topics alter, or import with:");
  if (source.metadata !== null) print("  --config <the broker's server.properties>, or");
  print(`  --topic-configs <file>, saved from: ${DESCRIBE_COMMAND}`);
  if (source.metadata === null) {
    print("Restore cleanup.policy=compact before starting Schema Registry, Kafka Connect or Kafka Streams.");
  }
}

function spaceText({ links, copiedBytesMax, freeBytes }: ImportPlan): string {
  const free = `${formatBytes(freeBytes)} free`;
  if (!links) return `${formatBytes(copiedBytesMax)} to copy; ${free}`;
  return (
    "immutable segments are shared with Kafka if the file system allows it; up to " +
    `${formatBytes(copiedBytesMax)} to copy; ${free}`
  );
}

function coordinatorNotes({ coordinators, source }: ImportPlan): string[] {
  const { transactions, shareGroups, streamsGroups } = coordinators;
  const sentences: string[] = [];
  if (transactions.length > 0) {
    const ids = listed(transactions.map(({ transactionalId }) => transactionalId));
    const seconds = Math.ceil(Math.max(...transactions.map(({ timeoutMs }) => timeoutMs)) / MS_PER_SECOND);
    sentences.push(
      `${counted(transactions.length, "open transaction")} (${ids}): aborted when the producer restarts, or ` +
        `${seconds} s after the transaction began`,
    );
  }
  if (shareGroups.size > 0 && !source.topics.some(({ name }) => name === SHARE_STATE_TOPIC)) {
    sentences.push(
      `share groups (${listed([...shareGroups])}): without ${SHARE_STATE_TOPIC}, they receive no records until ` +
        "you reset their offsets or delete them",
    );
  }
  if (streamsGroups.size > 0) {
    const names = listed([...streamsGroups]);
    sentences.push(`streams groups (${names}): Kafka Streams needs group.protocol=classic; its offsets are kept`);
  }
  return sentences;
}

function strayNotes({ strays, metadata }: KafkaSource): string[] {
  return strays.length === 0 || metadata === null
    ? []
    : [`${listed(strays)}: partitions that no longer exist in the cluster`];
}

function section(print: Print, title: string, sentences: readonly string[]): void {
  if (sentences.length === 0) return;
  print(title);
  for (const sentence of sentences) print(`  - ${sentence}`);
}

export function printResult(result: ImportResult, print: Print): void {
  for (const { partition, file, position, bytes, why } of result.lost) {
    const reason = why === "torn" ? "an incomplete write during a broker crash" : "corruption";
    print(
      `TRUNCATED: ${partition} at byte ${position} of ${file} because of ${reason}; ` +
        `${bytes} bytes were not imported`,
    );
  }
  const { known, unknown } = result.ended;
  if (known > 0) {
    const transactions = counted(known, "transaction");
    print(`${transactions} completed as the coordinator had decided (Kafka stopped before writing all markers)`);
  }
  if (unknown > 0) print(`${counted(unknown, "transaction")} aborted (unknown to any coordinator)`);
  const { sharedBytes, copiedBytes } = result;
  print(`Done: ${formatBytes(sharedBytes)} shared with Kafka's files, ${formatBytes(copiedBytes)} copied.`);
}

export function printStartCommand(plan: ImportPlan, print: Print): void {
  const { config } = plan.options;
  const start = `Start it: chronik start --data ${shellWord(plan.path)} --node-id ${plan.node.nodeId}`;
  if (config !== undefined) return print(`${start} --config ${shellWord(config)}`);
  print(start);
  print("Add --config <server.properties> to keep Kafka's listeners and defaults.");
}
