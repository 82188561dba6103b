/** Finds what an import would lose or expose, or cannot rule out losing. Any of it needs `--accept-loss`. */
import type { KafkaSource, SourcePartition } from "../source/kafka-source.ts";
import { neededSegments } from "../source/segment-files.ts";
import { listed } from "../text.ts";
import { DESCRIBE_COMMAND, PARTITIONS_COMMAND } from "./described-configs.ts";
import type { CheckedSource } from "./expected-partitions.ts";
import type { ChosenConfigs, SuppliedConfigs } from "./topic-configs.ts";

export interface Loss {
  /** A line of the plan. */
  readonly problem: string;
  /** A sentence that tells the operator how to avoid the loss. */
  readonly remedy: string;
}

const ADD_BROKERS = "Add the directories of the other brokers";
const ADD_LIST = `Add --topic-configs <file>, with the output of: ${PARTITIONS_COMMAND}`;

export function findLosses(
  checked: CheckedSource,
  topicConfigs: ReadonlyMap<string, ChosenConfigs>,
  supplied: SuppliedConfigs,
): Loss[] {
  const { source, missingTopics, uncountedTopics, unconfirmedTopics } = checked;
  const hasMetadata = source.metadata !== null;
  const losses: Loss[] = [];
  const add = (names: readonly string[], describe: (list: string) => string, remedy: string) => {
    if (names.length > 0) losses.push({ problem: describe(listed(names)), remedy });
  };
  const addOrExclude = `${ADD_BROKERS}, or exclude deleted topics with --without`;
  add(
    partitionsWhere(source, ({ replica }) => replica === null),
    (list) => `MISSING: no directory contains ${list}; they would be imported as empty`,
    ADD_BROKERS,
  );
  add(missingTopics, (list) => `MISSING: no directory contains any partition of ${list}`, addOrExclude);
  add(
    hasMetadata ? [] : source.directories.filter(({ isKraft }) => isKraft).map(({ path }) => path),
    (list) => `MISSING: the KRaft metadata log of ${list}, which has the ACLs, users, quotas and configurations`,
    "Add the broker's metadata.log.dir",
  );
  add(
    partitionsWhere(source, ({ mayLackRecords }) => mayLackRecords),
    (list) =>
      `INCOMPLETE: the replicas of ${list} ` +
      `${hasMetadata ? "were out of sync or have crashed," : "in these directories are not the whole ISR,"} and may ` +
      "lack records",
    ADD_BROKERS,
  );
  add(
    partitionsWhere(source, (partition, topic) => isTiered(topic, source, supplied) && startsLate(partition)),
    (list) => `INCOMPLETE: the oldest records of ${list} may exist only in Kafka's tiered storage`,
    "Exclude tiered topics with --without, and copy them with chronik mirror",
  );
  if (!hasMetadata && source.topics.length === 0) {
    losses.push({ problem: "UNCHECKED: these directories contain no partitions", remedy: ADD_BROKERS });
  }
  add(uncountedTopics, (list) => `UNCHECKED: the partition counts of ${list} are unknown`, ADD_LIST);
  add(
    unconfirmedTopics,
    (list) => `UNCHECKED: no directory contains ${list}, for which groups have committed offsets`,
    addOrExclude,
  );
  add(
    hasMetadata ? [] : source.strays,
    (list) => `UNCHECKED: the copies of ${list} have different topic ids, so some belong to a deleted topic`,
    "Start all of Kafka's brokers once, so that they finish deleting topics",
  );
  add(
    [...topicConfigs].filter(([, { mayDeleteCompacted }]) => mayDeleteCompacted).map(([name]) => name),
    (list) =>
      `UNCHECKED: the cleanup policy of ${list} is unknown; if Kafka only compacted them, retention deletes records`,
    `Add ${hasMetadata ? "--config <the broker's server.properties>, or " : ""}--topic-configs <file>, with the ` +
      `output of: ${DESCRIBE_COMMAND}`,
  );
  return losses;
}

function partitionsWhere(
  { topics }: KafkaSource,
  isChosen: (partition: SourcePartition, topic: string) => boolean,
): string[] {
  return topics.flatMap(({ name, partitions }) =>
    partitions.flatMap((partition, number) => (isChosen(partition, name) ? [`${name}-${number}`] : [])),
  );
}

function isTiered(topic: string, { metadata }: KafkaSource, { described }: SuppliedConfigs): boolean {
  const configs = metadata?.configsOf("topic", topic) ?? described.get(topic)?.overrides;
  const isEnabled = configs?.get("remote.storage.enable")?.trim().toLowerCase() === "true";
  return isEnabled || described.get(topic)?.isTiered === true;
}

/** Whether a log may have records before its first segment. Kafka does not checkpoint a start that lies before it. */
function startsLate({ replica }: SourcePartition): boolean {
  return replica !== null && neededSegments(replica)[0]!.baseOffset > (replica.logStartOffset ?? 0);
}
