import { alterClientQuotas, createAcls, createTopics, encodeBatch, errorCodes, produce } from "@chronik/kafka-protocol";
import { hostOf, split } from "@chronik/simulator/internal";
import { expect, it } from "vitest";
import { TestClient } from "./testing/test-client.ts";
import { TestCluster } from "./testing/test-cluster.ts";

const TOPIC = "orders";
/** The fields that KafkaJS writes without idempotence. */
const KAFKAJS = { partitionLeaderEpoch: 0, producerId: -1, producerEpoch: 0, baseSequence: 0 };

/** Node 1 leads the topic, and node 3 has no replica of it. */
function setUp() {
  const acls = { superUsers: new Set<string>(), allowsEveryoneWithoutAcl: true };
  const world = new TestCluster({ seed: 1, knobs: { broker: { acls } } });
  world.startAll();
  const client = new TestClient(world);
  const assignments = [{ partitionIndex: 0, brokerIds: [1, 2] }];
  const topics = [{ name: TOPIC, numPartitions: -1, replicationFactor: -1, assignments }];
  client.request(1, createTopics, { topics, timeoutMs: 5000 });
  client.produceAcked(TOPIC, ["first"]);
  const sendToNode3 = (value: string, header: object = KAFKAJS, version = 7) => {
    const records = encodeBatch({ ...header, records: [{ timestamp: 1, key: null, value: Buffer.from(value) }] });
    const topicData = [{ name: TOPIC, partitionData: [{ index: 0, records }] }];
    const response = client.request(3, produce, { acks: -1, timeoutMs: 5000, topicData }, { version })!;
    return { ...response.responses[0]!.partitionResponses[0]!, throttleTimeMs: response.throttleTimeMs };
  };
  return { world, client, sendToNode3 };
}

it("only the writes of KafkaJS are forwarded", () => {
  const { client, sendToNode3 } = setUp();
  expect(sendToNode3("KafkaJS")).toMatchObject({ errorCode: errorCodes.NONE, baseOffset: 1 });
  for (const other of [
    sendToNode3("a later version", KAFKAJS, 8),
    sendToNode3("no leader epoch", { ...KAFKAJS, partitionLeaderEpoch: -1 }),
    sendToNode3("no producer epoch", { ...KAFKAJS, producerEpoch: -1 }),
  ]) {
    expect(other.errorCode).toBe(errorCodes.NOT_LEADER_OR_FOLLOWER);
  }
  expect(client.consume(TOPIC)).toEqual(["first", "KafkaJS"]);
});

it("the leader deduplicates a forwarded retry", () => {
  const { client, sendToNode3 } = setUp();
  const send = () => sendToNode3("once", { ...KAFKAJS, producerId: 5 }).baseOffset;
  expect([send(), send()]).toEqual([1, 1]);
  expect(client.consume(TOPIC)).toEqual(["first", "once"]);
});

it("a forwarded write needs the permission, and counts toward the quota", () => {
  const { world, client, sendToNode3 } = setUp();
  const entity = [{ entityType: "user", entityName: null }];
  client.request(1, alterClientQuotas, { entries: [{ entity, ops: [{ key: "producer_byte_rate", value: 1 }] }] });
  world.queue.runFor(500);
  expect(sendToNode3("throttled").throttleTimeMs).toBeGreaterThan(0);

  const [TOPIC_RESOURCE, LITERAL, WRITE, DENY] = [2, 3, 4, 2];
  const resource = { resourceType: TOPIC_RESOURCE, resourceName: TOPIC, resourcePatternType: LITERAL };
  const entry = { principal: "User:ANONYMOUS", host: "*", operation: WRITE, permissionType: DENY };
  client.request(1, createAcls, { creations: [{ ...resource, ...entry }] });
  world.queue.runFor(500);
  expect(sendToNode3("denied").errorCode).toBe(errorCodes.TOPIC_AUTHORIZATION_FAILED);
  expect(world.replica(1, TOPIC)!.logEndOffset).toBe(2);
});

it("a node that cannot reach the leader sends the client there", () => {
  const { world, sendToNode3 } = setUp();
  world.network.block(split([hostOf(3)], [1, 2].map(hostOf)));
  expect(sendToNode3("x").errorCode).toBe(errorCodes.NOT_LEADER_OR_FOLLOWER);
});
