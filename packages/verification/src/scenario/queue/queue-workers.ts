import { type ClientOptions, ShareWorker } from "../../client/index.ts";
import type { QueueWorkersPlan } from "../plan.ts";
import type { SimWorld } from "../sim-world.ts";

export interface QueueWorkersOptions {
  readonly workers: QueueWorkersPlan;
  readonly world: SimWorld;
  readonly group: string;
  readonly topic: string;
  readonly clientOptions: (id: string) => ClientOptions;
}

const RESTART_MS = 50;

/** The workers of a queue, which may start late, leave together for a while, and die one by one. */
export class QueueWorkers {
  readonly #options: QueueWorkersOptions;
  readonly #workers: ShareWorker[] = [];
  #startCount = 0;
  /** Whether a worker that exits is replaced. */
  #isPresent = false;

  constructor(options: QueueWorkersOptions) {
    this.#options = options;
  }

  start(): void {
    const { workers, world, group } = this.#options;
    world.queue.after(workers.startMs, () => {
      if (world.isCalm) return;
      this.arrive();
      world.rest(workers.absences ?? undefined, { begin: () => this.#leave(), end: () => this.arrive() });
      world.churn(group, workers.churnMs, (random) => {
        const worker = random.pick(this.#workers);
        worker.kill();
        worker.onIdle();
      });
    });
  }

  /** Starts the workers, unless they are running. */
  arrive(): void {
    if (this.#isPresent) return;
    this.#isPresent = true;
    for (let slot = 0; slot < this.#options.workers.count; slot++) this.#startWorker(slot);
  }

  kill(): void {
    this.#isPresent = false;
    for (const worker of this.#workers) worker.kill();
  }

  #leave(): void {
    this.#isPresent = false;
    for (const worker of this.#workers) worker.stop();
  }

  #startWorker(slot: number): void {
    const { workers, world, group, topic, clientOptions } = this.#options;
    const worker = new ShareWorker({
      ...workers,
      ...clientOptions(`q${slot}-${this.#startCount++}`),
      group,
      topics: [topic],
      isCalm: () => world.isCalm,
      leaderEpochOf: () => null,
    });
    this.#workers[slot] = worker;
    worker.onIdle = () => {
      world.queue.after(RESTART_MS, () => {
        if (this.#isPresent && this.#workers[slot] === worker) this.#startWorker(slot);
      });
    };
    worker.start();
  }
}
