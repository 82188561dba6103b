import { type metadata, type ResponseOf, ZERO_UUID } from "@chronik/kafka-protocol";
import { describe, expect, it } from "vitest";
import { MetadataView } from "./metadata-view.ts";

const ID = "000000000000000000000000000000aa";

function response(
  leaders: readonly (readonly [nodeId: number, epoch: number])[],
  options: { topicId?: string; errorCode?: number; brokers?: number[] } = {},
): ResponseOf<typeof metadata> {
  const brokers = (options.brokers ?? [1, 2]).map((nodeId) => ({ nodeId, host: `h${nodeId}`, port: 1, rack: null }));
  const partitions = leaders.map(([leaderId, leaderEpoch], partitionIndex) => ({
    errorCode: 0,
    partitionIndex,
    leaderId,
    leaderEpoch,
    replicaNodes: [],
    isrNodes: [],
    offlineReplicas: [],
  }));
  const topic = { name: "t", topicId: options.topicId ?? ID, errorCode: options.errorCode ?? 0, partitions };
  const topics = [{ ...topic, isInternal: false, topicAuthorizedOperations: 0 }];
  const rest = { throttleTimeMs: 0, clusterId: null, controllerId: 1, clusterAuthorizedOperations: 0, errorCode: 0 };
  return { ...rest, brokers, topics, mayBeOutdated: false };
}

describe("MetadataView", () => {
  it("stores the reported leaders", () => {
    const view = new MetadataView();
    expect(view.leader("t", 0)).toBeUndefined();
    view.update(
      response([
        [1, 3],
        [2, 0],
      ]),
    );
    expect(view.leader("t", 1)).toEqual({ nodeId: 2, epoch: 0 });
    expect(view.partitionCount("t")).toBe(2);
    expect(view.topicId("t")).toBe(ID);
    expect(view.brokers.get(2)).toEqual({ host: "h2", port: 1 });
  });

  it("never reverts to a leader of an older epoch, unless the topic was recreated", () => {
    const view = new MetadataView();
    view.update(response([[1, 3]]));
    view.update(response([[2, 2]]));
    expect(view.leader("t", 0)).toEqual({ nodeId: 1, epoch: 3 });
    view.hint("t", 0, { nodeId: 2, epoch: 4 });
    view.hint("t", 0, { nodeId: 1, epoch: 3 });
    expect(view.leader("t", 0)).toEqual({ nodeId: 2, epoch: 4 });
    view.update(response([[1, 0]], { topicId: "000000000000000000000000000000bb" }));
    expect(view.leader("t", 0)).toEqual({ nodeId: 1, epoch: 0 });
  });

  it("has no leader if none exists or if a newer epoch than the leader's has been seen", () => {
    const view = new MetadataView();
    view.update(response([[-1, 3]]));
    expect(view.leader("t", 0)).toBeUndefined();
    view.update(response([[1, 4]]));
    view.epochSeen("t", 0, 5);
    expect(view.leader("t", 0)).toBeUndefined();
    view.update(response([[2, 5]]));
    expect(view.leader("t", 0)).toEqual({ nodeId: 2, epoch: 5 });
  });

  it("keeps known data that a response omits", () => {
    const view = new MetadataView();
    view.update(response([[1, 3]]));
    view.update(response([], { errorCode: 3, brokers: [] }));
    expect(view.leader("t", 0)).toEqual({ nodeId: 1, epoch: 3 });
    expect(view.brokers.size).toBe(2);
  });

  it("accepts leaders without epochs, and a topic id once it is reported", () => {
    const view = new MetadataView();
    view.update(response([[1, -1]], { topicId: ZERO_UUID }));
    view.update(response([[2, -1]], { topicId: ZERO_UUID }));
    expect(view.leader("t", 0)).toEqual({ nodeId: 2, epoch: -1 });
    view.update(response([[2, 1]]));
    expect(view.topicId("t")).toBe(ID);
  });
});
