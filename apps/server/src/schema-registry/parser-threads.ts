/** Runs the registry's parsing and comparing on other threads, which limit the time and memory of each task. */
import type { MessagePort, Worker } from "node:worker_threads";
import { type SchemaTask, SchemaTaskRunner, type TaskResult } from "@chronik/schema-registry";
import { Channel } from "./channel.ts";

export const PARSER_HEAP_MB = 512;
/** The second thread serves other clients during a slow task. */
const THREADS_MAX = 2;

export interface ParserTimeouts {
  readonly taskMs: number;
  /** How long a task may wait for a thread. */
  readonly queueMs: number;
  /** How long tasks wait for a busy thread before another one starts. */
  readonly growMs: number;
  /** When a thread without tasks ends, which returns its memory. */
  readonly idleMs: number;
}

const TIMEOUTS: ParserTimeouts = { taskMs: 20_000, queueMs: 30_000, growMs: 500, idleMs: 30_000 };

interface ParserCalls {
  run(task: SchemaTask): TaskResult;
}

interface Thread {
  readonly worker: Worker;
  readonly channel: Channel<ParserCalls, object>;
  /** The time limit of its task, or of its idleness. */
  timer?: NodeJS.Timeout;
}

interface Waiting {
  readonly task: SchemaTask;
  readonly deadline: number;
  resolve(result: TaskResult): void;
  reject(error: unknown): void;
}

/** The worker's side. */
export function serveParser(port: MessagePort): void {
  const runner = new SchemaTaskRunner();
  new Channel<object, ParserCalls>(port, { run: (task) => runner.run(task) });
}

export class ParserThreads {
  readonly #startWorker: () => Worker;
  readonly #timeouts: ParserTimeouts;
  readonly #threads = new Set<Thread>();
  /** The most recently used thread is last. It has the warmest cache, and using it lets the other one end. */
  #idle: Thread[] = [];
  /** By resource, in the order in which they are served. No queue is empty. */
  readonly #queues = new Map<string, Waiting[]>();
  #growTimer: NodeJS.Timeout | undefined;

  /** @param startWorker Starts a thread that calls {@link serveParser}. */
  constructor(startWorker: () => Worker, timeouts = TIMEOUTS) {
    this.#startWorker = startWorker;
    this.#timeouts = timeouts;
  }

  /** @param resource Resources take turns, so that many tasks of one do not delay the others. */
  readonly run = (task: SchemaTask, resource: string): Promise<TaskResult> =>
    new Promise((resolve, reject) => {
      const queue = this.#queues.getOrInsert(resource, []);
      queue.push({ task, deadline: performance.now() + this.#timeouts.queueMs, resolve, reject });
      this.#dispatch();
    });

  #dispatch(mayGrow = false): void {
    this.#abortOverdue();
    const [next] = this.#queues;
    if (next === undefined) return;
    const canGrow = this.#threads.size < THREADS_MAX;
    if (this.#idle.length > 0 || (canGrow && (mayGrow || this.#threads.size === 0))) {
      clearTimeout(this.#growTimer);
      this.#growTimer = undefined;
      const [resource, queue] = next;
      const { task, resolve, reject } = queue.shift()!;
      this.#queues.delete(resource);
      if (queue.length > 0) this.#queues.set(resource, queue);
      this.#runNext(task).then(resolve, reject);
      this.#dispatch();
    } else if (canGrow) {
      this.#growTimer ??= setTimeout(() => {
        this.#growTimer = undefined;
        this.#dispatch(true);
      }, this.#timeouts.growMs);
    }
  }

  /** Stops at the first task that may still run. The others are checked when their turn comes. */
  #abortOverdue(): void {
    const now = performance.now();
    for (const [resource, queue] of this.#queues) {
      while (queue.length > 0 && queue[0]!.deadline < now) {
        queue.shift()!.resolve({ aborted: "other schemas keep the registry busy; retry the request" });
      }
      if (queue.length > 0) return;
      this.#queues.delete(resource);
    }
  }

  async #runNext(task: SchemaTask): Promise<TaskResult> {
    const { taskMs, idleMs } = this.#timeouts;
    const thread = this.#idle.pop() ?? this.#start();
    this.#endAfter(thread, taskMs, new LimitExceeded(`it takes longer than ${taskMs / 1000} s; simplify it`));
    try {
      return await thread.channel.call("run", task);
    } catch (error) {
      if (error instanceof LimitExceeded) return { aborted: error.message };
      throw error;
    } finally {
      if (this.#threads.has(thread)) {
        this.#idle.push(thread);
        this.#endAfter(thread, idleMs, IDLE);
      }
      this.#dispatch();
    }
  }

  #start(): Thread {
    const worker = this.#startWorker();
    const thread: Thread = { worker, channel: new Channel(worker, {}) };
    worker.on("error", (error: NodeJS.ErrnoException) => {
      const isOutOfMemory = error.code === "ERR_WORKER_OUT_OF_MEMORY";
      this.#end(thread, isOutOfMemory ? new LimitExceeded("it needs too much memory; simplify it") : error);
    });
    this.#threads.add(thread);
    return thread;
  }

  #endAfter(thread: Thread, ms: number, reason: Error): void {
    clearTimeout(thread.timer);
    thread.timer = setTimeout(() => this.#end(thread, reason), ms).unref();
  }

  /** @param reason Rejects the thread's task. */
  #end(thread: Thread, reason: Error): void {
    clearTimeout(thread.timer);
    this.#threads.delete(thread);
    this.#idle = this.#idle.filter((other) => other !== thread);
    thread.channel.close(reason);
    void thread.worker.terminate();
  }
}

class LimitExceeded extends Error {}

const IDLE = new Error("the thread is idle");
