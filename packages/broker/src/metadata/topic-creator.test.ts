import { SeededRandom } from "@chronik/testkit";
import { describe, expect, it } from "vitest";
import { STANDARD_TOPIC_CONFIG } from "../config/effective-topic-config.ts";
import type { MetadataCommand } from "./command.ts";
import { OFFSETS_TOPIC, SHARE_STATE_TOPIC, TRANSACTIONS_TOPIC } from "./internal-topics.ts";
import { type ClusterTraits, TopicCreator, type TopicDefaults } from "./topic-creator.ts";
import { inheritsUncleanDefault } from "./unclean-default.ts";

function creatorOf(
  cluster: Partial<ClusterTraits>,
  defaults: Partial<TopicDefaults>,
  propose: (command: MetadataCommand) => void = () => {},
): TopicCreator {
  return new TopicCreator({
    random: new SeededRandom(1),
    propose,
    defaults: () => ({
      partitionCountDefault: 1,
      replicationFactorDefault: null,
      offsetsTopicPartitionCount: 50,
      offsetsTopicReplicationFactor: 3,
      topicDefaults: STANDARD_TOPIC_CONFIG,
      transactions: { topicPartitionCount: 50, topicReplicationFactor: 3, topicMinInsyncReplicas: 2 },
      ...defaults,
    }),
    cluster: () => ({ racksCount: false, machineCount: 1, ...cluster }),
  });
}

function replication(
  cluster: Partial<ClusterTraits>,
  topic: { name?: string; replicationFactor?: number; minInsyncReplicas?: string } = {},
  defaults: Partial<TopicDefaults> = {},
) {
  const creator = creatorOf(cluster, defaults);
  const { name = "orders", replicationFactor = -1, minInsyncReplicas: value } = topic;
  const configs = value === undefined ? [] : [{ name: "min.insync.replicas", value }];
  const command = creator.command({ name, partitionCount: 1, replicationFactor, assignments: null, configs });
  return [command.replicationFactor, command.replicationFactorMin];
}

describe("a topic with the default replication factor", () => {
  it.each([
    [1, 3, 1],
    [2, 3, 2],
    [3, 3, 2],
    [5, 3, 3],
  ])("in a cluster of %i gets %i replicas, and starts with %i", (machineCount, factor, atFirst) => {
    expect(replication({ machineCount })).toEqual([factor, atFirst]);
  });

  it("gets the configured factor even if there are too few nodes yet", () => {
    const defaults = { replicationFactorDefault: 3 };
    expect(replication({ machineCount: 1 }, {}, defaults)).toEqual([3, 1]);
    expect(replication({ machineCount: 5 }, {}, { replicationFactorDefault: 1 })).toEqual([1, 1]);
  });

  it("starts with at least min.insync.replicas", () => {
    const topicDefaults = { ...STANDARD_TOPIC_CONFIG, minInsyncReplicas: 3 };
    expect(replication({ machineCount: 3 }, {}, { topicDefaults })).toEqual([3, 3]);
    expect(replication({ machineCount: 3 }, { minInsyncReplicas: "2" }, { topicDefaults })).toEqual([3, 2]);
    expect(replication({ machineCount: 1 }, {}, { topicDefaults })).toEqual([3, 1]);
  });
});

it("the offsets topic gets a desired factor of three even on a single node", () => {
  expect(replication({ machineCount: 1 }, { name: OFFSETS_TOPIC })).toEqual([3, 1]);
  expect(replication({ machineCount: 3 }, { name: OFFSETS_TOPIC }, { offsetsTopicReplicationFactor: 1 })).toEqual([
    1, 1,
  ]);
});

it("an explicit replication factor is used unchanged", () => {
  expect(replication({ machineCount: 1 }, { replicationFactor: 3 })).toEqual([3, undefined]);
});

it("a topic stores only its own unclean.leader.election.enable, and inherits the node's", () => {
  const name = "unclean.leader.election.enable";
  const created = (topic: string, own: { name: string; value: string }[]) => {
    const request = { name: topic, partitionCount: 1, replicationFactor: 1, assignments: null, configs: own };
    return creatorOf({}, {}).command(request);
  };
  expect(created("orders", []).configs).toEqual([]);
  expect(created("orders", [{ name, value: "false" }]).configs).toEqual([{ name, value: "false" }]);
  expect(inheritsUncleanDefault(created("orders", []))).toBe(true);
  expect(inheritsUncleanDefault(created(OFFSETS_TOPIC, []))).toBe(false);
});

it.each([TRANSACTIONS_TOPIC, SHARE_STATE_TOPIC])("%s stores the configured minimum ISR in any cluster", (name) => {
  const created = (machineCount: number) => {
    const commands: MetadataCommand[] = [];
    const creator = creatorOf({ machineCount }, {}, (command) => commands.push(command));
    creator.autoCreate(name, 1000, () => {});
    return commands[0];
  };
  const configs = (minInsyncReplicas: string) => [
    { name: "min.insync.replicas", value: minInsyncReplicas },
    { name: "unclean.leader.election.enable", value: "false" },
  ];
  expect(created(1)).toMatchObject({
    internal: true,
    partitionCount: 50,
    replicationFactorMin: 1,
    configs: configs("2"),
  });
  expect(created(3)).toMatchObject({ internal: true, replicationFactor: 3, configs: configs("2") });
});

it("automatic creation uses the settings of a declared topic", () => {
  const configs = [{ name: "cleanup.policy", value: "compact" }];
  const declaredTopics = [{ name: "orders", partitions: 12, replicas: 2, configs }];
  const commands: MetadataCommand[] = [];
  const creator = creatorOf({ machineCount: 3 }, { declaredTopics }, (command) => commands.push(command));
  for (const name of ["orders", "other"]) creator.autoCreate(name, 1000, () => {});
  expect(commands).toMatchObject([
    { partitionCount: 12, replicationFactor: 2, configs },
    { partitionCount: 1, replicationFactor: 3, configs: [] },
  ]);
});
