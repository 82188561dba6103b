import { ClientError, type Cluster, withDeadline } from "@chronik/client";
import { nodeClock } from "@chronik/common";
import { ZERO_UUID } from "@chronik/kafka-protocol";
import type { Readiness } from "./provisioning/index.ts";

/** The result of a first use or of `setup`, and the instance of the topic to which it applies. */
export interface PreparedQueue extends Readiness {
  readonly topicId: string;
}

/** Returns `ZERO_UUID` if the topic is missing or may not be described. */
export async function findTopicId(cluster: Cluster, topic: string): Promise<string> {
  return (await cluster.describe([topic])).topics[0]?.topicId ?? ZERO_UUID;
}

interface Waiter {
  readonly expiresAtMs: number;
  readonly start: () => void;
  readonly reject: (error: unknown) => void;
}

/** Calls that expire this close together fail together, with the cause that the first one has seen. */
const EXPIRY_GRACE_MS = 50;
/** Long, because brokers log every denied request. */
const REPEAT_INTERVAL_MS = 30_000;

/** Holds back a queue's writes until the queue has been created and declared. After a failure, the next one retries. */
export class FirstWrite {
  /** Null until the queue has been prepared. */
  readiness: PreparedQueue | null = null;
  readonly #prepare: () => Promise<PreparedQueue>;
  readonly #deadlineMs: number;
  #waiters: Waiter[] = [];
  #preparedAtMs = 0;

  constructor(prepare: () => Promise<PreparedQueue>, deadlineMs: number) {
    this.#prepare = prepare;
    this.#deadlineMs = deadlineMs;
  }

  /**
   * Whether a write must go through {@link after}. One that needs scheduling tries again to enable it from time to
   * time, because a node may have been down, or a permission may have been granted.
   */
  mustWait(needsScheduling: boolean): boolean {
    if (this.readiness === null) return true;
    if (!needsScheduling || this.readiness.scheduleProblem === null) return false;
    return this.#waiters.length > 0 || nodeClock.monotonicMs() >= this.#preparedAtMs + REPEAT_INTERVAL_MS;
  }

  /** Starts the writes in the order of their calls, and before any later one. */
  after<Result>(write: () => Promise<Result>): Promise<Result> {
    return new Promise((resolve, reject) => {
      const expiresAtMs = nodeClock.monotonicMs() + this.#deadlineMs;
      if (this.#waiters.push({ expiresAtMs, start: () => resolve(write()), reject }) === 1) void this.#run();
    });
  }

  /** Runs the first use again, after one of the queue's topics has been deleted. Later writes wait for it. */
  repeat(): Promise<void> {
    this.readiness = null;
    return this.after(() => Promise.resolve());
  }

  /** Repeats the first use if it was for another topic with this name. The new one may not be declared as a queue. */
  async repeatUnlessFor(topicId: string): Promise<void> {
    if (this.readiness?.topicId !== topicId) await this.repeat();
  }

  /** Records the result of `setup`, which makes the first use unnecessary. */
  adopt(readiness: PreparedQueue): void {
    if (this.readiness === null && this.#waiters.length > 0) return;
    this.readiness = readiness;
    this.#preparedAtMs = nodeClock.monotonicMs();
  }

  async #run(): Promise<void> {
    for (let timeoutMs = this.#deadlineMs; ;) {
      try {
        const readiness = await withDeadline(timeoutMs, this.#prepare);
        const waiters = this.#waiters.splice(0);
        this.adopt(readiness);
        for (const { start } of waiters) start();
        return;
      } catch (error) {
        const nowMs = nodeClock.monotonicMs();
        const isTimeout = error instanceof ClientError && error.code === "TIMED_OUT";
        const hasTime = ({ expiresAtMs }: Waiter) => isTimeout && expiresAtMs > nowMs + EXPIRY_GRACE_MS;
        for (const waiter of this.#waiters) if (!hasTime(waiter)) waiter.reject(error);
        this.#waiters = this.#waiters.filter(hasTime);
        if (this.#waiters.length === 0) return;
        timeoutMs = Math.ceil(this.#waiters[0]!.expiresAtMs - nowMs);
      }
    }
  }
}
