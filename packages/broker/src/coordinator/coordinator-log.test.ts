import { errorCodes } from "@chronik/kafka-protocol";
import { WalError } from "@chronik/wal";
import { describe, expect, it } from "vitest";
import { NO_LEADER } from "../metadata/image.ts";
import type { TransactionEnd } from "../partitions/replica/transactions/transaction-end.ts";
import { ManualTurns } from "../testing/turns.ts";
import type { VerifiedProducer } from "./ports.ts";
import { image, onlyReplica } from "./testing/only-replica.ts";

const RECORDS = [{ key: new Uint8Array(4), value: new Uint8Array(4) }];
const AT = { partition: 0, leaderEpoch: 5 };

const PRODUCER = { producerId: 7, producerEpoch: 2 };
const END: TransactionEnd = {
  producerId: 7,
  producerEpoch: 3,
  coordinatorEpoch: 4,
  result: "commit",
  transactionVersion: 2,
};

function fixture() {
  const { settle, coordinatorLog, ...replica } = onlyReplica(new ManualTurns());
  /** Returns the results reported by the end of the event loop turn. */
  const results = (call: (done: (error: number) => void) => void) => {
    const errors: number[] = [];
    call((error) => errors.push(error));
    settle();
    return errors;
  };
  const append = (producer?: VerifiedProducer) => results((done) => coordinatorLog.append(AT, RECORDS, done, producer));
  const end = (fields: Partial<TransactionEnd> = {}) =>
    results((done) => coordinatorLog.appendEnd(AT, { ...END, ...fields }, done));
  return { ...replica, coordinatorLog, append, end };
}

describe("the coordinator log", () => {
  it("reports a committed append", () => {
    expect(fixture().append()).toEqual([errorCodes.NONE]);
  });

  it("does not treat a full disk as loss of leadership, and recovers when space is free", () => {
    const { log, append } = fixture();
    log.refusal = new WalError("diskFull", "disk full");
    expect(append()).toEqual([errorCodes.NOT_ENOUGH_REPLICAS]);
    log.refusal = null;
    expect(append()).toEqual([errorCodes.NONE]);
  });

  it("reports a failed log", () => {
    const { log, append } = fixture();
    log.refusal = new WalError("partitionOffline", "broken");
    expect(append()).toEqual([errorCodes.KAFKA_STORAGE_ERROR]);
  });

  it("reports the loss of leadership", () => {
    const { partition, append } = fixture();
    partition.update(image({ leader: NO_LEADER, leaderEpoch: 6 }));
    expect(append()).toEqual([errorCodes.NOT_LEADER_OR_FOLLOWER]);
  });
});

describe("a transaction in the coordinator log", () => {
  it("is read as it was written", () => {
    const { coordinatorLog, append, end } = fixture();
    append();
    const verification = coordinatorLog.verification(AT, PRODUCER);
    expect(verification).not.toBeNull();
    expect(append({ ...PRODUCER, verification })).toEqual([errorCodes.NONE]);
    expect(coordinatorLog.verification(AT, PRODUCER)).toBeNull();
    expect(append({ ...PRODUCER, verification: null })).toEqual([errorCodes.NONE]);
    expect(end()).toEqual([errorCodes.NONE]);
    const { transactionVersion: _, ...logged } = END;
    expect(coordinatorLog.read(0, 0)).toEqual({
      batches: [
        { kind: "records", baseOffset: expect.any(Number), records: RECORDS, producer: null },
        { kind: "records", baseOffset: expect.any(Number), records: RECORDS, producer: PRODUCER },
        { kind: "records", baseOffset: expect.any(Number), records: RECORDS, producer: PRODUCER },
        { kind: "end", end: logged },
      ],
      nextOffset: 4,
    });
  });

  it("cannot be opened with a verification from before the producer's last marker (KAFKA-14402)", () => {
    const { coordinatorLog, append, end } = fixture();
    const verification = coordinatorLog.verification(AT, PRODUCER);
    end({ producerEpoch: PRODUCER.producerEpoch, transactionVersion: 1 });
    expect(append({ ...PRODUCER, verification })).toEqual([errorCodes.INVALID_TXN_STATE]);
  });

  it("rejects records from an old epoch", () => {
    const { coordinatorLog, append, end } = fixture();
    append({ ...PRODUCER, verification: coordinatorLog.verification(AT, PRODUCER) });
    end();
    expect(append({ ...PRODUCER, verification: null })).toEqual([errorCodes.INVALID_PRODUCER_EPOCH]);
    expect(end({ producerEpoch: 1 })).toEqual([errorCodes.INVALID_PRODUCER_EPOCH]);
    expect(end({ coordinatorEpoch: 3 })).toEqual([errorCodes.TRANSACTION_COORDINATOR_FENCED]);
  });

  it("is not ended by a deposed leader, and a full disk does not count as loss of leadership", () => {
    const { log, partition, coordinatorLog, append, end } = fixture();
    append({ ...PRODUCER, verification: coordinatorLog.verification(AT, PRODUCER) });
    log.refusal = new WalError("diskFull", "disk full");
    expect(end()).toEqual([errorCodes.NOT_ENOUGH_REPLICAS]);
    log.refusal = null;
    partition.update(image({ leaderEpoch: 6 }));
    expect(end()).toEqual([errorCodes.NOT_LEADER_OR_FOLLOWER]);
  });
});
