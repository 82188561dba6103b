import type { ZlibOptions } from "node:zlib";
import { tooLarge } from "./too-large.ts";

const CHUNK_BYTES_MIN = 16 * 1024;
/** Limits what a false size can allocate. Only the pages that the output reaches become resident. */
const CHUNK_BYTES_MAX = 4 * 1024 * 1024;

export interface ZlibRequest {
  readonly bytesMax: number;
  /** An untrusted estimate of the output size. An output that fits into one chunk is not copied. */
  readonly expectedBytes: number;
  readonly rejectGarbageAfterEnd: boolean;
}

/** Calls a synchronous decoder of `node:zlib`. Throws a RangeError as soon as its output exceeds `bytesMax`. */
export function decompressWithZlib(
  decompress: (input: Uint8Array, options: Pick<ZlibOptions, "chunkSize" | "maxOutputLength">) => Uint8Array,
  input: Uint8Array,
  { bytesMax, expectedBytes, rejectGarbageAfterEnd }: ZlibRequest,
): Uint8Array {
  const options = {
    // Node.js allocates the next chunk as soon as one is full.
    chunkSize: Math.min(Math.max(Math.min(expectedBytes, bytesMax) + 1, CHUNK_BYTES_MIN), CHUNK_BYTES_MAX),
    // Node.js does not accept a limit of 0.
    maxOutputLength: Math.max(bytesMax, 1),
    rejectGarbageAfterEnd,
  };
  let output: Uint8Array;
  try {
    output = decompress(input, options);
  } catch (error) {
    // Under Jest, the error of Node.js is the RangeError of another realm.
    throw (error as NodeJS.ErrnoException).code === "ERR_BUFFER_TOO_LARGE" ? tooLarge(bytesMax) : error;
  }
  if (output.length > bytesMax) throw tooLarge(bytesMax);
  return output;
}
