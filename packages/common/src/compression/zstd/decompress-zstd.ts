import zlib from "node:zlib";
import { decompressWithZlib } from "../node-zlib.ts";
import { tooLarge } from "../too-large.ts";
import { BLOCK_BYTES_MAX, windowDescriptor, type ZstdFrame, zstdFrames } from "./frames.ts";

/** The streaming decoder of libzstd, which Java clients use, rejects frames with a larger window. */
const WINDOW_BYTES_MAX = 128 * 1024 * 1024;
/** Covers the default levels of all clients. Only the pages that the output reaches become resident. */
const USUAL_WINDOW_BYTES_MAX = 4 * 1024 * 1024;
/** Estimates the output of a short frame that declares no size. Java and librdkafka write such frames. */
const USUAL_RATIO_MAX = 16;

/**
 * Decompresses Zstandard frames.
 *
 * @param isStrict Also rejects an input without frames, and a match that a streaming decoder cannot reach.
 * @throws RangeError if the result would exceed `bytesMax`, or Error if the input is not Zstandard or needs a window
 * above 128 MiB.
 */
export function decompressZstd(input: Uint8Array, bytesMax: number, isStrict: boolean): Uint8Array {
  const frames = zstdFrames(input);
  if (frames.length === 0) {
    if (isStrict) throw new Error("the batch has no Zstandard frame");
    return Buffer.alloc(0);
  }
  let declaredBytes = 0;
  let expectedBytes = 0;
  for (const { windowBytes, contentBytes, contentBytesMax } of frames) {
    if (windowBytes > WINDOW_BYTES_MAX) {
      throw new Error(`the Zstandard window of ${windowBytes} bytes is larger than 128 MiB`);
    }
    if (contentBytes !== null && contentBytes > contentBytesMax) {
      throw new Error("the Zstandard frame is corrupt: its blocks cannot hold the size that it declares");
    }
    declaredBytes += contentBytes ?? 0;
    expectedBytes += contentBytes ?? Math.min(contentBytesMax, input.length * USUAL_RATIO_MAX);
  }
  if (declaredBytes > bytesMax) throw tooLarge(bytesMax);
  // If a frame that declares its size fits into one chunk, libzstd skips the checks that a consumer's streaming decoder
  // makes on the size of each block and on the window. A chunk of one block is too small for a frame that fails them.
  if (declaredBytes > 0) expectedBytes = Math.min(expectedBytes, BLOCK_BYTES_MAX - 1);
  const resized = withResizedWindows(input, frames, bytesMax, isStrict);
  return decompressWithZlib(zlib.zstdDecompressSync, resized, { bytesMax, expectedBytes, rejectGarbageAfterEnd: true });
}

/**
 * Returns the input, or a copy in which the windows of some frames just cover their output.
 *
 * libzstd allocates the window that a frame declares, so ten bytes could otherwise take 128 MiB. Only a stored batch
 * gets a larger window than it declares, because earlier releases accepted matches beyond it.
 */
function withResizedWindows(
  input: Uint8Array,
  frames: readonly ZstdFrame[],
  bytesMax: number,
  isStrict: boolean,
): Uint8Array {
  let copy: Uint8Array | undefined;
  for (const { windowAt, windowBytes, contentBytesMax } of frames) {
    if (windowAt === null) continue;
    // A window smaller than a block would also limit the size of the blocks.
    const neededBytes = Math.max(Math.min(contentBytesMax, bytesMax, WINDOW_BYTES_MAX), BLOCK_BYTES_MAX);
    const isTooLarge = windowBytes > Math.max(neededBytes, USUAL_WINDOW_BYTES_MAX);
    const isTooSmall = windowBytes < neededBytes && !isStrict;
    if (!isTooLarge && !isTooSmall) continue;
    copy ??= Buffer.from(input);
    copy[windowAt] = windowDescriptor(neededBytes);
  }
  return copy ?? input;
}
