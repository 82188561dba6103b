import { errorCodes } from "@chronik/kafka-protocol";
import { describe, expect, it } from "vitest";
import type { Partition } from "../partition.ts";
import { batch, fixture, image } from "../testing/partition-fixture.ts";
import type { TransactionEnd } from "./transaction-end.ts";
import type { Verification } from "./verifications.ts";

const WAIT = { acks: "leader", deadlineMs: Number.POSITIVE_INFINITY } as const;
const REJECTED = { kind: "refused", error: errorCodes.INVALID_TXN_STATE };

interface Sent {
  readonly producerId?: number;
  readonly producerEpoch?: number;
  readonly baseSequence?: number;
  readonly mayOvertake?: boolean;
}

function sent({ producerId = 7, producerEpoch = 0, baseSequence = 0 }: Sent = {}) {
  return { producerId, producerEpoch, baseSequence };
}

/** Appends two transactional records, with a verification from the coordinator. */
function write(partition: Partition, fields: Sent = {}, verification?: Verification | null) {
  const given = verification === undefined ? partition.verification(sent(fields)) : verification;
  const written = {
    ...batch({ ...sent(fields), transactional: true }),
    mayOvertake: fields.mayOvertake === true,
    ...(given !== null && { verification: given }),
  };
  return partition.append(written, WAIT, () => {});
}

/** The only replica of a partition, so everything on its disk is committed. */
function alone() {
  const rig = fixture(image({ replicas: [1], isr: [1] }));
  const end = (fields: Partial<TransactionEnd> = {}): number | undefined => {
    const errors: number[] = [];
    const whole = { producerId: 7, producerEpoch: 0, coordinatorEpoch: 3, result: "commit", transactionVersion: 1 };
    rig.partition.endTransaction({ ...whole, ...fields } as TransactionEnd, (error) => errors.push(error));
    expect(errors).toEqual([]);
    rig.endTurn();
    rig.log.sync();
    rig.endTurn();
    expect(errors.length).toBeLessThan(2);
    return errors[0];
  };
  return { ...rig, end };
}

describe("a batch that opens a transaction", () => {
  it("needs a verification, unlike later batches", () => {
    const { partition } = alone();
    expect(write(partition, {}, null)).toEqual(REJECTED);
    expect(write(partition)).toMatchObject({ kind: "appended", baseOffset: 0 });
    expect(partition.verification(sent({ baseSequence: 2 }))).toBeNull();
    expect(write(partition, { baseSequence: 2 }, null)).toMatchObject({ kind: "appended", baseOffset: 2 });
  });

  it("is rejected if a marker of its producer arrived after the verification (KAFKA-14402)", () => {
    const { partition, end } = alone();
    const verification = partition.verification(sent());
    expect(end({ result: "abort" })).toBe(errorCodes.NONE);
    expect(write(partition, {}, verification)).toEqual(REJECTED);
    expect(write(partition)).toMatchObject({ kind: "appended" });
  });

  it("is appended if that marker ended the previous transaction, in an earlier epoch", () => {
    const { partition, end } = alone();
    write(partition);
    const next = { producerEpoch: 1 };
    const verification = partition.verification(sent(next));
    expect(end({ ...next, transactionVersion: 2 })).toBe(errorCodes.NONE);
    expect(write(partition, next, verification)).toMatchObject({ kind: "appended" });
  });

  it("does not overtake one that is still being verified", () => {
    const { partition } = alone();
    partition.verification(sent());
    expect(write(partition, { baseSequence: 2 })).toEqual({
      kind: "refused",
      error: errorCodes.OUT_OF_ORDER_SEQUENCE_NUMBER,
    });
    expect(write(partition)).toMatchObject({ kind: "appended" });
  });

  it("is retriable while it follows a batch that an unknown producer must send again", () => {
    const { partition } = alone();
    partition.append(batch(), WAIT, () => {});
    const retriable = { kind: "refused", error: errorCodes.LEADER_NOT_AVAILABLE };
    for (const baseSequence of [4, 6]) expect(write(partition, { baseSequence, mayOvertake: true })).toEqual(retriable);
    for (const baseSequence of [4, 6])
      expect(write(partition, { baseSequence, mayOvertake: true })).toMatchObject({ kind: "appended" });
  });

  it("does not wait for a batch that was rejected before another node led", () => {
    const { partition, end } = alone();
    partition.append(batch(), WAIT, () => {});
    const retriable = { kind: "refused", error: errorCodes.LEADER_NOT_AVAILABLE };
    expect(write(partition, { baseSequence: 4, mayOvertake: true })).toEqual(retriable);
    partition.update(image({ replicas: [1, 2], isr: [1, 2], leader: 2, leaderEpoch: 6, partitionEpoch: 1 }));
    partition.update(image({ replicas: [1], isr: [1], leaderEpoch: 7, partitionEpoch: 2 }));
    end();
    expect(write(partition, { baseSequence: 6, mayOvertake: true })).toEqual(retriable);
    expect(write(partition, { baseSequence: 6, mayOvertake: true })).toMatchObject({ kind: "appended" });
  });

  it("is rejected in a stale epoch without asking the coordinator", () => {
    const { partition, end } = alone();
    end({ producerEpoch: 3 });
    expect(partition.verification(sent({ producerEpoch: 2 }))).toBeNull();
    expect(write(partition, { producerEpoch: 2 })).toEqual({
      kind: "refused",
      error: errorCodes.INVALID_PRODUCER_EPOCH,
    });
  });

  it("needs neither verification nor sequence if a local coordinator writes it", () => {
    const { partition } = alone();
    const written = batch({ producerId: 7, producerEpoch: 0, transactional: true });
    expect(partition.append(written, WAIT, () => {})).toMatchObject({ kind: "appended", baseOffset: 0 });
    expect(partition.append(written, WAIT, () => {})).toMatchObject({ kind: "appended", baseOffset: 2 });
    expect(partition.replica.firstUnstableOffset).toBe(0);
  });
});

it("a producer writes nothing else while its transaction is open", () => {
  const { partition, end } = alone();
  write(partition);
  const other = batch(sent({ baseSequence: 2 }));
  expect(partition.append(other, WAIT, () => {})).toEqual(REJECTED);
  end();
  expect(partition.append(other, WAIT, () => {})).toMatchObject({ kind: "appended" });
});

describe("the marker of a transaction", () => {
  it("completes asynchronously once it is committed", () => {
    const { partition, log, endTurn } = fixture();
    const errors: number[] = [];
    const end = {
      producerId: 7,
      producerEpoch: 0,
      coordinatorEpoch: 3,
      result: "commit",
      transactionVersion: 1,
    } as const;
    log.acksEarly = true;
    partition.endTransaction(end, (error) => errors.push(error));
    partition.followerDurable(2, 1);
    endTurn();
    expect(errors).toEqual([]);
    partition.followerDurable(3, 1);
    endTurn();
    expect(errors).toEqual([errorCodes.NONE]);
  });

  it("is rejected by a non-leader, and has an unknown outcome if leadership ends", () => {
    const { partition, endTurn } = fixture();
    const errors: number[] = [];
    const end = {
      producerId: 7,
      producerEpoch: 0,
      coordinatorEpoch: 3,
      result: "commit",
      transactionVersion: 1,
    } as const;
    partition.endTransaction(end, (error) => errors.push(error));
    partition.update(image({ leader: 2, leaderEpoch: 6, partitionEpoch: 1 }));
    partition.endTransaction(end, (error) => errors.push(error));
    expect(errors).toEqual([]);
    endTurn();
    expect(errors).toEqual([errorCodes.NOT_LEADER_OR_FOLLOWER, errorCodes.NOT_LEADER_OR_FOLLOWER]);
  });

  it("has the epoch of its transaction or a later one, and from version 2 on a later one", () => {
    for (const [transactionVersion, producerEpoch, error] of [
      [1, 4, errorCodes.INVALID_PRODUCER_EPOCH],
      [1, 5, errorCodes.NONE],
      [1, 6, errorCodes.NONE],
      [2, 5, errorCodes.INVALID_PRODUCER_EPOCH],
      [2, 6, errorCodes.NONE],
    ] as const) {
      const { partition, end } = alone();
      write(partition, { producerEpoch: 5 });
      expect([transactionVersion, producerEpoch, end({ producerEpoch, transactionVersion })]).toEqual([
        transactionVersion,
        producerEpoch,
        error,
      ]);
    }
  });

  it("may be repeated harmlessly after a coordinator failover (KAFKA-19999)", () => {
    const { partition, end } = alone();
    write(partition);
    const marker = { producerEpoch: 1, transactionVersion: 2, result: "abort" } as const;
    expect([end(marker), end({ ...marker, coordinatorEpoch: 4 })]).toEqual([errorCodes.NONE, errorCodes.NONE]);
    expect(partition.abortedTransactions(0, 100)).toEqual([{ producerId: 7, firstOffset: 0, lastOffset: 2 }]);
    expect(write(partition, { producerEpoch: 1 })).toMatchObject({ kind: "appended" });
    expect(end(marker)).toBe(errorCodes.INVALID_PRODUCER_EPOCH);
  });

  it("is rejected from a fenced coordinator", () => {
    const { end } = alone();
    expect(end({ coordinatorEpoch: 4 })).toBe(errorCodes.NONE);
    expect(end({ coordinatorEpoch: 3 })).toBe(errorCodes.TRANSACTION_COORDINATOR_FENCED);
  });

  it("resets the sequences from version 2 on", () => {
    const { partition, end } = alone();
    write(partition);
    end({ producerEpoch: 1, transactionVersion: 2 });
    const outOfOrder = { kind: "refused", error: errorCodes.OUT_OF_ORDER_SEQUENCE_NUMBER };
    expect(write(partition, { producerEpoch: 1, baseSequence: 2 })).toEqual(outOfOrder);
    expect(write(partition, { producerEpoch: 1 })).toMatchObject({ kind: "appended" });
  });
});

describe("the last stable offset", () => {
  it("stays at the first open transaction, and advances when its marker is committed", () => {
    const { partition, log, end } = alone();
    partition.append(batch(), WAIT, () => {});
    write(partition);
    write(partition, { producerId: 8 });
    log.sync();
    expect([partition.highWatermark, partition.lastStableOffset]).toEqual([6, 2]);
    end();
    expect([partition.highWatermark, partition.lastStableOffset]).toEqual([7, 4]);
    end({ producerId: 8 });
    expect([partition.highWatermark, partition.lastStableOffset]).toEqual([8, 8]);
  });

  it("waits for a marker that another leader may not have", () => {
    const { partition, log, endTurn } = fixture();
    write(partition);
    const end = {
      producerId: 7,
      producerEpoch: 0,
      coordinatorEpoch: 3,
      result: "commit",
      transactionVersion: 1,
    } as const;
    partition.endTransaction(end, () => {});
    log.sync();
    for (const [durable, stable] of [
      [1, 0],
      [2, 0],
      [3, 3],
    ] as const) {
      partition.followerDurable(2, durable);
      partition.followerDurable(3, durable);
      expect([partition.highWatermark, partition.lastStableOffset]).toEqual([durable, stable]);
    }
    endTurn();
  });

  it("is never beyond the high watermark, nor before the start of the log", () => {
    const { partition, log } = alone();
    partition.append(batch(), WAIT, () => {});
    expect(partition.lastStableOffset).toBe(0);
    write(partition);
    log.sync();
    partition.logStart.deleteRecords({ offset: 3, deadlineMs: Number.POSITIVE_INFINITY, done: () => {} });
    expect(partition.lastStableOffset).toBe(3);
  });
});

it("a follower knows the transactions of what it replicated, and forgets what was truncated", () => {
  const leader = alone();
  write(leader.partition);
  leader.end({ result: "abort" });
  write(leader.partition, { baseSequence: 2 });
  const { partition, log } = fixture(image({ leader: 2 }));
  partition.replica.appendAsFollower(leader.log.read({ offset: 0, bytesMax: 1e6 }), () => {});
  log.sync();
  partition.leaderProgress({ highWatermark: 5, logStartOffset: 0 });
  expect([partition.lastStableOffset, partition.abortedTransactions(1, 2)]).toEqual([
    3,
    [{ producerId: 7, firstOffset: 0, lastOffset: 2 }],
  ]);
  partition.replica.truncateTo(2, () => {});
  expect([partition.lastStableOffset, partition.abortedTransactions(0, 5)]).toEqual([0, []]);
});
