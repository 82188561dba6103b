/** What a node does for job queues: it keeps unfinished jobs, reports backlogs, and lists jobs (ADR 58). */

export { BacklogWatch } from "./backlog-watch.ts";
export { describeQueueHandler } from "./describe-queue.ts";
export { listDelayedJobsHandler, listUnfinishedJobsHandler } from "./list-jobs.ts";
export { QueueProgress } from "./queue-progress.ts";
