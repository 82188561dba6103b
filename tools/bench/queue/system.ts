/** A job queue under test: its server, in a process of its own, and its client library, in this one. */
export interface System {
  readonly name: string;
  /** Starts the server on its existing data. Resolves when it reports that it is ready. */
  start(): Promise<void>;
  /** Kills the server with SIGKILL. */
  kill(): Promise<void>;
  /** NaN on systems other than Linux. */
  residentBytes(): number;
  /** Connects to the queue, without creating it. */
  connect(): QueueClient;
}

export interface JobData {
  readonly number: number;
  readonly padding: string;
}

export interface QueueClient {
  setup(): Promise<void>;
  add(data: JobData, delayMs?: number): Promise<unknown>;
  /** Resolves with the jobs, in the same order. */
  addBulk(jobs: readonly { data: JobData; delay: number }[]): Promise<readonly { readonly id: string }[]>;
  countDelayed(): Promise<number | null>;
  /** Returns a function that reads the delayed jobs from this position on, in the order of their due times. */
  seekDelayed(position: number): Promise<(limit: number) => Promise<readonly unknown[]>>;
  hasJob(id: string): Promise<boolean>;
  /** Resolves when the worker is ready. */
  startWorker(options: WorkerOptions): Promise<{ close(): Promise<void> }>;
  close(): Promise<void>;
}

export interface WorkerOptions {
  readonly concurrency: number;
  readonly handle: (data: JobData) => void;
  /** Called when the server has confirmed a job's completion. */
  readonly onCompleted: () => void;
  readonly onError: (error: Error) => void;
}
