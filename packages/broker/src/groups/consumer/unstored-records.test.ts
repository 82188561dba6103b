import { errorCodes } from "@chronik/kafka-protocol";
import { expect, test } from "vitest";
import type { ConsumerGroupRecord } from "./stored-consumer-group.ts";
import { type RecordKey, UnstoredRecords } from "./unstored-records.ts";

/** Each member's id is the number of partitions that it owns. */
function setUp() {
  const written: string[][] = [];
  const callbacks: ((error: number) => void)[] = [];
  const results: string[] = [];
  const recordOf = ({ memberId }: RecordKey): ConsumerGroupRecord => {
    const partitions = new Set(Array.from({ length: Number(memberId) }, (_, i) => i));
    return { kind: "target", groupId: "g", memberId, value: new Map([["t", partitions]]) };
  };
  const records = new UnstoredRecords(recordOf, (batch, done) => {
    written.push(batch.map((record) => ("memberId" in record ? record.memberId : "")));
    callbacks.push(done);
  });
  const store = (name: string, ...memberIds: readonly string[]) => {
    for (const memberId of memberIds) records.touch("target", memberId);
    records.store((isStored) => results.push(`${name} ${isStored}`));
  };
  const callback = (error: number = errorCodes.NONE) => callbacks.shift()!(error);
  return { written, notified: results, store, response: callback };
}

test("splits a large write into batches and succeeds when all are stored", () => {
  const { written, notified: results, store, response: callback } = setUp();
  store("a", "10000", "20000", "30000", "40000");
  expect(written).toEqual([["10000", "20000"], ["30000"], ["40000"]]);
  callback();
  callback();
  expect(results).toEqual([]);
  callback();
  expect(results).toEqual(["a true"]);
});

test("later writes do not succeed until a failed one has been stored", () => {
  const { written, notified: results, store, response: callback } = setUp();
  store("a", "1");
  store("b", "2");
  callback(errorCodes.COORDINATOR_NOT_AVAILABLE);
  store("c", "3");
  store("d");
  expect(written).toEqual([["1"], ["2"], ["1", "3"]]);
  callback();
  callback();
  expect(results).toEqual(["a false", "b false", "c true", "d true"]);
});
