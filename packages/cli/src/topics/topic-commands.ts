import {
  ClientError,
  type Cluster,
  findLeaders,
  findPartitions,
  lookUpPartitions,
  RETRY_TIMEOUT_MS,
  unknownTopic,
  withRetries,
} from "@chronik/client";
import { UsageError } from "@chronik/common";
import {
  createPartitions,
  createTopics,
  deleteTopics,
  errorCodes,
  incrementalAlterConfigs,
} from "@chronik/kafka-protocol";
import { Failures } from "../failures.ts";
import { type Output, printOutcome } from "../output.ts";
import { table } from "../table.ts";
import { type ClusterFlags, withCluster } from "../with-cluster.ts";
import { describeTopics, type TopicDescription } from "./topic-description.ts";

/** A `name=value` argument. */
export interface Configuration {
  readonly name: string;
  readonly value: string;
}

export interface DescribeFlags extends ClusterFlags {
  readonly json?: true;
}

export interface ListFlags extends DescribeFlags {
  readonly internal?: true;
}

export type DeleteFlags = DescribeFlags;

export interface CreateFlags extends DescribeFlags {
  readonly partitions?: number;
  readonly replicationFactor?: number;
  readonly config: readonly Configuration[];
  readonly ifNotExists?: true;
}

export interface AlterFlags extends DescribeFlags {
  readonly partitions?: number;
  readonly config: readonly Configuration[];
  readonly deleteConfig: readonly string[];
}

const TOPIC = 2;
const SET = 0;
const DELETE = 1;
/** Selects the cluster's default. */
const DEFAULT = -1;

/** `chronik topics list`. */
export function listTopics(flags: ListFlags, output: Output): Promise<number> {
  return withCluster(flags, async (cluster) => {
    const { topics } = await cluster.describe(null);
    const shown = topics
      .filter(({ isInternal }) => flags.internal || !isInternal)
      .map(({ name, partitions }) => {
        return { topic: name!, partitions: partitions.length, replicas: partitions[0]?.replicaNodes.length ?? 0 };
      })
      .sort((a, b) => (a.topic < b.topic ? -1 : 1));
    if (flags.json) for (const each of shown) output.json(each);
    else {
      const rows = shown.map(({ topic, partitions, replicas }) => [topic, partitions, replicas]);
      for (const line of table(["TOPIC", "PARTITIONS", "REPLICAS"], rows)) output.line(line);
    }
    return 0;
  });
}

/** `chronik topics describe`. */
export function describeTopicsCommand(names: readonly string[], flags: DescribeFlags, output: Output): Promise<number> {
  return withCluster(flags, async (cluster) => {
    for (const name of names) await findPartitions(cluster, name);
    for (const topic of await describeTopics(cluster, names)) {
      if (flags.json) output.json(topic);
      else for (const line of linesOf(topic)) output.line(line);
    }
    return 0;
  });
}

function linesOf({ topic, configs, partitions }: TopicDescription): string[] {
  const own = configs.map(({ name, value }) => `${name}=${value}`);
  const rows = partitions.map(({ partition, leader, replicas, inSync, start, end }) => {
    return [partition, leader ?? "none", replicas.join(","), inSync.join(","), start ?? "-", end ?? "-"];
  });
  return [
    `topic ${topic}: ${partitions.length} partitions`,
    `configuration overrides: ${own.join(", ") || "none"}`,
    ...table(["PARTITION", "LEADER", "REPLICAS", "IN SYNC", "START", "END"], rows),
    "",
  ];
}

/** `chronik topics create`. */
export function createTopicsCommand(names: readonly string[], flags: CreateFlags, output: Output): Promise<number> {
  return withCluster(flags, async (cluster) => {
    const topics = names.map((name) => ({
      name,
      numPartitions: flags.partitions ?? DEFAULT,
      replicationFactor: flags.replicationFactor ?? DEFAULT,
      assignments: [],
      configs: flags.config,
    }));
    const response = await sendToController(cluster, (controller) =>
      cluster.request(controller, createTopics, { topics, timeoutMs: RETRY_TIMEOUT_MS, validateOnly: false }),
    );
    const failures = new Failures();
    for (const { name, errorCode, errorMessage } of response.topics) {
      const exists = errorCode === errorCodes.TOPIC_ALREADY_EXISTS;
      if (exists && flags.ifNotExists) {
        printOutcome(output, flags, `topic ${name} already exists and was not changed`, {
          topic: name,
          result: "exists",
        });
      } else if (errorCode !== errorCodes.NONE)
        failures.add(cluster.responseError(createTopics, `topic ${name}`, errorCode, errorMessage));
      else {
        await withRetries(async () => findLeaders(cluster, await lookUpPartitions(cluster, name)));
        printOutcome(output, flags, `created topic ${name}`, { topic: name, result: "created" });
      }
    }
    failures.end();
    return 0;
  });
}

/** `chronik topics delete`. */
export function deleteTopicsCommand(names: readonly string[], flags: DeleteFlags, output: Output): Promise<number> {
  return withCluster(flags, async (cluster) => {
    const response = await sendToController(cluster, (controller) => {
      // Version 6 and later can also identify topics by id.
      return cluster.request(
        controller,
        deleteTopics,
        { topicNames: names, timeoutMs: RETRY_TIMEOUT_MS },
        { versionMax: 5 },
      );
    });
    const failures = new Failures();
    for (const { name, errorCode, errorMessage } of response.responses) {
      if (errorCode === errorCodes.NONE) {
        printOutcome(output, flags, `deleted topic ${name}`, { topic: name, result: "deleted" });
      } else if (errorCode === errorCodes.UNKNOWN_TOPIC_OR_PARTITION) failures.add(unknownTopic(name!));
      else failures.add(cluster.responseError(deleteTopics, `topic ${name}`, errorCode, errorMessage));
    }
    failures.end();
    return 0;
  });
}

/** `chronik topics alter`. */
export async function alterTopic(name: string, flags: AlterFlags, output: Output): Promise<number> {
  const { partitions, config, deleteConfig } = flags;
  const configs = [
    ...config.map((each) => ({ ...each, configOperation: SET })),
    ...deleteConfig.map((each) => ({ name: each, value: null, configOperation: DELETE })),
  ];
  if (partitions === undefined && configs.length === 0) {
    throw new UsageError("specify what to change: --config name=value, --delete-config name, or --partitions");
  }
  return withCluster(flags, async (cluster) => {
    await findPartitions(cluster, name);
    if (configs.length > 0) {
      const resources = [{ resourceType: TOPIC, resourceName: name, configs }];
      const { responses } = await cluster.request("any", incrementalAlterConfigs, { resources, validateOnly: false });
      const { errorCode, errorMessage } = responses[0]!;
      if (errorCode !== errorCodes.NONE)
        throw cluster.responseError(incrementalAlterConfigs, `topic ${name}`, errorCode, errorMessage);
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
  const topics = [{ name, count, assignments: null }];
  const { results } = await sendToController(cluster, (controller) =>
    cluster.request(controller, createPartitions, { topics, timeoutMs: RETRY_TIMEOUT_MS, validateOnly: false }),
  );
  const { errorCode, errorMessage } = results[0]!;
  if (errorCode !== errorCodes.NONE)
    throw cluster.responseError(createPartitions, `topic ${name}`, errorCode, errorMessage);
}

/** Older Kafka clusters accept these requests only on the controller. */
async function sendToController<Response>(
  cluster: Cluster,
  send: (controller: number) => Promise<Response>,
): Promise<Response> {
  const { controllerId } = await cluster.describe([]);
  if (controllerId < 0)
    throw new ClientError("NOT_NOW", "the cluster has no controller: is a majority of the voters up?");
  return send(controllerId);
}
