/** The console's back end: the handlers that a node mounts on its admin port, and the recording of its timeline. */

// The HTTP handlers, and what they need from the node.
export { Console, type ConsoleHandlers, type ConsoleOptions } from "./console.ts";
export type { ConsoleNode } from "./console-node.ts";

// The timeline.
export { NO_RATES, type Rates } from "./timeline/counter-memory.ts";
export { NodeTimeline, type NodeTimelineOptions } from "./timeline/node-timeline.ts";
