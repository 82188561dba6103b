import { expect, it } from "vitest";
import { stampExactTimestamp } from "./batch-header.ts";
import { encodeBatch } from "./encode-batch.ts";
import { decodeRecords } from "./record.ts";

it("decodes timestamps beyond 2^53 exactly on request", () => {
  const base = 2n ** 60n + 1n;
  const batch = encodeBatch({
    records: [0, -3, -(2 ** 60)].map((timestamp) => ({ timestamp, key: null, value: null })),
  });
  stampExactTimestamp(batch, base);
  const decoded = decodeRecords(batch, 0, { lossless: true });
  expect(decoded.map(({ timestamp, exactTimestamp }) => exactTimestamp ?? timestamp)).toEqual([base, base - 3n, 1]);
  expect(decodeRecords(batch)[0]).not.toHaveProperty("exactTimestamp");
});

it("returns the bytes of a header key that is not UTF-8 on request", () => {
  const malformed = { key: "\ufffd", keyBytes: Uint8Array.of(0xf0, 0x9f, 0x98), value: null };
  const genuine = { key: "\ufffd", value: null };
  const batch = encodeBatch({ records: [{ timestamp: 0, key: null, value: null, headers: [malformed, genuine] }] });
  expect(decodeRecords(batch, 0, { lossless: true })[0]!.headers).toEqual([malformed, genuine]);
  expect(decodeRecords(batch)[0]!.headers).toEqual([genuine, genuine]);
});
