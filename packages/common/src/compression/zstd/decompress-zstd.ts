// Bundlers turn a namespace import into named imports, and Node.js before 22.15 has no zstd exports.
import zlib from "node:zlib";
import { fzstd } from "../libraries.ts";
import { windowDescriptor, ZSTD_BLOCK_BYTES_MAX, zstdFrames } from "./frames.ts";

/** libzstd, and therefore every Kafka client, rejects frames with a larger window. */
const WINDOW_BYTES_MAX = 128 * 1024 * 1024;

/** Built into Node.js since 22.15. */
const { zstdDecompressSync } = zlib as {
  readonly zstdDecompressSync?: (bytes: Uint8Array, options: { readonly maxOutputLength: number }) => Uint8Array;
};

/** Throws if the input is not Zstandard, needs a window above 128 MiB, or expands to more than `bytesMax`. */
export function decompressZstd(bytes: Uint8Array, bytesMax: number): Uint8Array {
  const frames = zstdFrames(bytes);
  for (const { windowBytes } of frames) {
    if (windowBytes > WINDOW_BYTES_MAX)
      throw new Error(`the Zstandard window of ${windowBytes} bytes is larger than 128 MiB`);
  }
  if (zstdDecompressSync !== undefined && frames.length === 1) {
    return zstdDecompressSync(bytes, { maxOutputLength: bytesMax });
  }
  return decompressSlowly(withSmallWindows(bytes, frames), bytesMax);
}

function decompressSlowly(bytes: Uint8Array, bytesMax: number): Uint8Array {
  const { Decompress } = fzstd();
  const chunks: Uint8Array[] = [];
  let total = 0;
  const stream = new Decompress((chunk) => {
    total += chunk.length;
    if (total > bytesMax) throw new RangeError(`the batch holds more than ${bytesMax} bytes`);
    chunks.push(chunk);
  });
  stream.push(bytes, true);
  return Buffer.concat(chunks);
}

/**
 * Shrinks declared windows to fit the content. Streaming compressors declare megabytes, and zeroing that much memory
 * takes fzstd longer than decompressing a small batch.
 */
function withSmallWindows(bytes: Uint8Array, frames: ReturnType<typeof zstdFrames>): Uint8Array {
  let changed = bytes;
  for (const { windowAt, windowBytes, contentBytesMax } of frames) {
    const enough = Math.max(contentBytesMax, ZSTD_BLOCK_BYTES_MAX);
    if (windowAt === null || windowBytes <= enough * 2) continue;
    if (changed === bytes) changed = bytes.slice();
    changed[windowAt] = windowDescriptor(enough);
  }
  return changed;
}
