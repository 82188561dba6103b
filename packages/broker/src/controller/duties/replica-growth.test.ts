import { SeededRandom } from "@chronik/testkit";
import { Scope } from "@chronik/wal/internal";
import { describe, expect, it } from "vitest";
import type { MetadataCommand } from "../../metadata/command.ts";
import { ALL_NODES, awaitsReplicas } from "../../metadata/index.ts";
import { createTopic, registerNode, TOPIC_ID } from "../../metadata/testing/cluster.ts";
import { VirtualTime } from "../../metadata/testing/virtual-time.ts";
import { growReplicas } from "./replica-growth.ts";
import { FakeLogger, FakeMetadata } from "./testing/fake-metadata.ts";

const INTERVAL_MS = 1000;

/** One node, and on it a topic of two partitions. */
function setup(topic: Parameters<typeof createTopic>[0]) {
  const time = new VirtualTime();
  const metadata = new FakeMetadata();
  const logger = new FakeLogger();
  const { cluster } = metadata;
  cluster.register(1);
  cluster.do(createTopic({ partitionCount: 2, ...topic }));
  const random = new SeededRandom(1);
  const scope = new Scope(time);
  scope.run(growReplicas({ metadata, random, logger, offsetsTopicReplicationFactor: 3 }));
  /** Runs one check and returns the proposed replicas by partition. */
  const check = () => {
    time.advance(INTERVAL_MS);
    return metadata.proposed.flatMap(targets);
  };
  /** Adds all replicas to the ISR. */
  const catchUp = () => {
    for (const { partition, leader, leaderEpoch, partitionEpoch, replicas } of cluster.topic(topic?.name).partitions) {
      const isr = replicas.map((nodeId) => ({ nodeId, nodeEpoch: cluster.node(nodeId).nodeEpoch }));
      cluster.do({ kind: "changeIsr", topicId: TOPIC_ID, partition, leader, leaderEpoch, partitionEpoch, isr });
    }
  };
  return { metadata, cluster, logger, scope, check, catchUp };
}

function targets(command: MetadataCommand) {
  return command.kind === "alterReassignments" ? command.reassignments.map(({ target }) => target) : [];
}

const SMALL = { replicationFactor: 3, replicationFactorMin: 1 };
const OFFSETS = { name: "__consumer_offsets" };

describe("growReplicas", () => {
  it("adds replicas as nodes join, up to the desired replication factor", () => {
    const { metadata, cluster, logger, check, catchUp } = setup(SMALL);
    expect(check()).toEqual([]);
    cluster.register(2);
    // Each of the two is to lead one of them.
    expect(check()).toEqual([
      [1, 2],
      [2, 1],
    ]);
    expect(check()).toHaveLength(2);
    metadata.commit();
    expect(logger.lines).toEqual(["info adding replicas to partitions that had fewer than their replication factor"]);
    cluster.register(3, 4);
    expect(check()).toEqual([]);
    catchUp();
    const [first, second] = check().map((target) => target?.filter((nodeId) => nodeId > 2));
    // Each new node gets its share.
    expect([first, second].sort()).toEqual([[3], [4]]);
    metadata.commit();
    catchUp();
    expect(check()).toEqual([]);
  });

  it("ends the wait of an imported cluster once the replicas have caught up", () => {
    const { metadata, cluster, check, catchUp } = setup(SMALL);
    const changes = [
      { name: "cluster.expected.size", operation: "set", value: "3" },
      { name: "cluster.await.replicas", operation: "set", value: "true" },
    ] as const;
    cluster.do({ kind: "alterNodeConfigs", nodeId: ALL_NODES, replace: false, changes });
    const waits = () => awaitsReplicas(cluster.image, cluster.topic().partitions[0]!, 2);
    cluster.register(2, 3);
    check();
    metadata.commit();
    check();
    expect([waits(), metadata.proposed]).toEqual([true, []]);
    catchUp();
    expect(waits()).toBe(false);
    check();
    metadata.commit();
    expect(cluster.image.nodeConfigs.get(ALL_NODES)).toEqual(new Map([["cluster.expected.size", "3"]]));
  });

  it("gives no machine a second replica of a partition", () => {
    const { metadata, cluster, check, catchUp } = setup(SMALL);
    for (const nodeId of [2, 3]) cluster.do(registerNode(nodeId, { machine: 1 }));
    expect(check()).toEqual([]);
    cluster.register(4);
    cluster.do(registerNode(5, { machine: 4 }));
    const added = check().map((target) => target?.filter((nodeId) => nodeId !== 1));
    // Both nodes of the new machine get their share.
    expect(added.sort()).toEqual([[4], [5]]);
    metadata.commit();
    catchUp();
    expect(check()).toEqual([]);
  });

  it("skips nodes that are down or whose disk is full", () => {
    const { cluster, check } = setup(SMALL);
    cluster.register(2, 3, 4).fence(2);
    cluster.do({ kind: "setDiskFull", nodeId: 4, nodeEpoch: cluster.node(4).nodeEpoch, diskFull: true });
    expect(check()).toEqual([
      [1, 3],
      [3, 1],
    ]);
  });

  it("ignores other topics, and a manually reassigned offsets topic", () => {
    const user = setup({});
    user.cluster.register(2, 3);
    expect(user.check()).toEqual([]);
    const { cluster, check } = setup(OFFSETS);
    cluster.register(2, 3);
    const reassignments = [{ topicId: TOPIC_ID, partition: 1, target: [1] }];
    cluster.do({ kind: "alterReassignments", reassignments, keepsReplicationFactor: false });
    expect(check().map((target) => target?.length)).toEqual([3]);
  });

  it("retries a failed proposal, and does nothing once it is stopped", () => {
    const { metadata, cluster, logger, scope, check } = setup(SMALL);
    cluster.register(2);
    check();
    metadata.reject(7);
    expect(logger.lines).toEqual(["warn adding replicas failed; retrying"]);
    expect(check()).toHaveLength(2);
    scope.close();
    metadata.reject(7);
    expect(check()).toEqual([]);
  });
});
