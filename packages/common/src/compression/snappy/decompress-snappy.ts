import { snappyUncompressor } from "hysnappy";
import { tooLarge } from "../too-large.ts";
import { hasJavaFraming, JAVA_HEADER } from "./java-framing.ts";

/** A WebAssembly instance. Its memory grows to hold a block and its output, and never shrinks. */
type Decoder = (block: Uint8Array, outputBytes: number) => Uint8Array;

/** The positions of a block in the input. Its elements follow its uncompressed length. */
interface Block {
  readonly start: number;
  readonly elementsAt: number;
  readonly end: number;
  readonly declaredBytes: number;
}

/** The densest element is a copy of 64 bytes, which takes three. */
const RATIO_MAX = 64 / 3;
/** The tag and length of a literal of 2^32 bytes. */
const OVERFLOWING_LITERAL = Uint8Array.of(0xfc, 0xff, 0xff, 0xff, 0xff) as Buffer;
/** The most memory for a block and its output that a thread keeps while it is idle. */
const RETAINED_BYTES = 4 * 1024 * 1024;

let retained: Decoder | undefined;
/**
 * The decoder for larger blocks, until the next full garbage collection. V8 does not report WebAssembly memory as
 * external memory, so with an instance per block, hundreds could pile up before anything starts a collection.
 */
let large: WeakRef<Decoder> | undefined;

/**
 * Decompresses either one Snappy block, or snappy-java's framing.
 *
 * @param isStrict Also rejects a header that has no blocks.
 * @throws RangeError if the result would exceed `bytesMax`, or Error if the input is not Snappy.
 */
export function decompressSnappy(bytes: Uint8Array, bytesMax: number, isStrict: boolean): Uint8Array {
  const input = Buffer.from(bytes.buffer, bytes.byteOffset, bytes.length);
  if (!hasJavaFraming(input)) {
    const block = readBlock(input, 0, input.length);
    if (block.declaredBytes > bytesMax) throw tooLarge(bytesMax);
    const { buffer, byteOffset, length } = decompressBlock(input, block);
    return Buffer.from(buffer, byteOffset, length);
  }
  if (isStrict && input.length <= JAVA_HEADER.length) throw new Error("no block follows the snappy-java header");
  let outputBytes = 0;
  for (const { declaredBytes } of framedBlocks(input)) {
    outputBytes += declaredBytes;
    if (outputBytes > bytesMax) throw tooLarge(bytesMax);
  }
  const output = Buffer.allocUnsafe(outputBytes);
  let out = 0;
  for (const block of framedBlocks(input)) {
    const decoded = decompressBlock(input, block);
    output.set(decoded, out);
    // Frees the library's copy at once, so that the next block reuses its pages.
    (decoded.buffer as ArrayBuffer).transfer(0);
    out += block.declaredBytes;
  }
  return output;
}

function* framedBlocks(input: Buffer): Generator<Block> {
  for (let at = JAVA_HEADER.length; at < input.length;) {
    const end = at + 4 + (at + 4 > input.length ? 0 : input.readUInt32BE(at));
    if (end > input.length) throw new Error("a snappy block is longer than the batch");
    yield readBlock(input, at + 4, end);
    at = end;
  }
}

/** Rejects a declared length that the block is too short to reach, so that nothing is allocated for it. */
function readBlock(input: Uint8Array, start: number, end: number): Block {
  let at = start;
  let declaredBytes = 0;
  for (let shift = 0, byte = 0x80; byte >= 0x80; shift += 7) {
    if (at === end || shift > 28) throw corrupt();
    byte = input[at++]!;
    declaredBytes += (byte & 0x7f) * 2 ** shift;
  }
  if (declaredBytes > (end - at) * RATIO_MAX) throw corrupt();
  return { start, elementsAt: at, end, declaredBytes };
}

function decompressBlock(input: Buffer, block: Block): Uint8Array {
  const bytes = input.subarray(block.start, block.end);
  // The 32-bit decoder takes a literal of 2^32 bytes for an empty one, but clients reject it. The same five bytes may
  // also be part of other elements.
  if (bytes.includes(OVERFLOWING_LITERAL) && !isWellFormed(input, block)) throw corrupt();
  const decode = decoderFor(bytes.length + block.declaredBytes);
  try {
    return decode(bytes, block.declaredBytes);
  } catch (cause) {
    // The library reports invalid input with a plain Error.
    if ((cause as Error).name === "Error") throw corrupt({ cause });
    // The memory could not grow, or a trap has left the stack of the instance in an unknown state.
    retained = undefined;
    large = undefined;
    throw new Error("the snappy decoder failed", { cause });
  }
}

function decoderFor(sizeBytes: number): Decoder {
  if (sizeBytes <= RETAINED_BYTES) {
    retained ??= createDecoder();
    return retained;
  }
  const decoder = large?.deref() ?? createDecoder();
  large = new WeakRef(decoder);
  return decoder;
}

function createDecoder(): Decoder {
  try {
    return snappyUncompressor();
  } catch (cause) {
    const advice = "run Node.js without --jitless, and with --disable-wasm-trap-handler if virtual memory is limited";
    throw new Error(`cannot start the WebAssembly decoder for snappy: ${advice}`, { cause });
  }
}

/**
 * Returns whether the elements fill the block, produce exactly its declared length, and copy only earlier output
 * (format_description.txt of google/snappy).
 */
function isWellFormed(input: Buffer, { elementsAt, end, declaredBytes }: Block): boolean {
  let at = elementsAt;
  let out = 0;
  while (at < end) {
    const tag = input[at++]!;
    const kind = tag & 3;
    // The operand is the length of a long literal, or the offset of a copy, which has 1, 2 or 4 bytes.
    const operandBytes = kind === 0 ? Math.max(0, (tag >> 2) - 59) : 1 << (kind - 1);
    if (at + operandBytes > end) return false;
    const operand = operandBytes === 0 ? tag >> 2 : input.readUIntLE(at, operandBytes);
    at += operandBytes;
    if (kind === 0) {
      at += operand + 1;
      out += operand + 1;
      continue;
    }
    const offset = kind === 1 ? ((tag >> 5) << 8) + operand : operand;
    if (offset === 0 || offset > out) return false;
    out += kind === 1 ? ((tag >> 2) & 7) + 4 : (tag >> 2) + 1;
  }
  return at === end && out === declaredBytes;
}

function corrupt(options?: ErrorOptions): Error {
  return new Error("a snappy block is truncated or corrupt", options);
}
