/**
 * A {@link Queue} adds and manages jobs, and a {@link Worker} runs them. Durations are in milliseconds, and times are
 * in milliseconds since the Unix epoch.
 *
 * [Use a topic as a job queue](../../../docs/operations/job-queue.md) is a step-by-step guide.
 * [Queue behavior](../../../docs/reference/queue.md) has the rules for ids, deduplication, retries, dead letters,
 * crashes, outcomes, permissions and Apache Kafka.
 */

export { JobFailedError, QueueError, UnrecoverableError } from "./errors.ts";
export type {
  DeadLetter,
  DeadLetterOptions,
  DiscardOptions,
  DiscardResult,
  DrainOptions,
  DrainResult,
  GetJobsOptions,
  GroupOptions,
  JobCounts,
  JobInfo,
  JobPage,
  JobState,
  MissingPartition,
  RedriveOptions,
  RedriveResult,
  RescheduleOptions,
  Schedule,
} from "./inspection-types.ts";
export type { JobOutcome, JobStatus, OutcomeLimits, WaitOptions } from "./outcomes/types.ts";
export { Queue } from "./queue.ts";
export type {
  AddedJob,
  BackoffOptions,
  Compression,
  ConnectionOptions,
  DeduplicationOptions,
  DefaultJobOptions,
  JobOptions,
  QueueOptions,
  RemovalOption,
  SaslOptions,
  ScheduleOptions,
  ScheduleRule,
  SetupOptions,
} from "./types.ts";
export { Worker } from "./worker.ts";
export type { Handler, Job, WorkerEvents, WorkerOptions } from "./worker-types.ts";
