import { errorCodes } from "@chronik/kafka-protocol";
import type { PartitionContext } from "./context.ts";
import { retryLater } from "./retry.ts";

/**
 * Verifies that the state in memory is still current when another session starts to use it. The group's offsets may
 * have been reset, or the group deleted, while an old session kept the share partition loaded.
 *
 * Each session takes a ticket, and may acquire records once a check that began after that has passed.
 */
export class EpochCheck {
  readonly #context: PartitionContext;
  #issued = 0;
  /** The first ticket is covered by loading the state. */
  #passed = 1;
  /** Null until the state is loaded. */
  #stateEpoch: number | null = null;
  #isRunning = false;

  constructor(context: PartitionContext) {
    this.#context = context;
  }

  takeTicket(): number {
    this.#issued++;
    this.#run();
    return this.#issued;
  }

  hasPassed(ticket: number): boolean {
    return this.#stateEpoch !== null && ticket <= this.#passed;
  }

  loaded(stateEpoch: number): void {
    this.#stateEpoch = stateEpoch;
    this.#run();
  }

  #run(): void {
    if (this.#isRunning || this.#stateEpoch === null || this.#passed >= this.#issued) return;
    const context = this.#context;
    const ticket = this.#issued;
    const runAgain = (): void => {
      this.#isRunning = false;
      this.#run();
    };
    this.#isRunning = true;
    context.ports.store.summarize(context.key, (summary) => {
      if (context.isClosed) return;
      if (typeof summary === "number") return retryLater(context, runAgain);
      if (summary?.stateEpoch !== this.#stateEpoch) return context.close(errorCodes.FENCED_STATE_EPOCH);
      if (summary.leaderEpoch > context.leaderEpoch) return context.close(errorCodes.FENCED_LEADER_EPOCH);
      this.#passed = ticket;
      context.changed();
      runAgain();
    });
  }
}
