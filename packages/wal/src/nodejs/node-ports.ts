import type { OpenWalOptions } from "../wal.ts";
import { nodeAllocate } from "./node-allocate.ts";
import { nodeClock } from "./node-clock.ts";
import { nodeDisk } from "./node-disk.ts";
import { nodeTimers } from "./node-timers.ts";

/** The Node.js ports for `Wal.open` and `Journal.open`: `Wal.open({ ...nodePorts, directory, framing, onFailure })`. */
export const nodePorts: Pick<OpenWalOptions, "allocate" | "disk" | "timers" | "defer" | "wallClock"> = {
  allocate: nodeAllocate,
  disk: nodeDisk,
  timers: nodeTimers,
  defer: nodeTimers.defer,
  wallClock: nodeClock,
};
