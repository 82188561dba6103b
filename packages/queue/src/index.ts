export { QueueError, UnrecoverableError } from "./errors.ts";
export { Queue } from "./queue.ts";
export type {
  AddedJob,
  Compression,
  ConnectionOptions,
  Handler,
  Job,
  JobOptions,
  QueueOptions,
  SaslOptions,
  SetupOptions,
  WorkerEvents,
  WorkerOptions,
} from "./types.ts";
export { Worker } from "./worker.ts";
