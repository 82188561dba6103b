import {
  type AnyApi,
  alterPartitionReassignments,
  alterReplicaLogDirs,
  describeLogDirs,
  errorCodes,
  listOffsets,
  type ResponseOf,
} from "@chronik/kafka-protocol";
import { checkReassignments, describeHealth, describeQueue } from "@chronik/kafka-protocol/internal";
import { describe, expect, it } from "vitest";
import { NO_CLUSTER, NO_TOPIC } from "../../security/authorization/testing/case.ts";
import { DenyingNode } from "../../security/authorization/testing/denying-node.ts";

/** Sends a request body as an earlier release encoded it. */
function askBytes<Api extends AnyApi>(
  { client }: DenyingNode,
  api: Api,
  version: number,
  hex: string,
): ResponseOf<Api> {
  return client.ask(api, api.request.decode(Buffer.from(hex, "hex"), version) as never, { version })!;
}

function deniedRequests({ sim }: DenyingNode): string[] {
  const denials = sim.logger.lines.filter(({ message }) => message === "permission denied");
  return denials.map(({ fields }) => (fields as { request: string }).request);
}

const SECRET = [{ name: "secret", partitions: [{ partitionIndex: 0, replicas: [1] }] }];
const HEALTH_BYTES = "0101904e0101";
const QUEUE_BYTES = "ffffffff0002077365637265740200000000fffffffffffffffffffffffe000001904e050102670000";
const CHECK_BYTES = "00001f40010101904e140207736563726574020000000002000000010000";
const BACKUP_BYTES = "0101904e18187b226b696e64223a226e6f77222c226964223a2261227d";

const typed = {
  name: "typed",
  health: (node: DenyingNode) => node.client.ask(describeHealth, {})!,
  queue: (node: DenyingNode) =>
    node.client.ask(describeQueue, { topics: SECRET, shareGroupId: "g" })!.topics[0]!.partitions[0]!,
  check: (node: DenyingNode) => node.client.ask(checkReassignments, { topics: SECRET })!,
};

const legacy: typeof typed = {
  name: "legacy",
  health: (node) => askBytes(node, describeLogDirs, 5, HEALTH_BYTES),
  queue(node) {
    const found = askBytes(node, listOffsets, 9, QUEUE_BYTES).topics[0]!.partitions[0]!;
    return { ...found, logStartOffset: found.offset, state: found.queueState, isQueue: false };
  },
  check(node) {
    const response = askBytes(node, alterPartitionReassignments, 1, CHECK_BYTES);
    expect(response.responses).toEqual([]);
    return { ...response, responses: response.dryRunResponses };
  },
};

describe.each([typed, legacy])("in the $name encoding", ({ health, queue, check }) => {
  it("DescribeHealth needs Describe on the cluster", () => {
    const node = new DenyingNode();
    expect(health(node)).toMatchObject({ errorCode: 0, health: { voters: [1] } });
    node.denied = ["describe cluster"];
    expect(health(node)).toMatchObject({ errorCode: NO_CLUSTER, health: null });
    expect(deniedRequests(node)).toEqual(["DescribeHealth"]);
  });

  it("DescribeQueue needs Describe on the topic, and on the group for its count", () => {
    const node = new DenyingNode();
    expect(queue(node)).toMatchObject({ errorCode: 0, logStartOffset: 0, state: { acquiredRecords: 0 } });
    node.denied = ["describe group g"];
    expect(queue(node)).toMatchObject({ errorCode: 0, state: { acquiredRecords: -1 } });
    expect(deniedRequests(node)).toEqual([]);
    node.denied = ["describe topic secret"];
    expect(queue(node)).toMatchObject({ errorCode: NO_TOPIC, logStartOffset: -1, state: null });
    expect(deniedRequests(node)[0]).toBe("DescribeQueue");
  });

  it("CheckReassignments needs Alter on the cluster, and is not logged as a change", () => {
    const node = new DenyingNode();
    expect(check(node)).toMatchObject({
      errorCode: 0,
      responses: [{ name: "secret", partitions: [{ errorCode: 0 }] }],
    });
    expect(node.sim.logger.lines.filter(({ message }) => message === "admin change")).toEqual([]);
    node.denied = ["alter cluster"];
    expect(check(node)).toMatchObject({ errorCode: NO_CLUSTER, responses: [] });
    expect(deniedRequests(node)).toEqual(["CheckReassignments"]);
  });
});

it("a legacy health request still describes the log directory", () => {
  expect(askBytes(new DenyingNode(), describeLogDirs, 5, HEALTH_BYTES).results).toMatchObject([{ errorCode: 0 }]);
});

it("a legacy backup request fails if backup is off", () => {
  const { backup } = askBytes(new DenyingNode(), alterReplicaLogDirs, 2, BACKUP_BYTES);
  expect(JSON.parse(backup!.response).error).toBe("remote.storage.url is not set; set it on every node");
});

it("DescribeQueue rejects duplicate and unknown partitions", () => {
  const topics = [{ name: "open", partitions: [0, 0, 9].map((partitionIndex) => ({ partitionIndex })) }];
  const { partitions } = new DenyingNode().client.ask(describeQueue, { topics })!.topics[0]!;
  const { INVALID_REQUEST, UNKNOWN_TOPIC_OR_PARTITION } = errorCodes;
  expect(partitions.map(({ errorCode }) => errorCode)).toEqual([
    INVALID_REQUEST,
    INVALID_REQUEST,
    UNKNOWN_TOPIC_OR_PARTITION,
  ]);
});
