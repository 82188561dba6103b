import { errorCodes } from "@chronik/kafka-protocol";
import { describe, expect, it } from "vitest";
import { call } from "../../coordinator/testing/handler-call.ts";
import type { Services } from "../../requests/dispatch/services.ts";
import { FakeMetadata } from "../duties/testing/fake-metadata.ts";
import { alterPartitionReassignmentsHandler } from "./alter-partition-reassignments.ts";
import { listPartitionReassignmentsHandler } from "./list-partition-reassignments.ts";

/** Three nodes, with `orders-0` on nodes 1 and 2. */
function fixture() {
  const metadata = new FakeMetadata();
  metadata.cluster.register(1, 2, 3).topicOn(1, 2);
  const services = {
    image: () => metadata.image,
    propose: (...args: Parameters<FakeMetadata["propose"]>) => metadata.propose(...args),
  } as Services;
  const alter = (partitions: { partitionIndex: number; replicas: number[] | null }[], name = "orders") =>
    call(alterPartitionReassignmentsHandler(services), 1, { topics: [{ name, partitions }] });
  const list = (topics: { name: string; partitionIndexes: number[] }[] | null) =>
    call(listPartitionReassignmentsHandler(services), 0, { topics }).response!.topics;
  return { metadata, alter, list };
}

describe("AlterPartitionReassignments", () => {
  it("responds for each partition after the metadata log has applied the command", () => {
    const { metadata, alter, list } = fixture();
    const response = alter([
      { partitionIndex: 0, replicas: [2, 3] },
      { partitionIndex: 1, replicas: [1] },
      { partitionIndex: -1, replicas: null },
    ]);
    expect(response.response).toBeUndefined();
    metadata.commit();
    expect(response.response).toMatchObject({ errorCode: 0, allowReplicationFactorChange: true });
    const codes = response.response!.responses[0]!.partitions.map(({ errorCode }) => errorCode);
    expect(codes).toEqual([0, errorCodes.UNKNOWN_TOPIC_OR_PARTITION, errorCodes.UNKNOWN_TOPIC_OR_PARTITION]);
    const moving = { partitionIndex: 0, replicas: [2, 3, 1], addingReplicas: [3], removingReplicas: [1] };
    expect(list(null)).toEqual([{ name: "orders", partitions: [moving] }]);
  });

  it("returns per-partition rejections and top-level failures", () => {
    const { metadata, alter } = fixture();
    const refused = alter([{ partitionIndex: 0, replicas: null }]);
    metadata.commit();
    const [partition] = refused.response!.responses[0]!.partitions;
    expect(partition).toMatchObject({
      errorCode: errorCodes.NO_REASSIGNMENT_IN_PROGRESS,
      errorMessage: "no reassignment is in progress",
    });
    const undecided = alter([{ partitionIndex: 0, replicas: [1] }]);
    metadata.reject(errorCodes.REQUEST_TIMED_OUT);
    expect(undecided.response).toMatchObject({ errorCode: errorCodes.REQUEST_TIMED_OUT, responses: [] });
  });

  it("proposes no command for unknown partitions", () => {
    const { metadata, alter } = fixture();
    const response = alter([{ partitionIndex: 0, replicas: [1] }], "unknown");
    expect(metadata.proposed).toEqual([]);
    expect(response.response!.responses).toMatchObject([
      { name: "unknown", partitions: [{ errorCode: errorCodes.UNKNOWN_TOPIC_OR_PARTITION }] },
    ]);
  });
});

it("ListPartitionReassignments omits idle, unrequested and unknown partitions", () => {
  const { metadata, list } = fixture();
  const orders = (...partitionIndexes: number[]) => ({ name: "orders", partitionIndexes });
  expect(list(null)).toEqual([]);
  metadata.cluster.reassign(3);
  expect(list([orders(1), { name: "unknown", partitionIndexes: [0] }])).toEqual([]);
  expect(list([orders(0, 1)])).toMatchObject([{ name: "orders", partitions: [{ partitionIndex: 0 }] }]);
});
