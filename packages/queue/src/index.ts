export { QueueError, UnrecoverableError } from "./errors.ts";
export type {
  DeadLetter,
  DeadLetterOptions,
  GroupOptions,
  JobCounts,
  RedriveOptions,
  RedriveResult,
  Schedule,
} from "./inspection-types.ts";
export { Queue } from "./queue.ts";
export type {
  AddedJob,
  BackoffOptions,
  Compression,
  ConnectionOptions,
  DefaultJobOptions,
  JobOptions,
  QueueOptions,
  SaslOptions,
  ScheduleOptions,
  ScheduleRule,
  SetupOptions,
} from "./types.ts";
export { Worker } from "./worker.ts";
export type { Handler, Job, WorkerEvents, WorkerOptions } from "./worker-types.ts";
