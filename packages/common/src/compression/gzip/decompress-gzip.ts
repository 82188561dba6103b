import zlib from "node:zlib";
import { decompressWithZlib } from "../node-zlib.ts";

const FLAG = { extra: 0x04, name: 0x08, comment: 0x10 } as const;
const FLAGS_AT = 3;
const HEADER_BYTES = 10;
const TRAILER_BYTES = 8;
/** Go's reader rejects a longer name or comment, counting its terminator. */
const TEXT_BYTES_MAX = 512;
/** The densest code is a match of 258 bytes, which takes two bits. */
const RATIO_MAX = 258 * 4;

/**
 * Decompresses gzip members (RFC 1952), and ignores zeros after them.
 *
 * @param isStrict Accepts only one member with nothing after it, because librdkafka reads only the first and franz-go
 * rejects other bytes. Also rejects a long name or comment.
 * @throws RangeError if the result would exceed `bytesMax`, or Error if the input is not gzip.
 */
export function decompressGzip(input: Uint8Array, bytesMax: number, isStrict: boolean): Uint8Array {
  if (input.length < HEADER_BYTES + TRAILER_BYTES) throw new Error("the gzip member is truncated");
  const view = new DataView(input.buffer, input.byteOffset, input.length);
  if (isStrict) checkHeaderTexts(input, view);
  // A member ends with its uncompressed size.
  const expectedBytes = Math.min(view.getUint32(input.length - 4, true), input.length * RATIO_MAX);
  return decompressWithZlib(zlib.gunzipSync, input, { bytesMax, expectedBytes, rejectGarbageAfterEnd: isStrict });
}

function checkHeaderTexts(input: Uint8Array, view: DataView): void {
  const flags = input[FLAGS_AT]!;
  let at = HEADER_BYTES;
  if ((flags & FLAG.extra) !== 0) at += 2 + view.getUint16(at, true);
  if ((flags & FLAG.name) !== 0) at = skipText(input, at);
  if ((flags & FLAG.comment) !== 0) skipText(input, at);
}

function skipText(input: Uint8Array, at: number): number {
  const length = input.subarray(at, at + TEXT_BYTES_MAX).indexOf(0);
  if (length < 0) throw new Error("the name or comment in the gzip header is truncated or too long");
  return at + length + 1;
}
