import { errorCodes } from "@chronik/kafka-protocol";
import { SeededRandom } from "@chronik/testkit";
import { expect, test } from "vitest";
import type { CoordinatorLog } from "../coordinator/ports.ts";
import { image, onlyReplica } from "../coordinator/testing/only-replica.ts";
import { RecordingLogger } from "../testing/recording-connection.ts";
import { ManualTurns } from "../testing/turns.ts";
import { GroupCoordinator } from "./group-coordinator.ts";
import {
  commit,
  commitInTransaction,
  endTransaction,
  HeldTransactions,
  offsets,
  offsetToCommit,
} from "./testing/coordinator-bench.ts";
import { GROUP_OPTIONS } from "./testing/group-transcript.ts";
import { shareServices } from "./testing/share-services.ts";

/** Creates a coordinator that loads its groups from the log. */
function coordinator(turns: ManualTurns, log: CoordinatorLog): GroupCoordinator {
  const clock = { nowMs: () => turns.nowMs, monotonicMs: () => turns.nowMs };
  return new GroupCoordinator({
    ports: {
      clock,
      retentionTime: clock,
      timers: turns,
      random: new SeededRandom(1),
      logger: new RecordingLogger(),
      log,
    },
    directory: { coordinator: () => 15, ensureInternalTopic: () => undefined, partitionCount: () => 1 },
    topics: { partitionCount: () => 4, nameOf: () => undefined, idOf: () => undefined, all: () => [], version: 0 },
    options: GROUP_OPTIONS,
    transactions: new HeldTransactions(),
    shares: shareServices(turns),
  });
}

test("a real partition keeps committed and pending transactional offsets for the next coordinator", () => {
  const turns = new ManualTurns();
  const { partition, coordinatorLog, settle } = onlyReplica(turns);
  const first = coordinator(turns, coordinatorLog);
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
  const second = coordinator(turns, coordinatorLog);
  second.becameLeader(0, 6);
  settle();
  expect(offsets(second)).toEqual(shown);
  endTransaction(second, "commit", { producerId: 9 });
  settle();
  expect(offsets(second)).toEqual(["orders-0=2", "orders-1=1", "orders-2=2"]);
});
