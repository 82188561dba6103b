import { describe, expect, it } from "vitest";
import { TestCluster } from "../metadata/testing/cluster.ts";
import type { StorageFinding } from "../partitions/scrubber/findings.ts";
import { localStopVerdict, nodeStanding } from "./standing.ts";

function clusterOf(options: { nodes: number; minInsyncReplicas: number }): TestCluster {
  const cluster = new TestCluster();
  for (let nodeId = 1; nodeId <= options.nodes; nodeId++) {
    cluster.registerWithMinIsr(options.minInsyncReplicas, nodeId);
  }
  return cluster;
}

/** All nodes that are up are connected to each other. */
function standingOf({ image }: TestCluster, self: number, voters = [...image.nodes.keys()]) {
  return nodeStanding({
    image,
    self,
    voters,
    corruption: [],
    isConnected: (node) => image.nodes.get(node)?.fenced === false,
  });
}

const FREE = {
  reachesMajority: true,
  behind: 0,
  needing: 0,
  alone: 0,
  hasDecidingVote: false,
  hasCorruptStartupFile: false,
};

describe("a node of three", () => {
  it("is in sync and can stop while all are up", () => {
    const cluster = clusterOf({ nodes: 3, minInsyncReplicas: 2 }).topicOn(1, 2, 3);
    for (const node of [1, 2, 3]) expect(standingOf(cluster, node)).toEqual({ ...FREE, replicas: 1 });
  });

  it("is needed while another is offline, and until that one has caught up", () => {
    const cluster = clusterOf({ nodes: 3, minInsyncReplicas: 2 }).topicOn(1, 2, 3);
    cluster.fence(3);
    expect(standingOf(cluster, 1)).toEqual({ ...FREE, replicas: 1, needing: 1, hasDecidingVote: true });
    cluster.unfence(3);
    expect(standingOf(cluster, 1)).toEqual({ ...FREE, replicas: 1, needing: 1 });
    expect(standingOf(cluster, 3)).toEqual({ ...FREE, replicas: 1, behind: 1 });
    cluster.changeIsr(1, 2, 3);
    expect(standingOf(cluster, 1)).toEqual({ ...FREE, replicas: 1 });
    expect(standingOf(cluster, 3)).toEqual({ ...FREE, replicas: 1 });
  });

  it("can stop with one in-sync replica left, if that is enough for producers", () => {
    const cluster = clusterOf({ nodes: 3, minInsyncReplicas: 1 }).topicOn(1, 2, 3);
    cluster.fence(3);
    cluster.unfence(3);
    expect(standingOf(cluster, 1).needing).toBe(0);
  });

  it("does not count unproven replicas", () => {
    const cluster = clusterOf({ nodes: 3, minInsyncReplicas: 2 }).topicOn(1, 2, 3);
    cluster.crash(3);
    expect(cluster.state).toBe("1@0 [1,2,3] unproven 3");
    expect(standingOf(cluster, 3).behind).toBe(1);
    expect(standingOf(cluster, 1).needing).toBe(1);
  });

  it("is not in sync while fenced, and reports when it lacks a majority", () => {
    const cluster = clusterOf({ nodes: 3, minInsyncReplicas: 1 }).topicOn(1);
    cluster.fence(1);
    expect(standingOf(cluster, 1).behind).toBe(1);
    const { image } = cluster;
    expect(
      nodeStanding({ image, self: 1, voters: [1, 2, 3], corruption: [], isConnected: () => false }).reachesMajority,
    ).toBe(false);
  });
});

describe("a partition without a leader", () => {
  it("is not in sync on a node that has lost its disk, though the node is the last of the ISR", () => {
    const cluster = clusterOf({ nodes: 2, minInsyncReplicas: 1 }).topicOn(1, 2);
    cluster.fence(2);
    cluster.restart(1, "another disk");
    expect(cluster.state).toContain("-1@");
    expect(standingOf(cluster, 1)).toMatchObject({ behind: 1, needing: 0 });
  });
});

describe("a restart is not delayed by", () => {
  it("a partition without another replica, or a single-node cluster", () => {
    const cluster = clusterOf({ nodes: 1, minInsyncReplicas: 2 }).topicOn(1);
    expect(standingOf(cluster, 1)).toEqual({ ...FREE, replicas: 1, alone: 1 });
  });

  it("a quorum of two voters, or two replicas with min.insync.replicas=2", () => {
    const cluster = clusterOf({ nodes: 2, minInsyncReplicas: 2 }).topicOn(1, 2);
    expect(standingOf(cluster, 1)).toEqual({ ...FREE, replicas: 1 });
    cluster.fence(2);
    expect(standingOf(cluster, 1)).toMatchObject({ needing: 1, hasDecidingVote: true });
  });

  it("the vote of a learner", () => {
    const cluster = clusterOf({ nodes: 3, minInsyncReplicas: 1 });
    cluster.fence(2);
    expect(standingOf(cluster, 3, [1, 2]).hasDecidingVote).toBe(false);
    expect(standingOf(cluster, 1, [1, 2]).hasDecidingVote).toBe(true);
  });
});

it.each<[StorageFinding, boolean]>([
  [{ kind: "journal", file: "f" }, true],
  [{ kind: "metadataLog", file: "f" }, true],
  [
    {
      kind: "replica",
      file: "f",
      topic: "a",
      partition: 0,
      offset: 0,
      obstacle: null,
      replicas: [1],
      isOnlyCopy: false,
    },
    false,
  ],
])("reports whether the next start needs the corrupt file of %j", (finding, expected) => {
  const { image } = clusterOf({ nodes: 1, minInsyncReplicas: 1 });
  const options = { image, self: 1, voters: [1], isConnected: () => true, corruption: [finding] };
  expect(nodeStanding(options).hasCorruptStartupFile).toBe(expected);
  expect(localStopVerdict(options)?.ok).toBe(!expected);
});

it("without a majority, only a node with neither a vote nor a replica may stop", () => {
  const { image } = clusterOf({ nodes: 5, minInsyncReplicas: 1 }).topicOn(1, 4);
  const view = { image, voters: [1, 2, 3], isConnected: () => false, corruption: [] };
  expect([1, 2, 4, 5].map((self) => localStopVerdict({ ...view, self })?.ok)).toEqual([false, false, false, true]);
});

it("a node whose disk has stalled may stop only once other nodes have taken over", () => {
  const cluster = clusterOf({ nodes: 3, minInsyncReplicas: 2 }).topicOn(1, 2, 3);
  const verdict = () => {
    const { image } = cluster;
    return localStopVerdict({ image, self: 1, voters: [1, 2, 3], isConnected: () => true, corruption: [] }, true);
  };
  expect(verdict()).toEqual({ ok: false, reason: expect.stringContaining("has stalled") });
  const nodes = [{ nodeId: 1, nodeEpoch: cluster.image.nodes.get(1)!.nodeEpoch }];
  cluster.do({ kind: "setDisksStalled", nodes, diskStalled: true });
  expect(verdict()).toBeNull();
});
