import { gunzipSync } from "node:zlib";
import { readBatchHeader, verifyBatchCrc } from "@chronik/kafka-protocol";
import { expect, test } from "vitest";
import { CODECS, EVENTS_PER_BATCH, readEventBatch } from "./compressed.ts";

const NOW_MS = 1_900_000_000_000;
const HEADER_BYTES = 61;
const CODEC_IDS = { gzip: 1, Snappy: 2, LZ4: 3, zstd: 4 };

test.each(CODECS)("the %s batch is valid, current and compressed", (codec) => {
  const batch = readEventBatch(codec, NOW_MS);
  const header = { attributes: CODEC_IDS[codec], lastOffsetDelta: EVENTS_PER_BATCH - 1, maxTimestamp: NOW_MS };
  expect(readBatchHeader(batch)).toMatchObject({ header: { ...header, sizeBytes: batch.length } });
  expect(verifyBatchCrc(batch)).toBe(true);
  expect(batch.length).toBeLessThan(42_000);
});

test("the records have 115 KB before compression", () => {
  expect(Math.round(gunzipSync(readEventBatch("gzip", NOW_MS).subarray(HEADER_BYTES)).length / 1000)).toBe(115);
});
