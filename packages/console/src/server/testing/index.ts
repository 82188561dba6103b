/** For tests that run the back end against a node. */
export { SESSIONS_MAX } from "../access/sessions.ts";
export type { ConsoleOptions } from "../console.ts";
export { REQUESTS_MAX } from "../console.ts";
export { NO_RATES } from "../timeline/counter-memory.ts";
export { EventMemory } from "../timeline/event-memory.ts";
export { EVENTS_MAX } from "../timeline/node-timeline.ts";
export { threadHere } from "./thread-here.ts";
