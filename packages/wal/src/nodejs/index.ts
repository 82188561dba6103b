/** The event log and the adapters for Node.js. */

// The event log

export type { EntryLog } from "./entry-log.ts";
export type { FollowOptions } from "./entry-reader.ts";
export { type OpenLogOptions, openLog } from "./open-log.ts";

// Ports

export { nodeDisk } from "./node-disk.ts";
export { nodePorts } from "./node-ports.ts";
export { nodeTimers } from "./node-timers.ts";

// Creating and locking a directory

export { createDurableDirectory } from "./create-durable-directory.ts";
export { SocketLock } from "./socket-lock.ts";
