import zlib from "node:zlib";
import { tooLarge } from "../workspace.ts";
import { bounded, type Inflate, inflateAllocating, reusingInflate } from "./inflate.ts";

const FLAG = { headerChecksum: 0x02, extra: 0x04, name: 0x08, comment: 0x10, reserved: 0xe0 } as const;
const HEADER_BYTES = 10;
const TRAILER_BYTES = 8;
/** Go's reader rejects a longer name or comment, counting its terminator. */
const TEXT_BYTES_MAX = 512;

let chosen: Inflate | undefined;

function chosenInflate(): Inflate {
  chosen ??= reusingInflate() ?? inflateAllocating;
  return chosen;
}

/** Decompresses any number of gzip members into a new buffer, and ignores zeros after them. */
export function decompressGzip(input: Uint8Array, bytesMax: number): Uint8Array {
  const output = bounded(bytesMax, (maxOutputLength) => zlib.gunzipSync(input, { maxOutputLength }));
  if (output.length > bytesMax) throw tooLarge(bytesMax);
  return output;
}

/**
 * Decompresses exactly one gzip member (RFC 1952) into reused memory. librdkafka reads only the first member, and
 * franz-go rejects other bytes after it. The header and trailer are parsed here, because `node:zlib` does not report
 * where a member ends.
 */
export function decompressGzipMember(
  input: Uint8Array,
  bytesMax: number,
  inflate: Inflate = chosenInflate(),
): Uint8Array {
  const view = new DataView(input.buffer, input.byteOffset, input.length);
  const start = readHeader(input, view);
  const { output, inputBytes } = inflate(input.subarray(start), bytesMax);
  const end = start + inputBytes;
  if (end + TRAILER_BYTES > input.length) throw truncated();
  if (view.getUint32(end, true) !== zlib.crc32(output) || view.getUint32(end + 4, true) !== output.length) {
    throw new Error("the gzip member has a wrong checksum or size");
  }
  if (end + TRAILER_BYTES < input.length) {
    throw new Error("unexpected bytes after the first gzip member, which not all clients can read");
  }
  return output;
}

/** Returns the position of the DEFLATE stream. */
function readHeader(input: Uint8Array, view: DataView): number {
  if (input.length < HEADER_BYTES + TRAILER_BYTES) throw truncated();
  const flags = input[3]!;
  if (input[0] !== 0x1f || input[1] !== 0x8b || input[2] !== 8 || (flags & FLAG.reserved) !== 0) {
    throw new Error("not a gzip member");
  }
  let at = HEADER_BYTES;
  if ((flags & FLAG.extra) !== 0) at += 2 + view.getUint16(at, true);
  if ((flags & FLAG.name) !== 0) at = skipText(input, at);
  if ((flags & FLAG.comment) !== 0) at = skipText(input, at);
  if (at + TRAILER_BYTES > input.length) throw truncated();
  if ((flags & FLAG.headerChecksum) === 0) return at;
  if (view.getUint16(at, true) !== (zlib.crc32(input.subarray(0, at)) & 0xffff)) {
    throw new Error("the gzip header has a wrong checksum");
  }
  return at + 2;
}

function skipText(input: Uint8Array, at: number): number {
  const length = input.subarray(at, at + TEXT_BYTES_MAX).indexOf(0);
  if (length < 0) throw new Error("the name or comment in the gzip header is truncated or too long");
  return at + length + 1;
}

function truncated(): Error {
  return new Error("the gzip member is truncated");
}
