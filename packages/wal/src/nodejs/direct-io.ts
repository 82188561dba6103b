/*
 * Durable writes with `O_DIRECT | O_DSYNC`. Compared with a write and an `fdatasync`, they take one system call on
 * another thread, and they do not fill the page cache with a journal that is read only after a crash.
 * The scrubber's direct reads share the aligned buffers.
 */
import { constants, openSync, read, statfsSync, write } from "node:fs";
import { systemErrorCode } from "../errors.ts";
import { slice } from "../log/slice.ts";

/**
 * ext4, XFS, Btrfs and OverlayFS. Others may accept `O_DSYNC` and ignore it: FUSE, for one, leaves it to the daemon.
 */
const FILE_SYSTEM_TYPES = new Set([0xef53, 0x58465342, 0x9123683e, 0x794c7630]);
/** Size of one aligned buffer, and so of the largest copy in one event loop turn. */
const BUFFER_BYTES = 2 * 1024 * 1024;
/** Shared by all nodes in the process. Only buffers that have been used take physical memory. */
const BUFFER_COUNT = 8;
/** A multiple of the logical block size of common devices. */
const ALIGNMENT_BYTES = 4096;
const WASM_PAGE_BYTES = 64 * 1024;

/** Declared here so that the package compiles without the DOM types. */
declare const WebAssembly: { Memory: new (limits: { initial: number }) => { buffer: ArrayBuffer } };

let freeBuffers: Uint8Array[] | undefined;

/** WebAssembly memory is the only page-aligned memory in Node.js. Returns no buffers if it is unavailable. */
function allocateBuffers(): Uint8Array[] {
  try {
    const { buffer } = new WebAssembly.Memory({ initial: (BUFFER_COUNT * BUFFER_BYTES) / WASM_PAGE_BYTES });
    return Array.from({ length: BUFFER_COUNT }, (_, at) => new Uint8Array(buffer, at * BUFFER_BYTES, BUFFER_BYTES));
  } catch {
    // `--jitless` and `ulimit -v` cause this. The caller then uses the page cache.
    return [];
  }
}

/** Opens a second descriptor of an open file, for direct I/O. Returns null if that is not possible. */
export function openDirect(fd: number, use: "read" | "write" = "write"): number | null {
  const path = `/proc/self/fd/${fd}`;
  try {
    if (!FILE_SYSTEM_TYPES.has(statfsSync(path).type)) return null;
    const access = use === "read" ? constants.O_RDONLY : constants.O_WRONLY | constants.O_DSYNC;
    return openSync(path, access | constants.O_DIRECT);
  } catch {
    // The caller falls back to the first descriptor, which reports any real problem with the file.
    return null;
  }
}

/**
 * Writes the buffers durably. Returns false, and never calls `done`, if no aligned buffer is free.
 *
 * @param done Gets `"unsupported"` if the device rejects the alignment. The whole write must then be repeated through
 * the page cache.
 */
export function writeDirect(
  fd: number,
  { buffers, position }: { readonly buffers: readonly Uint8Array[]; readonly position: number },
  done: (outcome: Error | "unsupported" | null) => void,
): boolean {
  freeBuffers ??= allocateBuffers();
  const free = freeBuffers;
  const aligned = free.pop();
  if (aligned === undefined) return false;
  let sizeBytes = 0;
  for (const bytes of buffers) sizeBytes += bytes.length;
  const writeFrom = (from: number): void => {
    const parts = from === 0 && sizeBytes <= BUFFER_BYTES ? buffers : slice(buffers, from, from + BUFFER_BYTES);
    let length = 0;
    for (const bytes of parts) {
      aligned.set(bytes, length);
      length += bytes.length;
    }
    write(fd, aligned, 0, length, position + from, (error, count) => {
      if (error === null && count > 0 && from + count < sizeBytes) return writeFrom(from + count);
      free.push(aligned);
      if (error === null) done(from + count === sizeBytes ? null : "unsupported");
      else done(systemErrorCode(error) === "EINVAL" ? "unsupported" : error);
    });
  };
  writeFrom(0);
  return true;
}

/**
 * Reads from the device. Returns false, and never calls `done`, if no aligned buffer is free or large enough.
 *
 * @param done Gets the number of bytes read, or `"unsupported"` if the device rejects the alignment.
 */
export function readDirect(
  fd: number,
  { target, position }: { readonly target: Uint8Array; readonly position: number },
  done: (outcome: Error | "unsupported" | number) => void,
): boolean {
  const skipped = position % ALIGNMENT_BYTES;
  const length = Math.ceil((skipped + target.length) / ALIGNMENT_BYTES) * ALIGNMENT_BYTES;
  freeBuffers ??= allocateBuffers();
  const free = freeBuffers;
  const aligned = length <= BUFFER_BYTES ? free.pop() : undefined;
  if (aligned === undefined) return false;
  read(fd, aligned, 0, length, position - skipped, (error, count) => {
    const bytes = aligned.subarray(skipped, error === null ? Math.min(count, skipped + target.length) : 0);
    target.set(bytes);
    free.push(aligned);
    if (error === null) done(bytes.length);
    else done(systemErrorCode(error) === "EINVAL" ? "unsupported" : error);
  });
  return true;
}
