export { deterministically } from "./determinism-guard.ts";
export { EventQueue } from "./event-queue.ts";
export { Marks } from "./marks.ts";
export { RandomStreams } from "./random-streams.ts";
export { Trace } from "./trace.ts";
