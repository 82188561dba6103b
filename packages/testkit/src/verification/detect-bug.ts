import { bundle } from "./bundle.ts";
import type { Outcome } from "./check-bugs.ts";
import type { InjectedBug } from "./inject-bug.ts";
import { WorkerPool } from "./worker-pool.ts";

export interface DetectBugOptions<Task, Result> {
  /** The worker program, which is bundled with the bug injected. */
  readonly worker: string;
  readonly openFields?: boolean;
  /** Tasks to run in order until one detects the bug. */
  readonly tasks: readonly Task[];
  /** Number of worker threads. Default: 1. */
  readonly jobs?: number;
  readonly taskMsMax: number;
  /** Whether a task that times out has detected the bug, as an endless loop. Default true. */
  readonly timeoutDetects?: boolean;
  /** Describes the failure in a result, or returns undefined if there is none. */
  readonly failureOf: (result: Result) => string | undefined;
}

/** Runs tasks with the bug injected until one of them fails. */
export async function detectBug<Task extends object, Result>(
  bug: InjectedBug,
  {
    worker,
    openFields = false,
    tasks,
    jobs = 1,
    taskMsMax,
    timeoutDetects = true,
    failureOf,
  }: DetectBugOptions<Task, Result>,
): Promise<Outcome> {
  const { file, remove } = await bundle(worker, { bug, openFields });
  const waiting = [...tasks];
  let caught: string | undefined;
  let timeoutCount = 0;
  const recordFailure = (failure: string | undefined) => {
    if (failure === undefined || caught !== undefined) return;
    caught = failure;
    pool.stop();
  };
  const pool = new WorkerPool<Task, Result>({
    file,
    jobs: Math.min(jobs, waiting.length),
    taskMsMax,
    next: () => waiting.shift(),
    onResult: (_, result) => recordFailure(failureOf(result)),
    onLost: (task, why, isTimeout) => {
      if (isTimeout && !timeoutDetects) timeoutCount++;
      else recordFailure(`${JSON.stringify(task)}: ${why}`);
    },
  });
  try {
    await pool.run();
  } finally {
    remove();
  }
  const timeouts = timeoutCount === 0 ? "" : `, of which ${timeoutCount} timed out`;
  return { isCaught: caught !== undefined, end: caught ?? `not detected in ${tasks.length} runs${timeouts}` };
}
