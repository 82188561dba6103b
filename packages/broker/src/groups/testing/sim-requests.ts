import { errorCodes } from "@chronik/kafka-protocol";
import { check } from "../../coordinator/testing/history.ts";
import type { Destination } from "./sim-coordinators.ts";

/** Retriable errors during a coordinator change or while the log has too few replicas. */
export const COORDINATOR_ERRORS: ReadonlySet<number> = new Set([
  errorCodes.NOT_COORDINATOR,
  errorCodes.COORDINATOR_NOT_AVAILABLE,
  errorCodes.COORDINATOR_LOAD_IN_PROGRESS,
]);

/** The requests of a simulated group member, which waits for one response at a time. */
export class SimRequests {
  /** Number of the current request. Responses to other requests are ignored. */
  current = 0;
  #waitingAt: Destination | null = null;

  get isWaiting(): boolean {
    return this.#waitingAt !== null;
  }

  /** Whether the member waits for a node that has died. */
  get isLost(): boolean {
    return this.#waitingAt?.isDead() ?? false;
  }

  /** Begins a request and returns its callback, which may be called only once. */
  track<Result>(to: Destination, then: (response: Result) => void): (response: Result) => void {
    const request = ++this.current;
    this.#waitingAt = to;
    let hasResponse = false;
    return (response) => {
      check(!hasResponse, "a request received two responses");
      hasResponse = true;
      if (request !== this.current || to.isDead()) return;
      this.#waitingAt = null;
      then(response);
    };
  }

  /** Stops waiting, as after a disconnect or a timeout. */
  abandon(): void {
    this.current++;
    this.#waitingAt = null;
  }
}
