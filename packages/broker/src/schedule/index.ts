/** Schedule topics: delayed and repeating records, which are delivered to a target topic when they are due. */

export type { DelayedPage } from "./delayed-lister.ts";
export type { ScheduleSummary } from "./schedule-partition.ts";
export type { RepeatingJob } from "./schedule-state.ts";
export { Scheduler } from "./scheduler.ts";
export type { TargetProgress } from "./services.ts";
export { scheduleSubsystem } from "./subsystem.ts";
