import type { Delivery } from "@chronik/client";
import type { HandlerStatus } from "./handler-tracker.ts";
import { toJob } from "./job.ts";
import type { Job } from "./worker-types.ts";

/** One run of a job. Its signal is created on first use, because that is costly and many handlers do not read it. */
export class Attempt {
  readonly job: Job<unknown>;
  /** The loss of the job's lock; null while it is held. */
  #loss: Error | null = null;
  readonly status: HandlerStatus = { isRunning: false };
  #abortReason: Error | null = null;
  #controller: AbortController | null = null;

  /** @param canCopy See {@link toJob}. */
  constructor(delivery: Delivery, canCopy: boolean) {
    this.job = toJob(delivery, canCopy, () => this.#signal());
  }

  /** @param attempts Null if the limit is unknown. */
  limit(attempts: number | null): void {
    Object.assign(this.job, { attempts, isLastAttempt: attempts !== null && this.job.attemptsMade + 1 >= attempts });
  }

  lose(why: Error): void {
    this.#loss = why;
    this.#abort(why);
  }

  /** Returns whether the handler failed only because the loss of the lock aborted its signal. */
  isStoppedByLoss(error: Error): boolean {
    try {
      return this.#loss !== null && (error === this.#loss || error.cause === this.#loss);
    } catch {
      // The getter of `cause` threw, so this is the handler's own error, which the worker reports.
      return false;
    }
  }

  /** Settles like the handler, unless the timeout passes first. What the handler does after that is ignored. */
  async run<Result>(handler: () => Result | PromiseLike<Result>, timeoutMs: number | undefined): Promise<Result> {
    let timer: NodeJS.Timeout | undefined;
    this.status.isRunning = true;
    try {
      if (timeoutMs === undefined) return await handler();
      return await new Promise<Result>((resolve, reject) => {
        timer = setTimeout(() => reject(this.#timeOut(timeoutMs)), timeoutMs).unref();
        Promise.resolve(handler()).then(resolve, reject);
      });
    } finally {
      clearTimeout(timer);
      this.status.isRunning = false;
    }
  }

  #timeOut(timeoutMs: number): Error {
    const error = new Error(`the handler did not finish within ${timeoutMs} ms`);
    error.name = "TimeoutError";
    this.#abort(error);
    return error;
  }

  #abort(reason: Error): void {
    this.#abortReason ??= reason;
    this.#controller?.abort(reason);
  }

  #signal(): AbortSignal {
    this.#controller ??= new AbortController();
    if (this.#abortReason !== null) this.#controller.abort(this.#abortReason);
    return this.#controller.signal;
  }
}
