import { encodeBatch, type RecordInput } from "@chronik/kafka-protocol";
import { expect, it } from "vitest";
import { batchesIn, type MarkedPartition } from "./marked-batches.ts";

function record(value: string): RecordInput {
  return { timestamp: 1, key: null, value: Buffer.from(value) };
}

it("reports undecodable batches, skips control batches, and marks aborted records", () => {
  const garbage = { compress: () => Buffer.from("no gzip"), decompress: () => new Uint8Array(0) };
  const transaction = { transactional: true, producerId: 7, producerEpoch: 0 };
  const batches = [
    encodeBatch({ baseOffset: 0, records: [record("a"), record("b")] }),
    encodeBatch({ baseOffset: 2, records: [record("c")], compression: { codec: "gzip", with: garbage } }),
    encodeBatch({ ...transaction, baseOffset: 3, baseSequence: 0, records: [record("d")] }),
    encodeBatch({ ...transaction, baseOffset: 4, control: true, records: [record("abort")] }),
    encodeBatch({ ...transaction, baseOffset: 5, baseSequence: 1, records: [record("e")] }),
  ];
  const found = { records: Buffer.concat(batches), abortedTransactions: [{ producerId: 7, firstOffset: 3 }] };
  const read = [...batchesIn(found as unknown as MarkedPartition, 1)];
  expect(
    read.map(({ records, nextOffset }) => [records.map(({ value }) => Buffer.from(value!).toString()), nextOffset]),
  ).toEqual([
    [["b"], 2],
    [[], 3],
    [["d"], 4],
    [[], 5],
    [["e"], 6],
  ]);
  expect(read.map(({ unreadableCount }) => unreadableCount)).toEqual([0, 1, 0, 0, 0]);
  const marks = read.flatMap(({ records }) => records.map(({ transaction }) => transaction));
  expect(marks).toEqual([undefined, "aborted", undefined]);
});
