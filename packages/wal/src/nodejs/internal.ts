/** Like `../internal.ts`, for the internals that need Node.js. That file must load on any runtime. */
export { closeFile } from "./close-file.ts";
export { DIRECTORY_MODE, FILE_MODE, restrictDirectory, restrictEntries } from "./file-modes.ts";
export { nodeAllocate } from "./node-allocate.ts";
export { nodeBufferPool } from "./node-buffer-pool.ts";
export { nodeClock } from "./node-clock.ts";
export { makeNodeDisk } from "./node-disk.ts";
export { readVolume } from "./read-volume.ts";
