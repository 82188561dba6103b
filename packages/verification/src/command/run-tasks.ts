import { type BundleOptions, bundle, WorkerPool, type WorkerPoolOptions } from "@chronik/testkit/verification";

const PROGRESS_MS = 5000;

export interface TaskOptions<Task, Result> extends BundleOptions, Omit<WorkerPoolOptions<Task, Result>, "file"> {
  /** Whether SIGINT stops the tasks instead of this process. Default false. */
  readonly isInterruptible?: boolean;
  /** Aborts the running tasks and starts no more. */
  readonly signal?: AbortSignal;
  /** Returns a line that is printed to stderr periodically. */
  readonly progress?: () => string;
}

/** Bundles a worker program and runs tasks on it. Resolves with whether SIGINT interrupted them. */
export async function runTasks<Task extends object, Result>(
  worker: string,
  options: TaskOptions<Task, Result>,
): Promise<boolean> {
  const { isInterruptible, signal, progress } = options;
  const { file, remove } = await bundle(worker, options);
  const pool = new WorkerPool({ ...options, file });
  let isInterrupted = false;
  const interrupt = () => {
    isInterrupted = true;
    pool.stop();
  };
  // SIGINT may arrive twice, from the terminal and from the parent process.
  if (isInterruptible) process.on("SIGINT", interrupt);
  signal?.addEventListener("abort", () => pool.stop());
  const timer = progress && setInterval(() => process.stderr.write(`${progress()}\n`), PROGRESS_MS);
  try {
    await pool.run();
  } finally {
    clearInterval(timer);
    process.off("SIGINT", interrupt);
    remove();
  }
  return isInterrupted;
}
