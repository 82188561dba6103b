/** The rules behind `chronik status`, the findings in the console, and the health metrics. */

export { describeLogDirsHandler, type HealthServices } from "./describe-log-dirs.ts";
export { NodeHealth } from "./node-health.ts";
export type { StalledDeadLetters, StalledSharePartition } from "./share-rules.ts";
