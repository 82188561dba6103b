import type { Worker } from "node:worker_threads";

/** Resolves when a thread that owns connections has ended: with its error, or with null if its exit code is 0. */
export function exitOf(worker: Worker): Promise<Error | null> {
  let failure: Error | undefined;
  worker.on("error", (error: Error) => {
    failure = error;
  });
  // After a lost message, the state of the thread's connections is unknown.
  worker.on("messageerror", (error) => {
    failure = error;
    void worker.terminate();
  });
  return new Promise((resolve) => {
    worker.once("exit", (code) => resolve(failure ?? (code === 0 ? null : new Error(`it exited with code ${code}`))));
  });
}
