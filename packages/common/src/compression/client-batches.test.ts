import { createHash } from "node:crypto";
import { gunzipSync } from "node:zlib";
import { decodeRecords } from "@chronik/kafka-protocol";
import { decompressFrameSync } from "lz4-napi";
import { uncompressSync } from "snappy";
import { describe, expect, it } from "vitest";
import { nodeDecompression } from "./decompression.ts";
import { CLIENT_BATCHES, type ClientBatch } from "./testing/client-batches.ts";

const { decompress, decompressTransient } = nodeDecompression;
const LIMIT = 1_000_000;
const sha256 = (bytes: Uint8Array): string => createHash("sha256").update(bytes).digest("hex");

/** Returns the hash of the result, or the kind of the error. */
function outcome(work: () => Uint8Array): string {
  try {
    return sha256(work());
  } catch (error) {
    return error instanceof RangeError ? "too large" : "rejected";
  }
}

describe.each(CLIENT_BATCHES)("$codec from $client, $content", ({ codec, batch, payload, plainBytes, ...expected }) => {
  it("is read up to an exact limit", () => {
    for (const read of [decompress, decompressTransient]) {
      for (const limit of [0, 1, plainBytes - 1]) expect(outcome(() => read(codec, payload, limit))).toBe("too large");
      for (const limit of [plainBytes, Infinity]) expect(sha256(read(codec, payload, limit))).toBe(expected.sha256);
    }
    const records = decodeRecords(batch, 0, { compression: nodeDecompression });
    expect(records).toHaveLength(expected.content === "small" ? 3 : 20);
  });

  it("is read from a view of shared memory, which stays unchanged", () => {
    const view = new Uint8Array(new SharedArrayBuffer(payload.length + 10)).fill(0xff).subarray(3, -7);
    view.set(payload);
    for (const read of [decompress, decompressTransient])
      expect(sha256(read(codec, view, LIMIT))).toBe(expected.sha256);
    expect(payload.equals(view)).toBe(true);
  });
});

/** Another implementation, if one is installed. The package `snappy` cannot read snappy-java's framing. */
function otherDecoder({ codec, payload }: ClientBatch): ((bytes: Buffer) => Uint8Array) | null {
  if (codec === "gzip") return gunzipSync;
  if (codec === "lz4") return decompressFrameSync;
  return codec === "snappy" && payload[1] !== 0x53 ? (bytes) => uncompressSync(bytes) as Buffer : null;
}

describe.each(CLIENT_BATCHES.filter(({ content }) => content === "small"))("corrupt $codec from $client", (fixture) => {
  const { codec, payload } = fixture;

  it("is rejected if truncated at any length, although the memory still holds the rest", () => {
    for (let length = 0; length < payload.length; length++) {
      expect(sha256(decompressTransient(codec, payload, LIMIT))).toBe(fixture.sha256);
      const result = outcome(() => decompressTransient(codec, payload.subarray(0, length), LIMIT));
      expect(result, `${length} bytes`).toBe("rejected");
    }
  });

  it("is rejected if a byte follows", () => {
    for (const byte of [0, 1]) {
      expect(outcome(() => decompressTransient(codec, Uint8Array.of(...payload, byte), LIMIT))).toBe("rejected");
    }
  });

  it("with a flipped bit, is rejected or read as other decoders read it, whatever the memory held", () => {
    const other = otherDecoder(fixture);
    const filler = CLIENT_BATCHES.find((one) => one.codec === codec && one.content === "blocks")!;
    // Every bit of the headers, and then every third one.
    for (let bit = 0; bit < payload.length * 8; bit += bit < 256 ? 1 : 3) {
      const bytes = Buffer.from(payload);
      bytes[bit >> 3]! ^= 1 << (bit & 7);
      decompressTransient(codec, payload, LIMIT);
      const result = outcome(() => decompressTransient(codec, bytes, LIMIT));
      if (result === "rejected" || result === "too large") continue;
      decompressTransient(codec, filler.payload, LIMIT);
      expect(sha256(decompress(codec, bytes, LIMIT)), `bit ${bit}`).toBe(result);
      if (other !== null) expect(sha256(other(bytes)), `bit ${bit}`).toBe(result);
    }
  });
});
