/** The console's back end: the handlers that a node mounts on its admin port, and the recording of its timeline. */

// The HTTP handlers, and what they need from the node.
export { Console, type ConsoleHandlers } from "./console.ts";
export type { ConsoleNode, Denial } from "./console-node.ts";

// The timeline.
export { NodeTimeline } from "./timeline/node-timeline.ts";
