import { snappyCompressor } from "hysnappy";
import { JAVA_HEADER } from "./java-framing.ts";

/** The default of snappy-java. */
const BLOCK_BYTES = 32 * 1024;

let compressBlock: ((block: Uint8Array) => Uint8Array) | undefined;

/** Compresses into snappy-java's framing. */
export function compressSnappy(bytes: Uint8Array): Uint8Array {
  compressBlock ??= snappyCompressor();
  const parts = [JAVA_HEADER];
  for (let at = 0; at < bytes.length; at += BLOCK_BYTES) {
    const block = compressBlock(bytes.subarray(at, at + BLOCK_BYTES));
    const length = Buffer.alloc(4);
    length.writeUInt32BE(block.length);
    parts.push(length, block);
  }
  return Buffer.concat(parts);
}
