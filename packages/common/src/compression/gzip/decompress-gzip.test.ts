import { crc32, gzipSync } from "node:zlib";
import { describe, expect, it } from "vitest";
import { decompressGzip, decompressGzipMember } from "./decompress-gzip.ts";
import { inflateAllocating, reusingInflate } from "./inflate.ts";

const member = gzipSync("chronik");
const text = (bytes: Uint8Array): string => Buffer.from(bytes).toString();

it("reuses a zlib context on this version of Node.js", () => {
  expect(reusingInflate()).not.toBeNull();
});

it("does not use private members that are missing or behave differently", () => {
  const inert = { _handle: { reset() {}, writeSync() {} }, _writeState: new Uint32Array(2) };
  for (const stream of [{}, { _handle: {} }, inert]) expect(reusingInflate(stream)).toBeNull();
});

describe.each([
  ["a reused context", reusingInflate()!],
  ["the public API", inflateAllocating],
])("with %s", (_, inflate) => {
  const read = (bytes: Uint8Array, bytesMax = 100): string => text(decompressGzipMember(bytes, bytesMax, inflate));

  it("stops at the limit, and works after an error", () => {
    expect(() => read(member, 6)).toThrow(RangeError);
    expect(() => read(member.subarray(0, -1))).toThrow("truncated");
    expect(() => read(Buffer.from(member).fill(0xff, 10))).toThrow("invalid block type");
    expect(read(member, 7)).toBe("chronik");
  });

  it("rejects further members and padding, which are still read from stored batches", () => {
    for (const parts of [
      [member, gzipSync("")],
      [gzipSync(""), member],
      [member, Buffer.alloc(3)],
    ]) {
      expect(() => read(Buffer.concat(parts))).toThrow("after the first gzip member");
      expect(text(decompressGzip(Buffer.concat(parts), 100))).toBe("chronik");
    }
  });

  it("reads the optional fields of the header, and verifies its checksum", () => {
    const header = Buffer.concat([member.subarray(0, 10), Buffer.from("\x02\0xyname\0comment\0")]);
    header[3] = 0x1e;
    const sum = crc32(header);
    const withSum = (low: number): Buffer => Buffer.concat([header, Uint8Array.of(low, sum >> 8), member.subarray(10)]);
    expect(read(withSum(sum))).toBe("chronik");
    expect(() => read(withSum(sum ^ 1))).toThrow("wrong checksum");
  });
});
