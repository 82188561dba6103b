import { gunzipSync, gzipSync } from "node:zlib";
import { describe, expect, it } from "vitest";
import { readBatchHeader, verifyBatchCrc } from "./batch-header.ts";
import type { Compression } from "./compression.ts";
import { encodeBatch } from "./encode-batch.ts";
import { recompressBatch } from "./recompress-batch.ts";
import { decodeRecords } from "./record.ts";

const compression: Compression = {
  compress: (_, bytes) => gzipSync(bytes),
  decompress: (_, bytes) => gunzipSync(bytes),
};

const headerOf = (batch: Uint8Array) => {
  const read = readBatchHeader(batch);
  if (!read.ok) throw new Error(read.problem);
  return read.header;
};

describe("recompressBatch", () => {
  const records = [1, 2, 3].map((timestamp) => ({ timestamp, key: null, value: new Uint8Array(500).fill(timestamp) }));
  const plain = encodeBatch({ records, baseOffset: 70, producerId: 5, producerEpoch: 1, baseSequence: 9 });
  const recompress = (batch: Uint8Array, codec: "none" | "gzip") =>
    recompressBatch(batch, headerOf(batch), { codec, compression });

  it("changes how records are stored, and nothing else", () => {
    const packed = recompress(plain, "gzip");
    expect(packed.length).toBeLessThan(plain.length / 2);
    expect(verifyBatchCrc(packed)).toBe(true);
    const { attributes, crc, batchLength, sizeBytes, ...rest } = headerOf(packed);
    expect(headerOf(plain)).toMatchObject(rest);
    expect(attributes).toBe(1);
    expect(decodeRecords(packed, 0, { compression })).toEqual(decodeRecords(plain));
    expect(recompress(packed, "none")).toEqual(plain);
  });

  it("returns a batch that already uses the codec, and throws on unreadable records", () => {
    expect(recompress(plain, "none")).toBe(plain);
    const broken = recompress(plain, "gzip").fill(9, 70);
    expect(() => recompress(broken, "none")).toThrow("gzip failed");
  });
});
