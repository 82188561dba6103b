import * as kafka from "@chronik/kafka-protocol";
import { expect, test } from "vitest";
import { SimClient } from "../../../testing/sim-client.ts";
import { SimNode } from "../../../testing/sim-node.ts";
import { CoordinatorBench, commitInTransaction, offsetToCommit } from "../../testing/coordinator-bench.ts";

const { GROUP_ID_NOT_FOUND, INVALID_REQUEST, NONE, UNKNOWN_TOPIC_OR_PARTITION } = kafka.errorCodes;

const sim = new SimNode({ seed: 5 });
sim.start();
const client = new SimClient(sim);
client.createTopic("jobs");
client.produceAcked("jobs", ["a", "b", "c"]);
sim.eventually(() => client.ask(kafka.findCoordinator, { coordinatorKeys: ["g"] })!.coordinators[0]!.errorCode === 0);
sim.eventually(() => client.ask(kafka.listGroups, {})!.errorCode === NONE);

const beat = (groupId: string, more: object = {}) =>
  client.ask(kafka.shareGroupHeartbeat, { groupId, memberId: "m", subscribedTopicNames: ["jobs"], ...more })!;

function alter(groupId: string, startOffset: number, partitionIndex = 0) {
  const topics = [{ topicName: "jobs", partitions: [{ partitionIndex, startOffset }] }];
  return client.ask(kafka.alterShareGroupOffsets, { groupId, topics })!;
}

const offsets = (groupId: string) =>
  client.ask(kafka.describeShareGroupOffsets, { groups: [{ groupId, topics: null }] })!.groups[0]!.topics;

function commit(groupId: string) {
  const topics = [{ name: "jobs", partitions: [{ partitionIndex: 0, committedOffset: 1 }] }];
  return client.ask(kafka.offsetCommit, { groupId, topics }, { version: 9 })!.topics[0]!.partitions[0]!.errorCode;
}

test("a member is assigned its topic's partitions, including those that are added later", () => {
  client.createTopic("growing");
  const assigned = () => beat("grow", { subscribedTopicNames: ["growing"] }).assignment?.topicPartitions[0]?.partitions;
  sim.eventually(() => assigned() !== undefined);
  const count = assigned()!.length + 2;
  client.ask(kafka.createPartitions, { topics: [{ name: "growing", count, assignments: null }], timeoutMs: 5000 });
  sim.eventually(() => assigned()?.length === count);
  expect(client.ask(kafka.shareGroupDescribe, { groupIds: ["grow"] })!.groups).toMatchObject([
    {
      groupState: "Stable",
      assignorName: "simple",
      members: [{ memberId: "m", assignment: { topicPartitions: [{ topicName: "growing" }] } }],
    },
  ]);
  const filter = { typesFilter: ["Share"], statesFilter: ["stable"] };
  expect(client.ask(kafka.listGroups, filter)!.groups.map(({ groupId }) => groupId)).toEqual(["grow"]);
});

test.each([
  { memberId: "" },
  { groupId: "" },
  { rackId: "" },
  { memberEpoch: -2 },
  { subscribedTopicNames: [] },
  { subscribedTopicNames: null },
])("a heartbeat with %j is invalid and creates no group", (more) => {
  expect(beat("invalid", more).errorCode).toBe(INVALID_REQUEST);
  expect(beat("invalid", { memberEpoch: 1 }).errorCode).toBe(GROUP_ID_NOT_FOUND);
});

test("offsets are altered, described with their lag, and deleted", () => {
  const errorOf = (...args: Parameters<typeof alter>) => alter(...args).responses[0]!.partitions[0]!.errorCode;
  expect([errorOf("admin", 1), errorOf("admin", -2)]).toEqual([NONE, INVALID_REQUEST]);
  expect([errorOf("admin", 0, -1), errorOf("admin", 0, 99)]).toEqual(Array(2).fill(UNKNOWN_TOPIC_OR_PARTITION));
  expect(offsets("admin")).toMatchObject([{ topicName: "jobs", partitions: [{ startOffset: 1, lag: 2 }] }]);
  const topics = [{ topicName: "jobs" }, { topicName: "missing" }];
  const { responses } = client.ask(kafka.deleteShareGroupOffsets, { groupId: "admin", topics })!;
  expect(responses.map(({ errorCode }) => errorCode)).toEqual([NONE, UNKNOWN_TOPIC_OR_PARTITION]);
  expect(offsets("admin")).toEqual([]);
});

test("the records of a partition that is added while the group is empty count as lag", () => {
  client.createTopic("widening");
  const topics = [{ topicName: "widening", partitions: [{ partitionIndex: 0, startOffset: 0 }] }];
  client.ask(kafka.alterShareGroupOffsets, { groupId: "idle", topics });
  const count = client.ask(kafka.metadata, { topics: [{ name: "widening" }] })!.topics[0]!.partitions.length + 1;
  client.ask(kafka.createPartitions, { topics: [{ name: "widening", count, assignments: null }], timeoutMs: 5000 });
  const added = () => offsets("idle")[0]!.partitions.find(({ partitionIndex }) => partitionIndex === count - 1);
  sim.eventually(() => added()?.lag === 0);
  expect(added()).toMatchObject({ startOffset: 0 });
});

test("the other group APIs treat a share group's id as Kafka does, until the group is deleted", () => {
  const groupId = "share";
  alter(groupId, 0);
  const notA = (type: string) => ({
    errorCode: GROUP_ID_NOT_FOUND,
    errorMessage: `Group share is not a ${type} group.`,
  });
  const member = { groupId, memberId: "m", rebalanceTimeoutMs: 1000, topicPartitions: [], subscribedTopicNames: [] };
  expect(client.ask(kafka.consumerGroupHeartbeat, member)).toMatchObject(notA("consumer"));
  expect(client.ask(kafka.consumerGroupDescribe, { groupIds: [groupId] })!.groups).toMatchObject([notA("consumer")]);
  expect(client.ask(kafka.describeGroups, { groups: [groupId] })!.groups).toMatchObject([notA("classic")]);
  const joining = { groupId, sessionTimeoutMs: 10_000, protocolType: "consumer", protocols: [{ name: "range" }] };
  expect(client.ask(kafka.joinGroup, joining)!.errorCode).toBe(kafka.errorCodes.INCONSISTENT_GROUP_PROTOCOL);
  expect(commit(groupId)).toBe(GROUP_ID_NOT_FOUND);
  expect(client.ask(kafka.offsetDelete, { groupId })!.errorCode).toBe(GROUP_ID_NOT_FOUND);
  const fetched = client.ask(kafka.offsetFetch, { groups: [{ groupId, topics: null }] })!;
  expect(fetched.groups).toMatchObject([{ errorCode: NONE, topics: [] }]);
  expect(client.ask(kafka.deleteGroups, { groupsNames: [groupId] })!.results[0]!.errorCode).toBe(NONE);
  expect(commit(groupId)).toBe(NONE);
});

test("a transaction cannot commit offsets for a share group", () => {
  const bench = new CoordinatorBench();
  const groups = bench.lead(0);
  groups.shareGroups.find("group", { create: true });
  expect(commitInTransaction(groups, [offsetToCommit(1)]).response).toEqual([GROUP_ID_NOT_FOUND]);
});

test.each(["classic", "c".repeat(4096)])("the share group APIs reject the id of a classic group (%#)", (groupId) => {
  commit(groupId);
  const rejected = { errorCode: GROUP_ID_NOT_FOUND, errorMessage: expect.stringContaining("is not a share group") };
  expect(beat(groupId)).toMatchObject(rejected);
  expect(alter(groupId, 0)).toMatchObject(rejected);
  expect(client.ask(kafka.deleteShareGroupOffsets, { groupId })).toMatchObject(rejected);
  expect(client.ask(kafka.shareGroupDescribe, { groupIds: [groupId] })!.groups).toMatchObject([rejected]);
  expect(offsets(groupId)).toEqual([]);
});
