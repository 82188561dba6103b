import { WindowReader } from "../journal/window-reader.ts";
import type { DiskFile } from "../ports.ts";
import type { SearchedSegment } from "./next-batch.ts";

const WINDOW_BYTES = 256 * 1024;

/** Returns a reader of at most the first `sizeBytesMax` bytes of a file, for searches that run with `runSync`. */
export function syncReader(file: DiskFile, sizeBytesMax: number): SearchedSegment["reader"] {
  const window = new WindowReader(file, WINDOW_BYTES);
  return {
    sizeBytes: Math.min(sizeBytesMax, window.sizeBytes),
    // biome-ignore lint/correctness/useYield: a synchronous read has no steps.
    *read(position, length) {
      // A search keeps these bytes while it checks a candidate, which may refill the window.
      return window.peek(position, length)?.slice() ?? new Uint8Array(length);
    },
  };
}
