import { tooLarge } from "../too-large.ts";
import { LAST_LITERALS, LAST_MATCH_BYTES } from "./block-format.ts";
import { Lz4Error } from "./lz4-error.ts";
import { Workspace } from "./workspace.ts";
import { xxhash32 } from "./xxhash32.ts";

const MAGIC = 0x184d2204;
const FLAG = {
  version: 0b1100_0000,
  independent: 0b0010_0000,
  blockChecksum: 0b0001_0000,
  contentSize: 0b0000_1000,
  contentChecksum: 0b0000_0100,
  reserved: 0b0000_0010,
  dictionary: 0b0000_0001,
} as const;
const VERSION_1 = 0b0100_0000;
const FLAGS_AT = 4;
const BLOCK_SIZE_AT = 5;
const CONTENT_SIZE_AT = 6;
/** Larger than any batch. Stops a length from overflowing 32 bits. */
const LENGTH_MAX = 2 ** 30;
const OUT_OF_SPACE = -1;

/**
 * Decompresses an LZ4 frame (lz4_Frame_format.md of lz4/lz4) into a {@link Workspace}.
 *
 * @param isStrict Also rejects what the decoder of any Kafka client rejects: a wrong checksum or content size, reserved
 * bits, an empty or oversized block, a match too close to the end of a block, and bytes after the frame.
 * @throws Lz4Error if the input is not an LZ4 frame, or RangeError if the result would exceed `bytesMax`.
 */
export function decompressLz4(input: Uint8Array, bytesMax: number, isStrict: boolean): Uint8Array {
  const space = new Workspace(input);
  const { start } = space;
  const endMax = start + bytesMax;
  let at = readHeader(space, isStrict);
  const flags = space.bytes[FLAGS_AT]!;
  // 4 to 7 stand for 64 KiB to 4 MiB.
  const blockBytesMax = isStrict ? 1 << (8 + 2 * (space.bytes[BLOCK_SIZE_AT]! >> 4)) : LENGTH_MAX;
  const isIndependent = isStrict && (flags & FLAG.independent) !== 0;
  let out = start;
  for (let header = readInt32(space, at); header !== 0; header = readInt32(space, at)) {
    at += 4;
    const sizeBytes = header & 0x7fff_ffff;
    const blockEnd = at + sizeBytes;
    if (blockEnd > start) throw truncated();
    let end: number;
    for (;;) {
      const limit = Math.min(space.end, endMax);
      if (header < 0) end = copyBlock(space, at, blockEnd, out, limit);
      else end = decompressBlock(space, at, blockEnd, out, limit, isIndependent ? out : start, isStrict, blockBytesMax);
      if (end !== OUT_OF_SPACE) break;
      if (limit - out >= blockBytesMax) throw invalidBlockSize();
      if (limit === endMax) throw tooLarge(bytesMax);
      space.grow(out, endMax);
    }
    // Java takes an empty block for the end of the frame.
    if (isStrict && (end === out || Math.max(sizeBytes, end - out) > blockBytesMax)) throw invalidBlockSize();
    const hasChecksum = (flags & FLAG.blockChecksum) !== 0;
    if (isStrict && hasChecksum) verifyChecksum(space, at, blockEnd, blockEnd);
    at = hasChecksum ? blockEnd + 4 : blockEnd;
    out = end;
  }
  if (isStrict) verifyEnd(space, at + 4, out);
  return space.bytes.subarray(start, out);
}

/** Returns the position of the first block. */
function readHeader(space: Workspace, isStrict: boolean): number {
  const { bytes, view, start } = space;
  if (readInt32(space, 0) !== MAGIC) throw new Lz4Error("not an LZ4 frame");
  if (start <= FLAGS_AT) throw truncated();
  const flags = bytes[FLAGS_AT]!;
  if ((flags & FLAG.version) !== VERSION_1) throw new Lz4Error("unknown version of the LZ4 frame format");
  if ((flags & FLAG.dictionary) !== 0) throw new Lz4Error("this LZ4 frame needs a dictionary");
  const checksumAt = CONTENT_SIZE_AT + ((flags & FLAG.contentSize) === 0 ? 0 : 8);
  if (start <= checksumAt) throw truncated();
  if (!isStrict) return checksumAt + 1;
  if ((flags & FLAG.reserved) !== 0 || (bytes[BLOCK_SIZE_AT]! & 0b1100_1111) !== 0b0100_0000) {
    throw new Lz4Error("the LZ4 frame header has a reserved value");
  }
  if (((xxhash32(view, FLAGS_AT, checksumAt) >> 8) & 0xff) !== bytes[checksumAt]) throw wrongChecksum();
  return checksumAt + 1;
}

/** Checks the input from `at`, which follows the end mark, and the output, which ends at `out`. */
function verifyEnd(space: Workspace, at: number, out: number): void {
  const { bytes, view, start } = space;
  const flags = bytes[FLAGS_AT]!;
  if ((flags & FLAG.contentSize) !== 0 && view.getBigUint64(CONTENT_SIZE_AT, true) !== BigInt(out - start)) {
    throw new Lz4Error("the LZ4 frame does not have the size that it declares");
  }
  const hasChecksum = (flags & FLAG.contentChecksum) !== 0;
  if (hasChecksum) verifyChecksum(space, start, out, at);
  if ((hasChecksum ? at + 4 : at) !== start) throw new Lz4Error("unexpected bytes after the LZ4 frame");
}

function copyBlock({ bytes }: Workspace, at: number, end: number, out: number, limit: number): number {
  if (end - at > limit - out) return OUT_OF_SPACE;
  bytes.copyWithin(out, at, end);
  return out + end - at;
}

/**
 * Decodes the sequences of literals and matches from `at` to `end` (lz4_Block_format.md). Returns the end of the
 * output, or OUT_OF_SPACE if that would be after `limit`. A match may reach back to `floor`.
 *
 * Copies move eight bytes at a time, and overwrite up to 15 bytes after their end. V8 compiles `getBigInt64` with
 * `setBigInt64` to one load and one store; a float could change the bits of a NaN. The usual path through the loop
 * calls no function and reads no constant of the module, which together would take a fifth more time.
 */
function decompressBlock(
  { view }: Workspace,
  at: number,
  end: number,
  out: number,
  limit: number,
  floor: number,
  isStrict: boolean,
  blockBytesMax: number,
): number {
  const first = out;
  // `| 0` lets V8 keep the positions in 32-bit registers, without checks for overflow.
  at |= 0;
  end |= 0;
  out |= 0;
  limit |= 0;
  floor |= 0;
  const lengthMax = LENGTH_MAX | 0;
  let matchAt = -1;
  while (at < end) {
    const token = view.getUint8(at);
    at = (at + 1) | 0;
    let length = token >> 4;
    // A nibble of 15 is followed by bytes to add, up to and including the first that is not 255.
    if (length === 15) {
      for (let more = 255; more === 255 && length < lengthMax; length = (length + more) | 0) {
        if (at === end) throw truncated();
        more = view.getUint8(at++);
      }
    }
    if (length > ((end - at) | 0)) throw truncated();
    if (length > ((limit - out) | 0)) return OUT_OF_SPACE;
    // Copying even if there is no literal avoids a branch that the CPU cannot predict.
    view.setBigInt64(out, view.getBigInt64(at, true), true);
    for (let done = 8; done < length; done = (done + 16) | 0) {
      view.setBigInt64((out + done) | 0, view.getBigInt64((at + done) | 0, true), true);
      view.setBigInt64((out + done + 8) | 0, view.getBigInt64((at + done + 8) | 0, true), true);
    }
    at = (at + length) | 0;
    out = (out + length) | 0;
    if (((end - at) | 0) < 2) {
      if (at !== end) throw truncated();
      const isMatchLate =
        matchAt >= 0 && (length < LAST_LITERALS || matchAt - first > blockBytesMax - LAST_MATCH_BYTES);
      if (isStrict && (isMatchLate || (token & 15) !== 0)) throw invalidBlockEnd();
      return out;
    }
    const distance = view.getUint16(at, true);
    at = (at + 2) | 0;
    // A match has at least four bytes.
    length = (token & 15) + 4;
    if (length === 15 + 4) {
      for (let more = 255; more === 255 && length < lengthMax; length = (length + more) | 0) {
        if (at === end) throw truncated();
        more = view.getUint8(at++);
      }
    }
    if (distance === 0 || distance > ((out - floor) | 0))
      throw new Lz4Error("an LZ4 match points to before the first byte");
    if (length > ((limit - out) | 0)) return OUT_OF_SPACE;
    matchAt = out;
    const matchEnd = (out + length) | 0;
    let from = (out - distance) | 0;
    if (distance < 8) {
      // Repeats the pattern until a multiple of its length covers eight bytes.
      for (let done = 0; done < 8; done++) view.setUint8(out + done, view.getUint8(from + done));
      out = (out + 8) | 0;
      from = (from + (8 % distance)) | 0;
    }
    while (out < matchEnd) {
      view.setBigInt64(out, view.getBigInt64(from, true), true);
      view.setBigInt64((out + 8) | 0, view.getBigInt64((from + 8) | 0, true), true);
      from = (from + 16) | 0;
      out = (out + 16) | 0;
    }
    out = matchEnd;
  }
  if (isStrict) throw invalidBlockEnd();
  return out;
}

function verifyChecksum(space: Workspace, start: number, end: number, checksumAt: number): void {
  if (readInt32(space, checksumAt) !== xxhash32(space.view, start, end)) throw wrongChecksum();
}

function readInt32({ view, start }: Workspace, at: number): number {
  if (at + 4 > start) throw truncated();
  return view.getInt32(at, true);
}

function truncated(): Lz4Error {
  return new Lz4Error("the compressed records are truncated");
}

function wrongChecksum(): Lz4Error {
  return new Lz4Error("the LZ4 frame has a wrong checksum");
}

function invalidBlockSize(): Lz4Error {
  return new Lz4Error("an LZ4 block is empty, or larger than its frame allows");
}

function invalidBlockEnd(): Lz4Error {
  return new Lz4Error("an LZ4 block has a match too close to its end");
}
