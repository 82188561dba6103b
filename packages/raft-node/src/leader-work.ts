import { messageOf, RaftNodeError } from "./errors.ts";
import type { SubmitOptions } from "./submitter.ts";

/** One period in which this node leads. `whileLeader` passes it to the work. */
// biome-ignore lint/suspicious/noExplicitAny: an untyped state machine takes any command
export interface Leadership<Command = any, Result = unknown> {
  /** Aborted when this node learns that it no longer leads, when it closes, or when the work is canceled. */
  readonly signal: AbortSignal;
  /** The Raft term, which is higher for every later leader. */
  readonly term: number;
  /**
   * Like `RaftNode.submit`, but the command is never applied after a command of a later leader. If that is no longer
   * possible, the call rejects with `notLeader`.
   */
  readonly submit: (command: Command, options?: SubmitOptions) => Promise<Result>;
}

export type Work = (leadership: Leadership) => unknown;

export interface LeaderWorkOptions {
  readonly submit: (command: unknown, options: SubmitOptions | undefined, term: number) => Promise<unknown>;
  /** The time after which work that has failed starts again. */
  readonly retryMs: number;
  readonly onWarning: (warning: RaftNodeError) => void;
}

interface Job {
  readonly work: Work;
  /** Null unless this node leads. */
  run: AbortController | null;
}

/** Runs the application's work once in each term in which this node leads. */
export class LeaderWork {
  readonly #options: LeaderWorkOptions;
  readonly #jobs = new Set<Job>();
  #term: number | null = null;
  #isStopped = false;

  constructor(options: LeaderWorkOptions) {
    this.#options = options;
  }

  /** Returns a function that cancels the work. */
  add(work: Work): () => void {
    const job: Job = { work, run: null };
    this.#jobs.add(job);
    this.#update(job, this.#term);
    return () => {
      this.#jobs.delete(job);
      this.#update(job, null);
    };
  }

  /** @param term The term in which this node leads and has applied all earlier commands, or null. */
  setTerm(term: number | null): void {
    if (term === this.#term || this.#isStopped) return;
    this.#term = term;
    for (const job of this.#jobs) this.#update(job, term);
  }

  stop(): void {
    this.setTerm(null);
    this.#isStopped = true;
  }

  /** The application's code runs in microtasks, because it must not run inside the message loop. */
  #update(job: Job, term: number | null): void {
    const before = job.run;
    const run = term === null ? null : new AbortController();
    job.run = run;
    queueMicrotask(() => {
      before?.abort();
      if (run !== null && job.run === run) void this.#run(job.work, run.signal, term!);
    });
  }

  async #run(work: Work, signal: AbortSignal, term: number): Promise<void> {
    const { submit, retryMs, onWarning } = this.#options;
    // A failed attempt may have left timers or requests behind, which must not run beside the next one.
    const attempt = new AbortController();
    try {
      const ended = AbortSignal.any([signal, attempt.signal]);
      await work({ signal: ended, term, submit: (command, options) => submit(command, options, term) });
    } catch (cause) {
      attempt.abort();
      if (signal.aborted && isEndOfLeadership(cause)) return;
      const next = signal.aborted ? "" : ". It starts again while this node leads";
      onWarning(
        new RaftNodeError("workFailed", `the work of whileLeader failed: ${messageOf(cause)}${next}`, { cause }),
      );
      if (await elapses(retryMs, signal)) void this.#run(work, signal, term);
    }
  }
}

/** Whether an error only reports the abort of the signal, or the end of the term or of the node. */
function isEndOfLeadership(error: unknown): boolean {
  if (error instanceof RaftNodeError) return ["notLeader", "closed", "aborted"].includes(error.code);
  return (error as Error | undefined)?.name === "AbortError";
}

/** Resolves to false as soon as the signal is aborted. */
function elapses(delayMs: number, signal: AbortSignal): Promise<boolean> {
  const { promise, resolve } = Promise.withResolvers<boolean>();
  const end = (): void => {
    clearTimeout(timer);
    signal.removeEventListener("abort", end);
    resolve(!signal.aborted);
  };
  const timer = setTimeout(end, signal.aborted ? 0 : delayMs);
  signal.addEventListener("abort", end);
  return promise;
}
