import { describe, expect, it, vi } from "vitest";
import { FIRST_PARTITION, type TestCluster, TOPIC_ID } from "../../../metadata/testing/cluster.ts";
import type { Logger } from "../../../ports.ts";
import { ReplicasRig } from "../testing/replicas-rig.ts";
import { ReplicaOffers } from "./replica-offers.ts";

const request = (cluster: TestCluster) =>
  cluster.do({ kind: "electLeaders", partitions: FIRST_PARTITION, unclean: true });

/** Offers an empty log on behalf of another node. */
function offerNothing(cluster: TestCluster, nodeId: number): void {
  const { nodeEpoch } = cluster.node(nodeId);
  const { leaderEpoch } = cluster.partition();
  const replicas = [{ topicId: TOPIC_ID, partition: 0, leaderEpoch, lastEpoch: -1, endOffset: 0 }];
  cluster.do({ kind: "offerReplicas", nodeId, nodeEpoch, replicas });
}

const losses = ({ logger }: ReplicasRig) =>
  logger.lines.filter((line) => line.startsWith("error unclean leader election"));

it("a node offers its log only when no other can lead and an election is requested", () => {
  const rig = new ReplicasRig(2, 1);
  rig.change((cluster) => cluster.changeIsr(2));
  rig.change((cluster) => cluster.fence(2));
  expect(rig.metadata.proposed).toEqual([]);
  rig.change(request);
  const log = { leaderEpoch: 1, lastEpoch: -1, endOffset: 0 };
  const replicas = [{ topicId: TOPIC_ID, partition: 0, ...log }];
  expect(rig.metadata.proposed).toEqual([{ kind: "offerReplicas", nodeId: 1, nodeEpoch: 1, replicas }]);
  rig.commit();
  expect(rig.metadata.cluster.state).toBe("1@2 [1]");
  expect(rig.partition.leadingEpoch).toBe(2);
  expect([rig.metadata.proposed, losses(rig).length]).toEqual([[], 1]);
});

it("a node offers its log again if the first offer came too late", () => {
  const rig = new ReplicasRig(2, 1);
  rig.change((cluster) => cluster.changeIsr(2));
  rig.change((cluster) => cluster.fence(2));
  rig.change(request);
  rig.change((cluster) => cluster.unfence(2));
  rig.change((cluster) => cluster.fence(2));
  rig.change(request);
  rig.commit();
  expect(rig.metadata.cluster.state).toBe("-1@3 [2]");
  expect(rig.metadata.proposed).toMatchObject([{ replicas: [{ leaderEpoch: 3 }] }]);
  rig.commit();
  expect(rig.metadata.cluster.state).toBe("1@4 [1]");
});

it("a node offers its log again when it is unfenced, since a fenced node's offer does not count", () => {
  const rig = new ReplicasRig(2, 1);
  rig.change((cluster) => cluster.changeIsr(2));
  const changes = [{ name: "unclean.leader.election.enable", operation: "set", value: "true" }] as const;
  rig.change((cluster) => cluster.do({ kind: "alterTopicConfigs", topicId: TOPIC_ID, replace: false, changes }));
  rig.change((cluster) => cluster.fence(1));
  rig.change((cluster) => cluster.fence(2));
  rig.commit();
  expect([rig.metadata.cluster.state, rig.metadata.proposed]).toEqual(["-1@1 [2]", []]);
  rig.change((cluster) => cluster.unfence(1));
  rig.commit();
  expect(rig.metadata.cluster.state).toBe("1@2 [1]");
});

it("a node offers its log again if it was fenced and unfenced between two images", () => {
  const rig = new ReplicasRig(2, 1);
  rig.change((cluster) => cluster.changeIsr(2));
  const changes = [{ name: "unclean.leader.election.enable", operation: "set", value: "true" }] as const;
  rig.change((cluster) => cluster.do({ kind: "alterTopicConfigs", topicId: TOPIC_ID, replace: false, changes }));
  rig.change((cluster) => cluster.fence(2));
  // The offer is applied while the node is fenced, but the node sees no image in which it is.
  const skipImages = vi.spyOn(rig.replicas, "imageChanged").mockReturnValue();
  rig.change((cluster) => cluster.fence(1));
  rig.commit();
  expect([rig.metadata.cluster.state, rig.metadata.proposed]).toEqual(["-1@1 [2]", []]);
  skipImages.mockRestore();
  rig.change((cluster) => cluster.unfence(1));
  expect(rig.metadata.proposed).toMatchObject([{ kind: "offerReplicas" }]);
  rig.commit();
  expect(rig.metadata.cluster.state).toBe("1@2 [1]");
});

it("a replica with a longer log is recreated under the new leader, and logs the loss", () => {
  const rig = new ReplicasRig(1, 2, 3);
  rig.change((cluster) => cluster.changeIsr(1));
  expect(rig.append(3)).toEqual([0, 0, 0]);
  const before = rig.partition;
  expect(before.highWatermark).toBe(3);
  rig.change((cluster) => {
    cluster.fence(1);
    request(cluster);
    offerNothing(cluster, 2);
    offerNothing(cluster, 3);
  });
  expect(rig.metadata.cluster.state).toBe("2@2 [2]");
  expect(rig.leaderships).toEqual(["leads in 0", "resigned"]);
  expect(rig.partition).not.toBe(before);
  expect([rig.partition.highWatermark, rig.log.logEndOffset]).toEqual([0, 3]);
  expect(rig.takeSubscriptions()).toEqual([{ leaderEpoch: 2, logEndOffset: 3 }]);
  expect(losses(rig)).toHaveLength(1);
});

describe("the number of lost records in the log message", () => {
  /** Node 1 has three records and is fenced. Node 2 is elected with an empty log. */
  const electEmpty = (cluster: TestCluster) => {
    cluster.fence(1);
    request(cluster);
    offerNothing(cluster, 2);
  };
  function setup() {
    const rig = new ReplicasRig(1, 2);
    rig.change((cluster) => cluster.changeIsr(1));
    rig.append(3);
    const error = vi.spyOn(rig.logger as Logger, "error");
    return { rig, counts: () => error.mock.calls.flatMap(([, fields]) => fields?.committedRecordsLost ?? []) };
  }

  it("does not depend on the high watermark, which a restart forgets", () => {
    const { rig, counts } = setup();
    vi.spyOn(rig.partition, "highWatermark", "get").mockReturnValue(0);
    rig.change(electEmpty);
    expect(counts()).toEqual([3]);
  });

  it("is logged by a node that was down during the election", () => {
    const { rig, counts } = setup();
    electEmpty(rig.metadata.cluster);
    rig.restart();
    expect(counts()).toEqual([3]);
  });

  it("is unknown, not 0, on a replica that was not in sync", () => {
    const rig = new ReplicasRig(2, 1);
    const error = vi.spyOn(rig.logger as Logger, "error");
    rig.change((cluster) => cluster.changeIsr(2));
    rig.change((cluster) => cluster.fence(2));
    rig.change(request);
    rig.commit();
    expect(error.mock.calls).toMatchObject([[expect.any(String), { committedRecordsLost: "unknown" }]]);
  });
});

it("logs the missing replicas while logs cannot be compared after a crash", () => {
  const rig = new ReplicasRig(1, 2);
  rig.change((cluster) => {
    cluster.crash(2);
    cluster.fence(1);
  });
  expect(rig.metadata.cluster.partition().leader).toBe(-1);
  const warnings = () => rig.logger.lines.filter((line) => line.startsWith("warn partitions have no leader"));
  rig.scheduler.advance(9000);
  expect(warnings()).toEqual([]);
  rig.scheduler.advance(2000);
  expect(warnings()).toHaveLength(1);
});

it("a stale replica empties a log that lacks tiered records for an unclean election, but not for a comparison", () => {
  const rig = new ReplicasRig(2, 1);
  rig.change((cluster) => cluster.changeIsr(2));
  rig.change((cluster) => cluster.fence(2));
  const resetTo = vi.fn();
  const sealed = { version: 1, endOffset: 5, lastEpoch: 0, index: "index" };
  const image = { ...rig.partition.image, tieredStartOffset: 0, sealed, unproven: [2] };
  const replica = { log: rig.log, resetTo };
  const offers = new ReplicaOffers({ self: 1, timers: { set: vi.fn(), defer: vi.fn() } } as never);
  offers.imageChanged({ image, replica, fault: null } as never, new Map());
  expect(resetTo).not.toHaveBeenCalled();
  offers.imageChanged({ image, replica, fault: null } as never, new Map([["unclean.leader.election.enable", "true"]]));
  expect(resetTo).toHaveBeenCalledWith(5, expect.any(Function));
});
