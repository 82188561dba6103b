import { errorCodes } from "@chronik/kafka-protocol";
import type { PartitionContext } from "./context.ts";

const RETRY_MS = 500;

/** Whether an error of the share coordinator means that the state in memory is obsolete. Other errors are retried. */
export function isFenced(error: number): boolean {
  return (
    error === errorCodes.FENCED_LEADER_EPOCH ||
    error === errorCodes.FENCED_STATE_EPOCH ||
    error === errorCodes.UNKNOWN_TOPIC_OR_PARTITION
  );
}

/** Calls back after a pause, unless the share partition has been closed. */
export function retryLater(context: PartitionContext, retry: () => void): void {
  context.ports.timers.set(RETRY_MS, () => {
    if (!context.isClosed) retry();
  });
}

/** A pause after a failed write. When it ends, the share partition resumes its pending work. */
export class RetryPause {
  isActive = false;
  readonly #context: PartitionContext;

  constructor(context: PartitionContext) {
    this.#context = context;
  }

  start(): void {
    if (this.isActive) return;
    this.isActive = true;
    retryLater(this.#context, () => {
      this.isActive = false;
      this.#context.changed();
    });
  }
}
