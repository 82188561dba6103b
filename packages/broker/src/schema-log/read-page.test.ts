import { gunzipSync, gzipSync } from "node:zlib";
import { type Compression, encodeBatch, readBatches, recompressBatch, stampBaseOffset } from "@chronik/kafka-protocol";
import { expect, test } from "vitest";
import { readPage } from "./read-page.ts";

const compression: Compression = {
  compress: (_, bytes) => gzipSync(bytes),
  decompress: (_, bytes) => gunzipSync(bytes),
};

/** Returns a compressed batch of two records of 1,000 bytes each. */
function batchAt(baseOffset: number): Uint8Array {
  const record = { timestamp: 0, key: null, value: new Uint8Array(1000) };
  const plain = encodeBatch({ records: [record, record] });
  const batch = recompressBatch(plain, [...readBatches(plain)][0]!.header, { codec: "gzip", compression });
  stampBaseOffset(batch, 0, baseOffset);
  return batch;
}

test("a page starts inside a batch, crosses gaps, and is limited by its decompressed size", () => {
  const bytes = Buffer.concat([0, 10, 20].map(batchAt));
  const partition = { replica: { read: () => bytes }, abortedTransactions: () => [] };
  const { records, nextOffset } = readPage(partition, { offset: 1, endOffset: 22, bytesMax: 3000 }, compression);
  expect(records.map(({ offset }) => offset)).toEqual([1, 10, 11]);
  expect(nextOffset).toBe(12);
});
