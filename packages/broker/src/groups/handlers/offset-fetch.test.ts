import { expect, test } from "vitest";
import { call } from "../../coordinator/testing/handler-call.ts";
import {
  CoordinatorBench,
  commit,
  commitInTransaction,
  endTransaction,
  offsetToCommit,
} from "../testing/coordinator-bench.ts";
import { offsetFetchHandler } from "./offset-fetch.ts";

const REQUEST = { groupId: "group", topics: [{ name: "orders", partitionIndexes: [0] }] };

function setUp() {
  const bench = new CoordinatorBench();
  const groups = bench.lead(0);
  const lose = () => bench.losses.set("orders", [{ leaderEpoch: 2, endOffset: 10 }]);
  const fetched = (at = groups) => {
    bench.turns.endTurn();
    return call(offsetFetchHandler(at), 5, REQUEST).response?.topics[0]?.partitions[0];
  };
  return { bench, groups, lose, fetched };
}

test.each([-1, 60_000])("only a commit from before a loss is rewound, with the retention %i", (retentionMs) => {
  const { bench, groups, lose, fetched } = setUp();
  commit(groups, [offsetToCommit(30, { leaderEpoch: 0, metadata: "m" })], { retentionMs });
  lose();
  expect(fetched()).toMatchObject({ committedOffset: 10, committedLeaderEpoch: -1, metadata: "m" });
  const successor = bench.lead(1);
  expect(fetched(successor)?.committedOffset).toBe(10);
  commit(successor, [offsetToCommit(35)], { retentionMs });
  expect(fetched(successor)?.committedOffset).toBe(35);
  expect(fetched(bench.lead(0))?.committedOffset).toBe(35);
});

test("an offset whose records survived keeps its leader epoch", () => {
  const { groups, lose, fetched } = setUp();
  commit(groups, [offsetToCommit(10, { leaderEpoch: 0 })]);
  lose();
  expect(fetched()).toMatchObject({ committedOffset: 10, committedLeaderEpoch: 0 });
});

test("an offset that is pending in a transaction during a loss is rewound", () => {
  const { bench, groups, lose, fetched } = setUp();
  commitInTransaction(groups, [offsetToCommit(30)]);
  bench.turns.endTurn();
  lose();
  endTransaction(groups, "commit");
  expect(fetched()?.committedOffset).toBe(10);
});

test("a coordinator with lagging metadata catches up before it responds", () => {
  const { bench, groups, lose } = setUp();
  commit(groups, [offsetToCommit(30)]);
  bench.turns.endTurn();
  bench.syncMetadata = (done) => {
    lose();
    done();
  };
  expect(call(offsetFetchHandler(groups), 5, REQUEST).response?.topics[0]?.partitions[0]?.committedOffset).toBe(10);
});
