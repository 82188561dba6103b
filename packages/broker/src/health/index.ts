/** The rules behind `chronik status`, the findings in the console, and the health metrics. */

export { describeHealthHandler, type HealthServices } from "./describe-health.ts";
export { describeLogDirsHandler } from "./describe-log-dirs.ts";
export { NodeHealth } from "./node-health.ts";
export type { QueueBacklog } from "./queue-rules.ts";
export type { HeldJobsHealth } from "./schedule-rules.ts";
export type { StalledDeadLetters, StalledSharePartition } from "./share-rules.ts";
