import { errorCodes } from "@chronik/kafka-protocol";
import { expect, test } from "vitest";
import { box } from "../../coordinator/testing/box.ts";
import { call } from "../../coordinator/testing/handler-call.ts";
import { offsetCommitHandler } from "../handlers/offset-commit.ts";
import { offsetFetchHandler } from "../handlers/offset-fetch.ts";
import type { ShareGroup } from "../share/share-group.ts";
import {
  CoordinatorBench,
  commit,
  commitInTransaction,
  endTransaction,
  offsets,
  offsetToCommit,
  stableMember,
} from "../testing/coordinator-bench.ts";

const DAY_MS = 86_400_000;

function setUp() {
  const bench = new CoordinatorBench();
  const at = bench.lead(0);
  const topicId = bench.topicIds.get("orders")!;
  bench.restoring.add("orders");
  const restore = ({ groupId = "group", isShareGroup = false } = {}) => {
    const partitions = [0, 1].map((partition) => ({ partition, offset: 40, metadata: "m", batches: [] }));
    const result = box<number>((respond) => at.restore(topicId, { groupId, isShareGroup, partitions }, respond));
    bench.turns.advance(10);
    return result.response;
  };
  const fetched = (version: number) => {
    const request = { groupId: "group", topics: [{ name: "orders", partitionIndexes: [0] }] };
    const { errorCode, topics } = call(offsetFetchHandler(at), version, request).response!;
    return errorCode || topics[0]!.partitions[0];
  };
  return { bench, at, topicId, restore, fetched };
}

test("a member waits for its offset, and then gets it without a leader epoch", () => {
  const { bench, at, restore, fetched } = setUp();
  stableMember(bench, at);
  expect(fetched(7)).toMatchObject({ errorCode: errorCodes.UNSTABLE_OFFSET_COMMIT });
  expect(fetched(5)).toBe(errorCodes.COORDINATOR_LOAD_IN_PROGRESS);
  expect(restore()).toBe(errorCodes.NONE);
  expect(fetched(5)).toMatchObject({ committedOffset: 40, committedLeaderEpoch: -1, metadata: "m" });
  expect(offsets(bench.lead(1))).toEqual(["orders-0=40", "orders-1=40"]);
});

test("only an offset of the same topic is kept", () => {
  const { bench, at, topicId, restore } = setUp();
  commit(at, [offsetToCommit(5, { topicId }), offsetToCommit(6, { topicId: "f".repeat(32), partition: 1 })]);
  bench.turns.endTurn();
  expect([restore(), restore()]).toEqual([errorCodes.NONE, errorCodes.NONE]);
  expect(offsets(at)).toEqual(["orders-0=5", "orders-1=40"]);
});

test("a commit that is in flight at the deletion is not confirmed, because a restore may lack it", () => {
  const { bench, at } = setUp();
  bench.log.autoCommit = false;
  const topics = [{ name: "orders", partitions: [{ partitionIndex: 0, committedOffset: 5 }] }];
  const result = call(offsetCommitHandler(at), 8, { groupId: "group", topics });
  bench.turns.endTurn();
  bench.topicIds.delete("orders");
  bench.log.commit(0);
  bench.turns.endTurn();
  expect(result.response!.topics[0]!.partitions[0]!.errorCode).toBe(errorCodes.UNKNOWN_TOPIC_OR_PARTITION);
});

test("a commit in flight is not overwritten", () => {
  const { bench, at, topicId, restore } = setUp();
  bench.log.autoCommit = false;
  commit(at, [offsetToCommit(5, { topicId })]);
  expect(restore()).toBe(errorCodes.UNSTABLE_OFFSET_COMMIT);
  bench.log.autoCommit = true;
  bench.log.commit(0);
  bench.turns.endTurn();
  expect(restore()).toBe(errorCodes.NONE);
  expect(offsets(at)).toEqual(["orders-0=5", "orders-1=40"]);
});

test.each([
  ["commit", 5],
  ["abort", 40],
] as const)("the restore waits for an open transaction to %s", (result, offset) => {
  const { bench, at, topicId, restore } = setUp();
  commitInTransaction(at, [offsetToCommit(5, { topicId })]);
  bench.turns.endTurn();
  expect(restore()).toBe(errorCodes.UNSTABLE_OFFSET_COMMIT);
  endTransaction(at, result);
  bench.turns.endTurn();
  expect(restore()).toBe(errorCodes.NONE);
  expect(offsets(at)).toEqual([`orders-0=${offset}`, "orders-1=40"]);
});

test("restored offsets get the whole retention time, and those of a redrive do not expire", () => {
  const { bench, at, restore } = setUp();
  const groups = ["group", "jobs:redrive:jobs"];
  for (const groupId of groups) restore({ groupId });
  const counts = () => groups.map((groupId) => offsets(at, groupId).length);
  bench.turns.advance(6 * DAY_MS);
  expect(counts()).toEqual([2, 2]);
  bench.turns.advance(2 * DAY_MS);
  expect(counts()).toEqual([0, 2]);
});

test("a request that arrives after the topic has opened changes nothing", () => {
  const { bench, at, restore } = setUp();
  bench.restoring.clear();
  expect(restore()).toBe(errorCodes.UNKNOWN_TOPIC_ID);
  expect(offsets(at)).toEqual([]);
});

test("a group id does not change its type", () => {
  const { restore } = setUp();
  expect([restore(), restore({ isShareGroup: true })]).toEqual([errorCodes.NONE, errorCodes.GROUP_ID_NOT_FOUND]);
  const groupId = "workers";
  expect([restore({ groupId, isShareGroup: true }), restore({ groupId })]).toEqual([0, errorCodes.GROUP_ID_NOT_FOUND]);
});

test("a share group with a member waits for its state, and keeps that of a reset", () => {
  const { bench, at, topicId, restore } = setUp();
  const startOffsets = () => Array.from(bench.shares.states.stored.values(), ({ startOffset }) => startOffset);
  const group = at.shareGroups.find("group", { create: true }) as ShareGroup;
  group.alterOffsets([{ groupId: "group", topicId, partition: 0, startOffset: 7 }], () => {});
  bench.turns.advance(10);
  const member = { groupId: "group", memberId: "member", rackId: null, clientId: "client", clientHost: "/127.0.0.1" };
  group.heartbeat({ ...member, memberEpoch: 0, topicNames: ["orders"] }, () => {});
  bench.turns.advance(1000);
  expect([group.summary.memberCount, startOffsets()]).toEqual([1, [7]]);
  expect(restore({ isShareGroup: true })).toBe(errorCodes.NONE);
  expect(startOffsets()).toEqual([7, 40]);
});

test("a mirror renews an unchanged offset after a loss, since it copies the lost records again", () => {
  const { bench, at, topicId, fetched } = setUp();
  bench.restoring.clear();
  bench.mirrors.add("orders");
  const partitions = [{ partition: 0, offset: 40, metadata: "", batches: [] }];
  const mirror = (mirroredAtMs: number) => {
    at.restore(topicId, { groupId: "group", isShareGroup: false, partitions, mirroredAtMs }, () => {});
    bench.turns.advance(10);
  };
  mirror(1);
  bench.losses.set("orders", [{ leaderEpoch: 3, endOffset: 10 }]);
  expect(fetched(7)).toMatchObject({ committedOffset: 10 });
  mirror(2);
  expect(fetched(7)).toMatchObject({ committedOffset: 40 });
});
