import { errorCodes } from "@chronik/kafka-protocol";
import { describe, expect, test, vi } from "vitest";
import type { TransactionEnd } from "../partitions/replica/transactions/transaction-end.ts";
import { ManualTurns } from "../testing/turns.ts";
import { APPEND_TIMEOUT_MS, APPENDS_IN_FLIGHT_MAX } from "./limits.ts";
import type { CoordinatorLog } from "./ports.ts";
import type { ShardState } from "./shard-state.ts";
import { ShardWriter, storingError } from "./shard-writer.ts";

/** A log whose appends the test completes. */
class HeldLog {
  readonly appends: ((error: number) => void)[] = [];
  readonly commits: ((error: number) => void)[] = [];
  readonly port: CoordinatorLog = {
    append: (_at, _records, done) => void this.appends.push(done),
    verification: () => null,
    appendEnd: (_at, _end, done) => void this.appends.push(done),
    whenCommitted: (_at, done) => void this.commits.push(done),
    read: () => ({ batches: [], nextOffset: 0 }),
    logStartOffset: () => 0,
    logEndOffset: () => 0,
  };
}

/** Exposes the last number written. */
class LastNumber implements ShardState<number> {
  readonly applied: (number | string)[] = [];

  get shown(): number | string | undefined {
    return this.applied.at(-1);
  }

  apply(record: number, producer: { producerId: number } | null): void {
    this.applied.push(producer === null ? record : `${record} of ${producer.producerId}`);
  }

  applyEnd({ producerId, result }: { producerId: number; result: string }): void {
    this.applied.push(`${result} of ${producerId}`);
  }
}

function setUp() {
  const log = new HeldLog();
  const state = new LastNumber();
  const turns = new ManualTurns();
  const onLost = vi.fn();
  const at = { partition: 0, leaderEpoch: 1 };
  const clock = { monotonicMs: () => turns.nowMs };
  const encode = (record: number) => ({ key: Uint8Array.of(record & 0xff), value: null });
  const writer = new ShardWriter({ at, encode, log: log.port, clock, timers: turns, state, onLost });
  const results: string[] = [];
  const shown = () => state.shown;
  const commit = (offset: number) =>
    writer.append([offset], (error) => results.push(`${offset}: ${error}, shows ${shown()}`));
  return { log, state, turns, onLost, writer, results, commit, shown };
}

describe("results", () => {
  test("arrive after the state has changed", () => {
    const { log, results, commit, shown } = setUp();
    commit(1);
    expect(shown()).toBeUndefined();
    log.appends[0]!(0);
    expect(results).toEqual(["1: 0, shows 1"]);
  });

  test("arrive in append order, even if the log completes out of order", () => {
    const { log, results, commit } = setUp();
    commit(1);
    commit(2);
    commit(3);
    log.appends[1]!(errorCodes.MESSAGE_TOO_LARGE);
    log.appends[2]!(0);
    expect(results).toEqual([]);
    log.appends[0]!(0);
    expect(results).toEqual(["1: 0, shows 1", "2: 10, shows 1", "3: 0, shows 3"]);
  });

  test("of whenSettled arrive after those of in-flight appends", () => {
    const { log, writer, results, commit } = setUp();
    writer.whenSettled((error) => results.push(`nothing: ${error}`));
    commit(1);
    commit(2);
    writer.whenSettled((error) => results.push(`both: ${error}`));
    log.appends[0]!(0);
    log.appends[1]!(errorCodes.NOT_ENOUGH_REPLICAS);
    expect(results).toEqual(["nothing: 0", "1: 0, shows 1", "2: 19, shows 1", "both: 0"]);
  });
});

describe("a rejected append changes nothing", () => {
  test.each([errorCodes.NOT_ENOUGH_REPLICAS, errorCodes.MESSAGE_TOO_LARGE, errorCodes.RECORD_LIST_TOO_LARGE])(
    "error %i",
    (error) => {
      const { log, commit, shown } = setUp();
      commit(1);
      log.appends[0]!(error);
      commit(2);
      log.appends[1]!(0);
      expect(shown()).toBe(2);
      expect(log.commits).toEqual([]);
    },
  );
});

describe("an append that is written but not sufficiently replicated", () => {
  test("fails, but is applied if it commits later", () => {
    const { log, results, commit, shown } = setUp();
    commit(1);
    log.appends[0]!(errorCodes.NOT_ENOUGH_REPLICAS_AFTER_APPEND);
    expect(results).toEqual(["1: 20, shows undefined"]);
    log.commits[0]!(0);
    expect(shown()).toBe(1);
  });

  test("is applied before a later committed append", () => {
    const { log, state, commit } = setUp();
    commit(1);
    log.appends[0]!(errorCodes.REQUEST_TIMED_OUT);
    commit(2);
    log.appends[1]!(0);
    expect(state.applied).toEqual([1, 2]);
    log.commits[0]!(0);
    expect(state.applied).toEqual([1, 2]);
  });

  test("is never applied if the leadership ends first", () => {
    const { log, writer, commit, shown } = setUp();
    commit(1);
    log.appends[0]!(errorCodes.NOT_ENOUGH_REPLICAS_AFTER_APPEND);
    writer.close();
    log.commits[0]!(0);
    expect(shown()).toBeUndefined();
  });

  test("ends the leadership if the log reports its loss", () => {
    const { log, onLost, commit, results } = setUp();
    commit(1);
    commit(2);
    log.appends[0]!(errorCodes.NOT_ENOUGH_REPLICAS_AFTER_APPEND);
    log.commits[0]!(errorCodes.NOT_LEADER_OR_FOLLOWER);
    expect(onLost).toHaveBeenCalledOnce();
    expect(results).toEqual(["1: 20, shows undefined", "2: 6, shows undefined"]);
  });
});

describe("an append that times out", () => {
  test("fails at its own deadline, but is applied if it commits later", () => {
    const { log, turns, results, commit, shown, writer } = setUp();
    commit(1);
    turns.advance(APPEND_TIMEOUT_MS / 2);
    commit(2);
    writer.whenSettled((error) => results.push(`settled: ${error}`));
    turns.advance(APPEND_TIMEOUT_MS / 2);
    expect(results).toEqual(["1: 7, shows undefined"]);
    turns.advance(APPEND_TIMEOUT_MS / 2);
    writer.whenSettled((error) => results.push(`too late: ${error}`));
    expect(results.slice(1)).toEqual(["2: 7, shows undefined", "settled: 7", "too late: 7"]);
    expect(writer.isInDoubt((record) => record === 1)).toBe(true);
    log.appends[0]!(0);
    expect(shown()).toBe(1);
    log.appends[1]!(0);
    expect([shown(), results.length, writer.isInDoubt((record) => record === 1)]).toEqual([2, 4, false]);
    expect(turns.timerCount).toBe(0);
  });

  test("leaks no timer when the leadership ends", () => {
    const { turns, writer, commit, results } = setUp();
    commit(1);
    turns.advance(APPEND_TIMEOUT_MS);
    commit(2);
    writer.close();
    expect(turns.timerCount).toBe(0);
    expect(results).toEqual(["1: 7, shows undefined", "2: 6, shows undefined"]);
  });
});

describe("loss of leadership", () => {
  test.each([errorCodes.NOT_LEADER_OR_FOLLOWER, errorCodes.KAFKA_STORAGE_ERROR])(
    "fails all pending appends and is reported once: error %i",
    (error) => {
      const { log, onLost, writer, results, commit, shown } = setUp();
      commit(1);
      commit(2);
      writer.whenSettled((settled) => results.push(`settled: ${settled}`));
      log.appends[0]!(error);
      expect(onLost).toHaveBeenCalledOnce();
      expect(results).toEqual(["1: 6, shows undefined", "2: 6, shows undefined", "settled: 6"]);
      log.appends[1]!(0);
      expect(shown()).toBeUndefined();
    },
  );

  test("fails later appends asynchronously", () => {
    const { log, turns, writer, results, commit } = setUp();
    writer.close();
    commit(1);
    expect(results).toEqual([]);
    turns.endTurn();
    writer.whenSettled((error) => results.push(`settled: ${error}`));
    expect(results).toEqual(["1: 6, shows undefined", "settled: 6"]);
    expect(log.appends).toEqual([]);
  });
});

describe("transactions", () => {
  const END: TransactionEnd = {
    producerId: 7,
    producerEpoch: 0,
    coordinatorEpoch: 1,
    result: "commit",
    transactionVersion: 2,
  };

  test("apply their records and markers in log order", () => {
    const { log, state, writer, commit, results } = setUp();
    writer.append([1], (error) => results.push(`written: ${error}`), {
      producerId: 7,
      producerEpoch: 0,
      verification: null,
    });
    writer.appendEnd(END, (error) => results.push(`ended: ${error}, shows ${state.shown}`));
    commit(2);
    for (const i of [2, 1, 0]) log.appends[i]!(0);
    expect(state.applied).toEqual(["1 of 7", "commit of 7", 2]);
    expect(results).toEqual(["written: 0", "ended: 0, shows commit of 7", "2: 0, shows 2"]);
  });

  test.each([
    errorCodes.INVALID_TXN_STATE,
    errorCodes.INVALID_PRODUCER_EPOCH,
    errorCodes.TRANSACTION_COORDINATOR_FENCED,
  ])("that the partition rejects change nothing: error %i", (error) => {
    const { log, state, writer, commit, results } = setUp();
    writer.appendEnd(END, (endError) => results.push(`ended: ${endError}`));
    commit(1);
    log.appends[0]!(error);
    log.appends[1]!(0);
    expect(state.applied).toEqual([1]);
    expect(results).toEqual([`ended: ${error}`, "1: 0, shows 1"]);
  });

  test("with a marker in doubt end when it is known to be committed", () => {
    const { log, state, writer, results } = setUp();
    writer.appendEnd(END, (error) => results.push(`ended: ${error}`));
    log.appends[0]!(errorCodes.NOT_ENOUGH_REPLICAS_AFTER_APPEND);
    expect([results, state.applied]).toEqual([["ended: 20"], []]);
    log.commits[0]!(0);
    expect(state.applied).toEqual(["commit of 7"]);
  });
});

test("appends are rejected while too many are in flight", () => {
  const { log, turns, results, commit } = setUp();
  for (let i = 0; i < APPENDS_IN_FLIGHT_MAX; i++) commit(i);
  commit(-7);
  turns.endTurn();
  expect(results).toEqual([`-7: ${errorCodes.NOT_ENOUGH_REPLICAS}, shows undefined`]);
  expect(log.appends).toHaveLength(APPENDS_IN_FLIGHT_MAX);
  log.appends[0]!(0);
  commit(-8);
  expect(log.appends).toHaveLength(APPENDS_IN_FLIGHT_MAX + 1);
});

test.each([
  [errorCodes.NONE, errorCodes.NONE],
  [errorCodes.NOT_LEADER_OR_FOLLOWER, errorCodes.NOT_COORDINATOR],
  [errorCodes.KAFKA_STORAGE_ERROR, errorCodes.NOT_COORDINATOR],
  [errorCodes.NOT_ENOUGH_REPLICAS, errorCodes.COORDINATOR_NOT_AVAILABLE],
  [errorCodes.NOT_ENOUGH_REPLICAS_AFTER_APPEND, errorCodes.COORDINATOR_NOT_AVAILABLE],
  [errorCodes.REQUEST_TIMED_OUT, errorCodes.COORDINATOR_NOT_AVAILABLE],
  [errorCodes.MESSAGE_TOO_LARGE, errorCodes.UNKNOWN_SERVER_ERROR],
  [errorCodes.RECORD_LIST_TOO_LARGE, errorCodes.UNKNOWN_SERVER_ERROR],
])("log error %i reaches clients as %i", (error, expected) => {
  expect(storingError(error)).toBe(expected);
});
