/** What a node does for job queues: it keeps unfinished jobs, reports backlogs, and lists jobs (ADR 58). */

export { QueueProgress } from "./queue-progress.ts";
export { queueSubsystem } from "./subsystem.ts";
