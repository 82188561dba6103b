/**
 * The sandbox, for `@chronik/verification`. This entry point is not published. It is separate from `internal.ts`
 * because loading the sandbox creates process-wide state, which a simulation of brokers alone does not need.
 */

export { watchingResources } from "./sandbox/async-resources.ts";
export { EventLoop } from "./sandbox/event-loop.ts";
export { installSandbox } from "./sandbox/install.ts";
export { acceptSocket } from "./sandbox/sockets.ts";
export { VirtualProcess } from "./sandbox/virtual-process.ts";
