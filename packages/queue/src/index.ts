export { QueueError, UnrecoverableError } from "./errors.ts";
export { Queue } from "./queue.ts";
export type {
  AddedJob,
  Compression,
  ConnectionOptions,
  JobOptions,
  QueueOptions,
  SaslOptions,
  SetupOptions,
} from "./types.ts";
export { Worker } from "./worker.ts";
export type { Handler, Job, WorkerEvents, WorkerOptions } from "./worker-types.ts";
