import { WindowReader } from "../journal/window-reader.ts";
import type { DiskFile } from "../ports.ts";
import type { SearchedSegment } from "./next-batch.ts";

/** Small, because a search also reads single headers that are far apart. */
const WINDOW_BYTES = 16 * 1024;

/** Returns a reader of at most the first `sizeBytesMax` bytes of a file, for searches that run with `runSync`. */
export function syncReader(file: DiskFile, sizeBytesMax: number): SearchedSegment["reader"] {
  const window = new WindowReader(file, WINDOW_BYTES);
  return {
    sizeBytes: Math.min(sizeBytesMax, window.sizeBytes),
    // biome-ignore lint/correctness/useYield: a synchronous read has no steps.
    *read(position, length) {
      // The window would grow to this length, and every later refill would read as much.
      if (length > WINDOW_BYTES) {
        const bytes = new Uint8Array(length);
        file.read(bytes, position);
        return bytes;
      }
      // A search keeps these bytes while it checks a candidate, which may refill the window.
      return window.peek(position, length)?.slice() ?? new Uint8Array(length);
    },
  };
}
