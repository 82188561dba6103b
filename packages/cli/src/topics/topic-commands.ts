import {
  addTopics,
  awaitConfigs,
  ClientError,
  type Cluster,
  changeConfigs,
  findPartitions,
  jobLossOfTopicDeletion,
  RETRY_TIMEOUT_MS,
  readHealth,
  removeTopics,
  requireUnprotected,
  scheduleTopicOf,
} from "@chronik/client";
import { counted, UsageError } from "@chronik/common";
import { createPartitions, errorCodes } from "@chronik/kafka-protocol";
import { DELETION_PROTECTION } from "@chronik/kafka-protocol/internal";
import type { MoveFlags } from "../balance/execute.ts";
import { changeReplicationFactor } from "../balance/replication-factor.ts";
import { type ConfirmFlags, confirm } from "../confirm.ts";
import { Failures } from "../failures.ts";
import { note } from "../note.ts";
import { type Output, printOutcome } from "../output.ts";
import { printTable, table } from "../table.ts";
import { type CommandFlags, withAdminCluster, withCluster } from "../with-cluster.ts";
import { describeTopics, type TopicDescription } from "./topic-description.ts";

/** A `name=value` argument. */
export interface Configuration {
  readonly name: string;
  readonly value: string;
}

export interface ListFlags extends CommandFlags {
  readonly internal?: true;
}

export interface CreateFlags extends CommandFlags {
  readonly partitions?: number;
  readonly replicationFactor?: number;
  readonly config: readonly Configuration[];
  readonly ifNotExists?: true;
}

export interface AlterFlags extends MoveFlags {
  readonly replicationFactor?: number;
  readonly partitions?: number;
  readonly config: readonly Configuration[];
  readonly deleteConfig: readonly string[];
}

/** `chronik topics list`. */
export function listTopics(flags: ListFlags, output: Output): Promise<number> {
  return withAdminCluster(flags, async (cluster) => {
    const { topics } = await cluster.describe(null);
    const shown = topics
      .filter(({ isInternal }) => flags.internal || !isInternal)
      .map(({ name, partitions }) => {
        return { topic: name!, partitions: partitions.length, replicas: partitions[0]?.replicaNodes.length ?? 0 };
      })
      .sort((a, b) => (a.topic < b.topic ? -1 : 1));
    printTable(output, flags, shown, {
      TOPIC: ({ topic }) => topic,
      PARTITIONS: ({ partitions }) => partitions,
      REPLICAS: ({ replicas }) => replicas,
    });
    return 0;
  });
}

/** `chronik topics describe`. */
export function describeTopicsCommand(names: readonly string[], flags: CommandFlags, output: Output): Promise<number> {
  return withAdminCluster(flags, async (cluster) => {
    for (const name of names) await findPartitions(cluster, name);
    for (const topic of await describeTopics(cluster, names)) printOutcome(output, flags, linesOf(topic), topic);
    return 0;
  });
}

function linesOf({ topic, configs, partitions }: TopicDescription): string[] {
  const own = configs.map(({ name, value }) => `${name}=${value}`);
  return [
    `topic ${topic}: ${counted(partitions.length, "partition")}`,
    `configuration overrides: ${own.join(", ") || "none"}`,
    ...table(partitions, {
      PARTITION: ({ partition }) => partition,
      LEADER: ({ leader }) => leader ?? "none",
      REPLICAS: ({ replicas }) => replicas.join(","),
      "IN SYNC": ({ inSync }) => inSync.join(","),
      START: ({ start }) => start ?? "-",
      END: ({ end }) => end ?? "-",
    }),
    "",
  ];
}

/** `chronik topics create`. */
export function createTopicsCommand(names: readonly string[], flags: CreateFlags, output: Output): Promise<number> {
  return withAdminCluster(flags, async (cluster) => {
    const { partitions, replicationFactor, config: configs } = flags;
    const topics = names.map((name) => ({ name, partitions, replicationFactor, configs }));
    const failures = new Failures();
    for (const { name, error } of await addTopics(cluster, topics)) {
      if (error === null) printOutcome(output, flags, `created topic ${name}`, { topic: name, result: "created" });
      else if (error.kafkaCode === errorCodes.TOPIC_ALREADY_EXISTS && flags.ifNotExists) {
        const text = `topic ${name} already exists and was not changed`;
        printOutcome(output, flags, text, { topic: name, result: "exists" });
      } else failures.add(error);
    }
    failures.end();
    return 0;
  });
}

/** `chronik topics delete`. */
export function deleteTopicsCommand(
  names: readonly string[],
  flags: CommandFlags & ConfirmFlags,
  output: Output,
): Promise<number> {
  return withAdminCluster(flags, async (cluster) => {
    for (const name of names) for (const warning of await jobLossOfTopicDeletion(cluster, name, names)) note(warning);
    if (flags.dryRun) return previewDeletion(cluster, names, flags, output);
    const what = names.length === 1 ? `topic ${names[0]} and all its` : `topics ${names.join(", ")} and all their`;
    await confirm(`Delete ${what} records?`, flags, { proceedsInScripts: true });
    const failures = new Failures();
    const results = await removeTopics(cluster, names);
    for (const { name, error } of results) {
      if (error === null) printOutcome(output, flags, `deleted topic ${name}`, { topic: name, result: "deleted" });
      else failures.add(error);
    }
    const deleted = results.filter(({ error }) => error === null).map(({ name }) => name);
    if (deleted.length > 0 && !flags.json && (await hasBackup(cluster))) note(undoAdvice(deleted));
    failures.end();
    return 0;
  });
}

/**
 * Names the shortest topic, which for a queue is its own. Restoring that one also restores its companions. Without
 * `--at`, the command would select an ordinary topic that a client has re-created since. The cluster does not return the
 * time.
 */
export function undoAdvice(deleted: readonly string[]): string {
  const first = deleted.reduce((shortest, name) => (name.length < shortest.length ? name : shortest));
  if (deleted.includes(scheduleTopicOf(first))) return `to restore the queue, run chronik restore --topic ${first}`;
  const advice =
    "to undo this, stop the producers, find the time of this deletion with chronik backup list --deleted, and run " +
    `chronik restore --topic ${first} --at <time>`;
  return deleted.length === 1 ? advice : `${advice}; repeat that for each topic that it does not restore`;
}

/** False also if the cluster does not tell this user, or is not Chronik. The deletion has succeeded either way. */
async function hasBackup(cluster: Cluster): Promise<boolean> {
  try {
    return Boolean((await readHealth(cluster, "any"))?.backup);
  } catch (error) {
    if (error instanceof ClientError) return false;
    throw error;
  }
}

async function previewDeletion(
  cluster: Cluster,
  names: readonly string[],
  flags: CommandFlags,
  output: Output,
): Promise<number> {
  const failures = new Failures();
  for (const topic of names) {
    try {
      const { length: partitions } = await findPartitions(cluster, topic);
      await requireUnprotected(cluster, topic);
      const text = `would delete topic ${topic} with ${counted(partitions, "partition")}`;
      printOutcome(output, flags, text, { topic, result: "wouldDelete", partitions });
    } catch (error) {
      if (!(error instanceof ClientError)) throw error;
      failures.add(error);
    }
  }
  failures.end();
  return 0;
}

/** `chronik topics alter`. */
export async function alterTopic(name: string, flags: AlterFlags, output: Output): Promise<number> {
  const { partitions, replicationFactor, config, deleteConfig } = flags;
  const configs = [...config, ...deleteConfig.map((each) => ({ name: each, value: null }))];
  const movesOnly = partitions === undefined && configs.length === 0;
  if (movesOnly && replicationFactor === undefined) {
    throw new UsageError(
      "specify what to change: --config name=value, --delete-config name, --partitions or --replication-factor",
    );
  }
  if (!movesOnly && (flags.dryRun || flags.throttle !== undefined)) {
    throw new UsageError("--dry-run and --throttle require --replication-factor as the only change");
  }
  const protection = configs.filter((each) => each.name === DELETION_PROTECTION);
  if (protection.length > 0 && partitions !== undefined) {
    throw new UsageError(`change ${DELETION_PROTECTION} and --partitions in separate commands`);
  }
  // The time that new replicas take depends on the size of the topic.
  const connect = replicationFactor === undefined ? withAdminCluster : withCluster;
  return connect(flags, async (cluster) => {
    await findPartitions(cluster, name);
    // First, so that a declined confirmation changes nothing, and new partitions get the new factor.
    if (replicationFactor !== undefined)
      await changeReplicationFactor({ cluster, flags, output }, name, replicationFactor);
    if (configs.length > 0) {
      await changeConfigs(cluster, { type: "topic", name }, configs);
      // Partition leaders check the protection themselves before they delete records.
      if (protection.length > 0) await awaitConfigs(cluster, { type: "topic", name }, protection);
      const names = configs.map((each) => each.name);
      const changed = { topic: name, result: "altered", configs: names };
      printOutcome(output, flags, `changed ${names.join(", ")} of topic ${name}`, changed);
    }
    if (partitions !== undefined) {
      await addPartitions(cluster, name, partitions);
      const changed = { topic: name, result: "altered", partitions };
      printOutcome(output, flags, `topic ${name} now has ${partitions} partitions`, changed);
    }
    return 0;
  });
}

async function addPartitions(cluster: Cluster, name: string, count: number): Promise<void> {
  const body = { topics: [{ name, count, assignments: null }], timeoutMs: RETRY_TIMEOUT_MS, validateOnly: false };
  const { results } = await cluster.request(await cluster.controller(), createPartitions, body);
  cluster.checkResponse(createPartitions, `topic ${name}`, results[0]!);
}
