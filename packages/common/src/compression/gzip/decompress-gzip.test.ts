import zlib, { crc32, gzipSync } from "node:zlib";
import { expect, it, onTestFinished, vi } from "vitest";
import { decompressGzip } from "./decompress-gzip.ts";

const member = gzipSync("chronik");
const text = (bytes: Uint8Array): string => Buffer.from(bytes).toString();
const read = (bytes: Uint8Array, bytesMax = 100): string => text(decompressGzip(bytes, bytesMax, true));

it("stops at the limit, and works after an error", () => {
  expect(() => read(member, 6)).toThrow(RangeError);
  expect(() => read(member.subarray(0, -1))).toThrow("unexpected end");
  expect(() => read(Buffer.from(member).fill(0xff, 10))).toThrow("invalid block type");
  expect(read(member, 7)).toBe("chronik");
});

it("allocates the declared size at once, but no more than the input or the limit allows", () => {
  const spy = vi.spyOn(zlib, "gunzipSync");
  onTestFinished(() => spy.mockRestore());
  const large = gzipSync(Buffer.alloc(1_000_000, "chronik"));
  const claiming = Buffer.from(member).fill(0x7f, member.length - 4);
  expect(decompressGzip(large, 2 ** 28, true)).toHaveLength(1_000_000);
  expect(() => read(large, 50_000)).toThrow(RangeError);
  expect(() => read(claiming, 2 ** 28)).toThrow("incorrect length");
  expect(spy.mock.calls.map(([, options]) => options!.chunkSize)).toEqual([
    1_000_001,
    50_001,
    member.length * 1032 + 1,
  ]);
});

it("rejects further members and padding, which are still read from stored batches", () => {
  for (const parts of [
    [member, gzipSync("")],
    [gzipSync(""), member],
    [member, Buffer.alloc(3)],
  ]) {
    expect(() => read(Buffer.concat(parts))).toThrow("Trailing junk");
    expect(text(decompressGzip(Buffer.concat(parts), 100, false))).toBe("chronik");
  }
});

it("reads the optional fields of the header, and verifies its checksum", () => {
  const header = Buffer.concat([member.subarray(0, 10), Buffer.from("\x02\0xyname\0comment\0")]);
  header[3] = 0x1e;
  const sum = crc32(header);
  const withSum = (low: number): Buffer => Buffer.concat([header, Uint8Array.of(low, sum >> 8), member.subarray(10)]);
  expect(read(withSum(sum))).toBe("chronik");
  expect(() => read(withSum(sum ^ 1))).toThrow("header crc mismatch");
});

it.each([
  ["name", 0x08],
  ["comment", 0x10],
])("rejects a %s of 512 bytes, which is still read from stored batches", (_, flag) => {
  const withText = (length: number): Buffer => {
    const header = Buffer.from(member.subarray(0, 10)).fill(flag, 3, 4);
    return Buffer.concat([header, Buffer.from(`${"a".repeat(length)}\0`), member.subarray(10)]);
  };
  expect(read(withText(511))).toBe("chronik");
  expect(() => read(withText(512))).toThrow("too long");
  expect(text(decompressGzip(withText(512), 100, false))).toBe("chronik");
});
