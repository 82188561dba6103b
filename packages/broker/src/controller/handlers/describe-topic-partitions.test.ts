import { errorCodes } from "@chronik/kafka-protocol";
import { describe, expect, it } from "vitest";
import { call } from "../../coordinator/testing/handler-call.ts";
import { createTopic, registerNode, TestCluster } from "../../metadata/testing/cluster.ts";
import type { Services } from "../../requests/dispatch/services.ts";
import { describeTopicPartitionsHandler } from "./describe-topic-partitions.ts";

/** Topics `a`, `b` and `c` with 3, 1 and 2 partitions; `b` is led by node 1 alone, and node 2 is eligible. */
function setup() {
  const cluster = new TestCluster();
  for (const nodeId of [1, 2]) cluster.do(registerNode(nodeId, { minInsyncReplicas: 2 }));
  for (const [name, partitionCount] of [
    ["c", 2],
    ["a", 3],
  ] as const) {
    cluster.do(createTopic({ name, topicId: name.repeat(32), partitionCount }));
  }
  cluster.do(createTopic({ name: "b", topicId: "b".repeat(32), assignments: [[1, 2]] }));
  cluster.fence(2);
  const handler = describeTopicPartitionsHandler({ image: () => cluster.image } as Services);
  return (request: { names?: string[]; limit?: number; cursor?: [topicName: string, partitionIndex: number] }) => {
    const [topicName = "", partitionIndex = 0] = request.cursor ?? [];
    return call(handler, 0, {
      topics: (request.names ?? []).map((name) => ({ name })),
      responsePartitionLimit: request.limit ?? 2000,
      cursor: request.cursor === undefined ? null : { topicName, partitionIndex },
    }).response!;
  };
}

type Response = ReturnType<ReturnType<typeof setup>>;

const partitionsOf = ({ topics }: Response) =>
  topics.flatMap(({ name, partitions }) => partitions.map(({ partitionIndex }) => `${name}-${partitionIndex}`));

describe("DescribeTopicPartitions", () => {
  it("lists eligible leader replicas that are not in the ISR", () => {
    const [topic] = setup()({ names: ["b"] }).topics;
    expect(topic).toMatchObject({ errorCode: 0, name: "b", topicId: "b".repeat(32), isInternal: false });
    expect(topic!.partitions).toMatchObject([
      { leaderId: 1, replicaNodes: [1, 2], isrNodes: [1], eligibleLeaderReplicas: [2], offlineReplicas: [2] },
    ]);
  });

  it("pages through all topics in name order", () => {
    const send = setup();
    expect(partitionsOf(send({}))).toEqual(["a-0", "a-1", "a-2", "b-0", "c-0", "c-1"]);
    const pages: string[][] = [];
    let cursor: [string, number] | undefined;
    do {
      const response = send({ limit: 2, ...(cursor === undefined ? {} : { cursor }) });
      pages.push(partitionsOf(response));
      const { nextCursor } = response;
      cursor = nextCursor === null ? undefined : [nextCursor.topicName, nextCursor.partitionIndex];
    } while (cursor !== undefined);
    expect(pages).toEqual([
      ["a-0", "a-1"],
      ["a-2", "b-0"],
      ["c-0", "c-1"],
    ]);
  });

  it("returns at least one partition, and continues after a topic that was deleted meanwhile", () => {
    const send = setup();
    expect(partitionsOf(send({ limit: 0 }))).toEqual(["a-0"]);
    expect(partitionsOf(send({ cursor: ["aa", 7] }))).toEqual(["b-0", "c-0", "c-1"]);
  });

  it("returns an error for each missing topic", () => {
    const { topics } = setup()({ names: ["no", "b", "not/a/name", "b"] });
    expect(topics.map(({ name, errorCode }) => [name, errorCode])).toEqual([
      ["b", errorCodes.NONE],
      ["no", errorCodes.UNKNOWN_TOPIC_OR_PARTITION],
      ["not/a/name", errorCodes.INVALID_TOPIC_EXCEPTION],
    ]);
    expect(setup()({ cursor: ["a", -1] }).topics).toMatchObject([{ errorCode: errorCodes.INVALID_REQUEST }]);
  });
});
