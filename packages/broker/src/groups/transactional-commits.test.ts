import { errorCodes } from "@chronik/kafka-protocol";
import { describe, expect, test } from "vitest";
import type { GroupCoordinator } from "./group-coordinator.ts";
import {
  CoordinatorBench,
  commit,
  commitInTransaction,
  deleteGroup,
  deleteOffsets,
  endTransaction,
  fetch,
  join,
  offsets,
  offsetToCommit,
  stableMember,
} from "./testing/coordinator-bench.ts";

const CHECK_MS = 600_000;

function led(options?: ConstructorParameters<typeof CoordinatorBench>[0]) {
  const bench = new CoordinatorBench(options);
  return { bench, at: bench.lead(0) };
}

/** Sets up a group with committed offset 1 and an open transaction with offset 2. */
function held(options?: ConstructorParameters<typeof CoordinatorBench>[0]) {
  const { bench, at } = led(options);
  commit(at, [offsetToCommit(1)]);
  const committing = commitInTransaction(at, [offsetToCommit(2)]);
  bench.turns.endTurn();
  expect(committing.response).toEqual([errorCodes.NONE]);
  return { bench, at };
}

/** Fetches stable offsets as `partition=offset`, with `held` for an unstable one. */
function stableOffsets(bench: CoordinatorBench, at: GroupCoordinator): string[] {
  const fetching = fetch(at, "group", true);
  bench.turns.endTurn();
  return fetching.response!.topics.flatMap(({ partitions }) =>
    partitions.map((each) => `${each.partition}=${each.isUnstable ? "held" : each.committed?.offset}`),
  );
}

describe("a transactional offset", () => {
  test.each([
    ["commit", 2],
    ["abort", 1],
  ] as const)("is resolved by the marker, on any coordinator: %s", (result, offset) => {
    const { bench, at } = held();
    expect([offsets(at), stableOffsets(bench, at)]).toEqual([["orders-0=1"], ["0=held"]]);
    const second = bench.lead(1);
    expect([offsets(second), stableOffsets(bench, second)]).toEqual([["orders-0=1"], ["0=held"]]);
    const ending = endTransaction(second, result);
    expect(ending.response).toBeUndefined();
    bench.turns.endTurn();
    expect(ending.response).toBe(errorCodes.NONE);
    const shown = [[`orders-0=${offset}`], [`0=${offset}`]];
    expect([offsets(second), stableOffsets(bench, second)]).toEqual(shown);
    const third = bench.lead(0);
    expect([offsets(third), stableOffsets(bench, third)]).toEqual(shown);
  });

  test("is not visible while its marker can still be lost (KAFKA-15784)", () => {
    const { bench, at } = held();
    bench.log.autoCommit = false;
    const ending = endTransaction(at, "commit");
    bench.turns.endTurn();
    expect([ending.response, offsets(at)]).toEqual([undefined, ["orders-0=1"]]);
    bench.log.autoCommit = true;
    const second = bench.lead(1);
    expect(ending.response).toBe(errorCodes.NOT_LEADER_OR_FOLLOWER);
    expect(stableOffsets(bench, second)).toEqual(["0=held"]);
  });

  test("is superseded by a later plain commit, which compaction would also keep", () => {
    const { bench, at } = held();
    commit(at, [offsetToCommit(3)]);
    endTransaction(at, "commit");
    bench.turns.endTurn();
    expect([offsets(at), offsets(bench.lead(1))]).toEqual([["orders-0=3"], ["orders-0=3"]]);
  });

  test("is enough to keep a group, which is removed with it", () => {
    const { bench, at } = led();
    commitInTransaction(at, [offsetToCommit(2)]);
    bench.turns.endTurn();
    const second = bench.lead(1);
    expect(second.list().groups).toMatchObject([{ groupId: "group", state: "Empty" }]);
    expect([offsets(second), stableOffsets(bench, second)]).toEqual([[], ["0=held"]]);
    endTransaction(second, "abort");
    bench.turns.endTurn();
    expect(second.list().groups).toEqual([]);
  });
});

describe("the transaction coordinator", () => {
  const addRequest = { transactionalId: "transaction", producerId: 7, producerEpoch: 0 };
  const partitions = [{ topic: "__consumer_offsets", partition: 0 }];

  test.each([
    [0, true],
    [2, false],
  ])("is called once per transaction, transaction.version %i", (transactionVersion, verifyOnly) => {
    const { bench, at } = led();
    for (let i = 0; i < 3; i++) {
      commitInTransaction(at, [offsetToCommit(i)], { transactionVersion });
      bench.turns.endTurn();
    }
    expect(bench.transactions.asked).toEqual([{ ...addRequest, transactionVersion, verifyOnly, partitions }]);
    endTransaction(at, "commit");
    bench.turns.endTurn();
    commitInTransaction(at, [offsetToCommit(3)], { transactionVersion, producerEpoch: 1 });
    expect(bench.transactions.asked).toHaveLength(2);
  });

  test.each([
    [errorCodes.PRODUCER_FENCED, errorCodes.INVALID_PRODUCER_EPOCH],
    [errorCodes.TRANSACTION_ABORTABLE, errorCodes.TRANSACTION_ABORTABLE],
    [errorCodes.INVALID_TXN_STATE, errorCodes.INVALID_TXN_STATE],
    [errorCodes.NETWORK_EXCEPTION, errorCodes.COORDINATOR_LOAD_IN_PROGRESS],
    [errorCodes.CONCURRENT_TRANSACTIONS, errorCodes.COORDINATOR_LOAD_IN_PROGRESS],
    [errorCodes.REQUEST_TIMED_OUT, errorCodes.COORDINATOR_NOT_AVAILABLE],
    [errorCodes.NOT_COORDINATOR, errorCodes.NOT_COORDINATOR],
  ])("can reject: error %i reaches the producer as %i, and nothing is written", (error, expected) => {
    const { bench, at } = led();
    bench.transactions.errors.push(error);
    const committing = commitInTransaction(at, [offsetToCommit(1), offsetToCommit(2, { partition: 1 })]);
    bench.turns.endTurn();
    expect(committing.response).toEqual([expected, expected]);
    expect([bench.log.committedCount(0), at.list().groups]).toEqual([0, []]);
  });

  test("may confirm too late: a write after the marker would hang (KAFKA-14402)", () => {
    const { bench, at } = led();
    bench.transactions.isHeld = true;
    const committing = commitInTransaction(at, [offsetToCommit(1)]);
    endTransaction(at, "abort", { producerEpoch: 0, transactionVersion: 1 });
    bench.turns.endTurn();
    bench.transactions.respondToAll();
    bench.turns.endTurn();
    expect(committing.response).toEqual([errorCodes.INVALID_TXN_STATE]);
    expect(stableOffsets(bench, at)).toEqual([]);
  });

  test("may confirm after the group has moved to another node", () => {
    const { bench, at } = led();
    bench.transactions.isHeld = true;
    const committing = commitInTransaction(at, [offsetToCommit(1)]);
    const second = bench.lead(1);
    bench.transactions.respondToAll();
    bench.turns.endTurn();
    expect(committing.response).toEqual([errorCodes.NOT_COORDINATOR]);
    expect(stableOffsets(bench, second)).toEqual([]);
  });
});

describe("a member's TxnOffsetCommit", () => {
  test("is rejected if partitions were reassigned during verification (KIP-447)", () => {
    const { bench, at } = led();
    const { memberId, generationId } = stableMember(bench, at);
    bench.transactions.isHeld = true;
    const committing = commitInTransaction(at, [offsetToCommit(1)], { memberId, generationId });
    at.leave("group", [{ memberId, groupInstanceId: null, reason: null }]);
    stableMember(bench, at);
    bench.transactions.respondToAll();
    expect(committing.response).toEqual([errorCodes.UNKNOWN_MEMBER_ID]);
  });

  test("must have the group's generation", () => {
    const { bench, at } = led();
    const { memberId, generationId } = stableMember(bench, at);
    const response = (request: Parameters<typeof commitInTransaction>[2]) => {
      const committing = commitInTransaction(at, [offsetToCommit(1)], request);
      bench.turns.endTurn();
      return committing.response;
    };
    expect(response({ memberId, generationId: generationId - 1 })).toEqual([errorCodes.ILLEGAL_GENERATION]);
    expect(response({ memberId: "other", generationId })).toEqual([errorCodes.UNKNOWN_MEMBER_ID]);
    expect(response({ memberId, generationId })).toEqual([errorCodes.NONE]);
    // Requests before version 3 do not identify a member.
    expect(response({})).toEqual([errorCodes.NONE]);
    expect(response({ groupId: "none", memberId, generationId })).toEqual([errorCodes.ILLEGAL_GENERATION]);
    expect(response({ groupId: "" })).toEqual([errorCodes.INVALID_GROUP_ID]);
  });

  test("is accepted during a rebalance, as in Kafka", () => {
    const { bench, at } = led();
    const { memberId, generationId } = stableMember(bench, at);
    join(at);
    const committing = commitInTransaction(at, [offsetToCommit(1)], { memberId, generationId });
    bench.turns.endTurn();
    expect(committing.response).toEqual([errorCodes.NONE]);
  });
});

describe("while a transaction holds an offset", () => {
  test("its group can be deleted, and the marker does not restore it", () => {
    const { bench, at } = held();
    commitInTransaction(at, [offsetToCommit(2, { partition: 1 })]);
    const deleting = deleteGroup(at);
    bench.turns.endTurn();
    endTransaction(at, "commit");
    bench.turns.endTurn();
    expect([deleting.response, at.list().groups, bench.lead(1).list().groups]).toEqual([errorCodes.NONE, [], []]);
  });

  test("the offset can be deleted", () => {
    const { bench, at } = led();
    commitInTransaction(at, [offsetToCommit(2), offsetToCommit(3, { partition: 1 })]);
    bench.turns.endTurn();
    deleteOffsets(at, "orders", [0]);
    endTransaction(at, "commit");
    bench.turns.endTurn();
    expect([offsets(at), offsets(bench.lead(1))]).toEqual([["orders-1=3"], ["orders-1=3"]]);
  });

  test("the topic can be deleted, and a recreated topic has no offset", () => {
    const { bench, at } = held();
    at.topicsDeleted(new Set(["orders"]));
    endTransaction(at, "commit");
    bench.turns.endTurn();
    expect([offsets(at), offsets(bench.lead(1))]).toEqual([[], []]);
  });

  test("the partition's previous offset does not expire, but others do", () => {
    const { bench, at } = held({ groups: { offsetsRetentionMs: CHECK_MS } });
    commit(at, [offsetToCommit(1, { partition: 1 })]);
    bench.turns.advance(3 * CHECK_MS);
    expect(offsets(at)).toEqual(["orders-0=1"]);
    endTransaction(at, "abort");
    bench.turns.advance(CHECK_MS);
    expect(at.list().groups).toEqual([]);
  });
});

describe("a marker", () => {
  test("fails with a retriable error if the partition is not led here or still loading", () => {
    const { bench, at } = held();
    bench.log.autoCommit = false;
    const second = bench.nodes[1]!;
    second.becameLeader(0, bench.log.elect(0, 1));
    at.resigned(0);
    const endings = [endTransaction(at, "commit"), endTransaction(second, "commit")];
    expect(endings.map(({ response }) => response)).toEqual([undefined, undefined]);
    bench.turns.endTurn();
    const { NOT_LEADER_OR_FOLLOWER } = errorCodes;
    expect(endings.map(({ response }) => response)).toEqual([NOT_LEADER_OR_FOLLOWER, NOT_LEADER_OR_FOLLOWER]);
  });

  test("has no effect if its producer committed no offsets", () => {
    const { bench, at } = held();
    const ending = endTransaction(at, "commit", { producerId: 8 });
    bench.turns.endTurn();
    expect([ending.response, stableOffsets(bench, at)]).toEqual([errorCodes.NONE, ["0=held"]]);
  });
});
