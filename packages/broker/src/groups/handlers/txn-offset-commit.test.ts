import { errorCodes } from "@chronik/kafka-protocol";
import { describe, expect, test } from "vitest";
import { call, versionsOf } from "../../coordinator/testing/handler-call.ts";
import { CoordinatorBench, endTransaction } from "../testing/coordinator-bench.ts";
import { settle, TestConsumer } from "../testing/test-consumer.ts";
import { offsetFetchHandler } from "./offset-fetch.ts";
import { txnOffsetCommitHandler } from "./txn-offset-commit.ts";

const ORDERS_ID = new CoordinatorBench().topicIds.get("orders")!;
const VERSIONS = versionsOf(txnOffsetCommitHandler(new CoordinatorBench().nodes[0]!));

function setUp() {
  const bench = new CoordinatorBench();
  const groups = bench.lead(0);
  return { bench, groups, commit: txnOffsetCommitHandler(groups), fetch: offsetFetchHandler(groups) };
}

function request(...partitionIndexes: number[]) {
  const partitions = partitionIndexes.map((partitionIndex) => ({
    partitionIndex,
    committedOffset: 42,
    committedMetadata: null,
  }));
  return {
    transactionalId: "transaction",
    groupId: "group",
    producerId: 7,
    producerEpoch: 0,
    // Each version encodes only the field that it supports.
    topics: [{ name: "orders", topicId: ORDERS_ID, partitions }],
  };
}

const errorsIn = (response: { topics: readonly { partitions: readonly { errorCode: number }[] }[] } | undefined) =>
  response?.topics.flatMap(({ partitions }) => partitions.map(({ errorCode }) => errorCode));

test.each(VERSIONS)("version %i commits with the transaction, as OffsetFetch shows", (version) => {
  const { bench, groups, commit, fetch } = setUp();
  const committing = call(commit, version, request(0));
  bench.turns.endTurn();
  expect(errorsIn(committing.response)).toEqual([errorCodes.NONE]);
  expect(bench.transactions.asked).toMatchObject([{ verifyOnly: version < 5 }]);
  const shown = (requireStable: boolean) => {
    const topics = [{ name: "orders", partitionIndexes: [0] }];
    const partition = (topicsAsked: typeof topics | null) =>
      call(fetch, 9, { groups: [{ groupId: "group", topics: topicsAsked }], requireStable }).response?.groups[0]
        ?.topics[0]?.partitions[0];
    return [partition(topics), partition(null)].map((each) => each && [each.errorCode, each.committedOffset]);
  };
  expect(shown(false)).toEqual([[errorCodes.NONE, -1], undefined]);
  const unstable = [errorCodes.UNSTABLE_OFFSET_COMMIT, -1];
  expect(shown(true)).toEqual([unstable, unstable]);
  endTransaction(groups, "commit");
  bench.turns.endTurn();
  expect(shown(true)).toEqual([
    [errorCodes.NONE, 42],
    [errorCodes.NONE, 42],
  ]);
});

test("unknown partitions are rejected, and the others are committed", () => {
  const { bench, commit } = setUp();
  const committing = call(commit, 5, request(0, 4, -1));
  bench.turns.endTurn();
  const { UNKNOWN_TOPIC_OR_PARTITION } = errorCodes;
  expect(errorsIn(committing.response)).toEqual([0, UNKNOWN_TOPIC_OR_PARTITION, UNKNOWN_TOPIC_OR_PARTITION]);
  expect(errorsIn(call(commit, 5, request(4)).response)).toEqual([UNKNOWN_TOPIC_OR_PARTITION]);
  expect(call(commit, 5, { ...request(), topics: [] }).response?.topics).toEqual([]);
});

describe("errors are mapped to those that the client's version supports", () => {
  const { TRANSACTION_ABORTABLE, INVALID_TXN_STATE, NETWORK_EXCEPTION } = errorCodes;
  const { COORDINATOR_NOT_AVAILABLE, COORDINATOR_LOAD_IN_PROGRESS } = errorCodes;

  test.each([
    [3, TRANSACTION_ABORTABLE, INVALID_TXN_STATE],
    [4, TRANSACTION_ABORTABLE, TRANSACTION_ABORTABLE],
    [1, NETWORK_EXCEPTION, COORDINATOR_NOT_AVAILABLE],
    [2, NETWORK_EXCEPTION, COORDINATOR_LOAD_IN_PROGRESS],
  ])("version %i: %i is %i", (version, error, expected) => {
    const { bench, commit } = setUp();
    bench.transactions.errors.push(error);
    expect(errorsIn(call(commit, version, request(0)).response)).toEqual([expected]);
  });

  test.each([
    [5, errorCodes.ILLEGAL_GENERATION, errorCodes.ILLEGAL_GENERATION],
    [6, errorCodes.GROUP_ID_NOT_FOUND, errorCodes.STALE_MEMBER_EPOCH],
  ])("version %i: an unknown group is %i, and a wrong member epoch is %i", (version, unknown, stale) => {
    const { bench, groups, commit } = setUp();
    const send = () => errorsIn(call(commit, version, { ...request(0), memberId: "a", generationId: 9 }).response);
    expect(send()).toEqual([unknown]);
    settle(bench, groups, new TestConsumer("a"));
    expect(send()).toEqual([stale]);
  });
});

test("an unknown topic id is rejected", () => {
  const { commit } = setUp();
  const { topics, ...observed } = request(0);
  const strange = topics.map((topic) => ({ ...topic, topicId: "f".repeat(32) }));
  expect(errorsIn(call(commit, 6, { ...observed, topics: strange }).response)).toEqual([errorCodes.UNKNOWN_TOPIC_ID]);
});
