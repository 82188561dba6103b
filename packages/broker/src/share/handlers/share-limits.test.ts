import * as kafka from "@chronik/kafka-protocol";
import { expect, it } from "vitest";
import { SimConnection } from "../../testing/sim-connection.ts";
import { ShareRig } from "./testing/share-rig.ts";

const { INVALID_REQUEST, NONE } = kafka.errorCodes;
const { accept } = kafka.acknowledgeTypes;
const rig = new ShareRig();
const { topicId } = rig;
const many = <Item>(length: number, item: Item): Item[] => new Array(length).fill(item);

it("rejects acknowledgements for too many unknown partitions, also when they close the session", () => {
  rig.produce([2]);
  const member = rig.member("a");
  member.take();
  const acknowledgementBatches = [{ firstOffset: 0, lastOffset: 0, acknowledgeTypes: [accept] }];
  const partitions = Array.from({ length: 1004 }, (_, partitionIndex) => ({ partitionIndex, acknowledgementBatches }));
  const topics = [{ topicId, partitions }];
  for (const shareSessionEpoch of [1, -1]) {
    expect(member.acknowledge([], { shareSessionEpoch, topics })).toBe(INVALID_REQUEST);
    expect(member.fetch({ shareSessionEpoch, topics }).errorCode).toBe(INVALID_REQUEST);
  }
  expect(member.acknowledge([[0, 2 ** 52, accept]], { shareSessionEpoch: 1 })).toBe(INVALID_REQUEST);
  expect(member.acknowledge([[0, 1, accept]], { shareSessionEpoch: 2 })).toBe(NONE);
});

it("rejects a subscription to too many topics, however short their names", () => {
  const body = { groupId: "workers", memberId: "a", memberEpoch: 0, subscribedTopicNames: many(10_001, "") };
  expect(rig.client.ask(kafka.shareGroupHeartbeat, body)!.errorCode).toBe(INVALID_REQUEST);
});

const batches = (acknowledgementBatches: object[]) => ({
  topics: [{ topicId, partitions: [{ acknowledgementBatches }] }],
});

it.each<[string, kafka.AnyApi, () => object]>([
  ["repeated partitions", kafka.shareAcknowledge, () => ({ topics: [{ topicId, partitions: many(250_000, {}) }] })],
  ["batches", kafka.shareAcknowledge, () => batches(many(250_000, {}))],
  ["acknowledgement types", kafka.shareFetch, () => batches([{ acknowledgeTypes: many(250_000, accept) }])],
  ["forgotten partitions", kafka.shareFetch, () => ({ forgottenTopicsData: [{ partitions: many(250_000, 0) }] })],
  ["subscribed topics", kafka.shareGroupHeartbeat, () => ({ subscribedTopicNames: many(100_001, "") })],
  ["groups", kafka.shareGroupDescribe, () => ({ groupIds: many(100_001, "") })],
  ["offsets to describe", kafka.describeShareGroupOffsets, () => ({ groups: [{ topics: many(100_000, {}) }] })],
  ["offsets to alter", kafka.alterShareGroupOffsets, () => ({ topics: [{ partitions: many(100_000, {}) }] })],
  ["offsets to delete", kafka.deleteShareGroupOffsets, () => ({ topics: many(100_001, {}) })],
])("closes the connection instead of decoding too many %s", (_, api, body) => {
  const connection = new SimConnection(rig.sim);
  connection.send(api, body() as never);
  expect(connection.closeReason).toMatch(/more than \d+ array elements/);
});
