import { errorCodes } from "@chronik/kafka-protocol";
import { expect, test } from "vitest";
import { image, onlyReplica } from "../coordinator/testing/only-replica.ts";
import {
  CoordinatorBench,
  commit,
  commitInTransaction,
  endTransaction,
  offsets,
  offsetToCommit,
} from "./testing/coordinator-bench.ts";

test("a real partition keeps committed and pending transactional offsets for the next coordinator", () => {
  const bench = new CoordinatorBench({ nodeCount: 0 });
  const { partition, coordinatorLog, settle } = onlyReplica(bench.turns);
  const first = bench.coordinatorOn(coordinatorLog);
  first.becameLeader(0, 5);
  settle();
  const of = (producerId: number) => ({ producerId, producerEpoch: 0 });
  const responses = [
    commit(
      first,
      [0, 1, 2].map((i) => offsetToCommit(1, { partition: i })),
    ),
    commitInTransaction(first, [offsetToCommit(2, { partition: 0 })], of(7)),
    commitInTransaction(first, [offsetToCommit(2, { partition: 1 })], of(8)),
    commitInTransaction(first, [offsetToCommit(2, { partition: 2 })], of(9)),
  ];
  const ends = [endTransaction(first, "commit"), endTransaction(first, "abort", { producerId: 8 })];
  settle();
  expect(responses.map(({ response }) => response)).toEqual([[0, 0, 0], [0], [0], [0]]);
  expect(ends.map(({ response }) => response)).toEqual([0, 0]);
  const stale = commitInTransaction(first, [offsetToCommit(3)], of(7));
  settle();
  expect(stale.response).toEqual([errorCodes.INVALID_PRODUCER_EPOCH]);
  const shown = ["orders-0=2", "orders-1=1", "orders-2=1"];
  expect(offsets(first)).toEqual(shown);

  partition.update(image({ leaderEpoch: 6 }));
  const second = bench.coordinatorOn(coordinatorLog);
  second.becameLeader(0, 6);
  settle();
  expect(offsets(second)).toEqual(shown);
  endTransaction(second, "commit", { producerId: 9 });
  settle();
  expect(offsets(second)).toEqual(["orders-0=2", "orders-1=1", "orders-2=2"]);
});
