import { Input } from "./input.ts";
import { Lz4Error } from "./lz4-error.ts";
import { Output } from "./output.ts";

const MAGIC = 0x184d2204;
const FLAG = { version: 0b1100_0000, blockChecksum: 0b0001_0000, contentSize: 0b0000_1000, dictionary: 0b0000_0001 };
const VERSION_1 = 0b0100_0000;
const UNCOMPRESSED = 0x8000_0000;

/** The maximum expansion of one byte of a block. */
const RATIO_MAX = 255;

/**
 * Decompresses an LZ4 frame (lz4_Frame_format.md of lz4/lz4) with a size limit. The native library is three times as
 * fast but has no limit, so this is used if a frame may exceed `bytesMax` or the library is not installed. Frame
 * checksums are ignored, because the enclosing record batch has its own.
 *
 * @throws Lz4Error if the input is not an LZ4 frame, or RangeError if the result would exceed `bytesMax`.
 */
export function decompressLz4(bytes: Uint8Array, bytesMax: number): Uint8Array {
  const { input, flags } = openFrame(bytes);
  // One output for all blocks, because a block may copy from those before it.
  const output = new Output(bytesMax);
  for (let size = input.uint32Le(); size !== 0; size = input.uint32Le()) {
    const block = input.take(size & ~UNCOMPRESSED);
    if (size >= UNCOMPRESSED) output.append(block);
    else decompressBlock(new Input(block), output);
    if ((flags & FLAG.blockChecksum) !== 0) input.take(4);
  }
  return output.bytes;
}

/** Returns an upper bound on the decompressed size, from the block sizes. Throws like {@link decompressLz4}. */
export function lz4ContentBytesMax(bytes: Uint8Array): number {
  const { input, flags, blockBytesMax } = openFrame(bytes);
  let contentBytesMax = 0;
  for (let size = input.uint32Le(); size !== 0; size = input.uint32Le()) {
    const { length } = input.take(size & ~UNCOMPRESSED);
    contentBytesMax += size >= UNCOMPRESSED ? length : Math.min(length * RATIO_MAX, blockBytesMax);
    if ((flags & FLAG.blockChecksum) !== 0) input.take(4);
  }
  return contentBytesMax;
}

/** Parses the frame header. */
function openFrame(bytes: Uint8Array): {
  readonly input: Input;
  readonly flags: number;
  readonly blockBytesMax: number;
} {
  const input = new Input(bytes);
  if (input.uint32Le() !== MAGIC) throw new Lz4Error("not an LZ4 frame");
  const flags = input.byte();
  if ((flags & FLAG.version) !== VERSION_1) throw new Lz4Error("unknown version of the LZ4 frame format");
  if ((flags & FLAG.dictionary) !== 0) throw new Lz4Error("this LZ4 frame needs a dictionary");
  // 4 to 7 stand for 64 KiB to 4 MiB.
  const blockBytesMax = 2 ** (8 + 2 * ((input.byte() >> 4) & 7));
  if ((flags & FLAG.contentSize) !== 0) input.take(8);
  input.byte();
  return { input, flags, blockBytesMax };
}

/** A block is a series of literals and matches (lz4_Block_format.md). The last sequence has only literals. */
function decompressBlock(input: Input, output: Output): void {
  while (!input.isAtEnd) {
    const token = input.byte();
    output.append(input.take(readLength(input, token >> 4)));
    if (input.isAtEnd) return;
    const distance = input.uint16Le();
    output.repeat(distance, readLength(input, token & 15) + 4);
  }
}

/** A nibble of 15 is followed by bytes to add, up to and including the first that is not 255. */
function readLength(input: Input, half: number): number {
  let length = half;
  if (half < 15) return length;
  for (;;) {
    const more = input.byte();
    length += more;
    if (more < 255) return length;
  }
}
