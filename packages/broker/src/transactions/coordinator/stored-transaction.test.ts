import { transactionLogKey } from "@chronik/kafka-protocol";
import * as fc from "fast-check";
import { describe, expect, it } from "vitest";
import { CoordinatorError } from "../../coordinator/coordinator-error.ts";
import { decodeTransaction, encodeTransaction } from "./stored-transaction.ts";
import { ongoing, transaction } from "./testing/metadata.ts";
import { STATUSES, type TransactionStatus } from "./transaction-metadata.ts";

function hex(bytes: Uint8Array | null): string | null {
  return bytes === null ? null : Buffer.from(bytes).toString("hex");
}

describe("in Kafka's own format", () => {
  const open = ongoing({ previousProducerId: 6, transactionVersion: 2, updatedMs: 1001 });

  it("an open transaction", () => {
    const { key, value } = encodeTransaction({ transactionalId: "x", value: open });
    expect(hex(key)).toBe("0000" + "000178");
    const fields = "0000000000000007" + "0003" + "0000ea60" + "01";
    const partitions = "02" + "0274" + "02" + "00000000" + "00";
    const times = "00000000000003e9" + "00000000000003e8";
    const tagged = "02" + "0008" + "0000000000000006" + "0202" + "0002";
    expect(hex(value)).toBe(`0001${fields}${partitions}${times}${tagged}`);
  });

  it("is read in the format of Kafka versions without transaction.version", () => {
    const key = transactionLogKey.encode({ transactionalId: "x" });
    const fields = "0000000000000007" + "0003" + "0000ea60" + "00" + "ffffffff";
    const value = Uint8Array.fromHex(`0000${fields}00000000000003e8ffffffffffffffff`);
    expect(decodeTransaction({ key, value })).toEqual({ transactionalId: "x", value: transaction() });
  });

  it("a tombstone", () => {
    const stored = { transactionalId: "x", value: null };
    expect(encodeTransaction(stored)).toEqual({ key: transactionLogKey.encode(stored), value: null });
    expect(decodeTransaction(encodeTransaction(stored))).toEqual(stored);
  });
});

it("round-trips, except for the last epoch, for which Kafka has no field", () => {
  const id = fc.maxSafeNat();
  const partitions = fc
    .dictionary(fc.string({ minLength: 1 }), fc.uniqueArray(fc.nat(), { minLength: 1 }))
    .map((topics) => new Map(Object.entries(topics).map(([topic, ids]) => [topic, new Set(ids)])));
  const metadata = fc.record({
    status: fc.constantFrom(...(Object.keys(STATUSES) as TransactionStatus[]).filter((name) => name !== "Empty")),
    producerId: id,
    producerEpoch: fc.nat(32_767),
    previousProducerId: id,
    nextProducerId: id,
    lastProducerEpoch: fc.constant(-1),
    timeoutMs: fc.nat(),
    partitions,
    startedMs: id,
    updatedMs: id,
    transactionVersion: fc.nat(2),
  });
  fc.assert(
    fc.property(fc.string(), metadata, (transactionalId, value) => {
      const stored = { transactionalId, value };
      expect(decodeTransaction(encodeTransaction(stored))).toEqual(stored);
    }),
  );
});

it("skips unknown record types and reports corrupt records", () => {
  const { key, value } = encodeTransaction({ transactionalId: "x", value: transaction() });
  expect(decodeTransaction({ key: new Uint8Array([0, 9, 0]), value })).toBeNull();
  expect(() => decodeTransaction({ key, value: value!.subarray(0, 9) })).toThrow(CoordinatorError);
  const unknownStatus = value!.slice();
  unknownStatus[16] = 99;
  expect(() => decodeTransaction({ key, value: unknownStatus })).toThrow("unknown status 99");
});
