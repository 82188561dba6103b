import type { RequestContext, Timers } from "../../ports.ts";

interface Listing {
  readonly client: Pick<RequestContext, "connection" | "responseMemory">;
  readonly run: (done: () => void) => void;
  readonly onClosed: () => void;
}

/**
 * Runs listings one at a time, in the order of their arrival, and only while there is memory for responses.
 *
 * Listings that ran side by side would each take their share of every event loop turn, hold their results at the same
 * time, and finally all be encoded in the same turn.
 */
export class ListingQueue {
  readonly #timers: Pick<Timers, "defer">;
  readonly #waiting = new Set<Listing>();
  #isRunning = false;

  constructor(timers: Pick<Timers, "defer">) {
    this.#timers = timers;
  }

  /**
   * @param run Must call `done` once.
   * @param onClosed Called instead of `run` if the client disconnects first.
   */
  add(client: Listing["client"], run: Listing["run"], onClosed: Listing["onClosed"]): void {
    this.#start({ client, run, onClosed }, false);
  }

  /** @param isAdmitted Whether the response memory pool has just admitted the client. */
  #start(listing: Listing, isAdmitted: boolean): void {
    const { connection, responseMemory: memory } = listing.client;
    if (connection?.isOver) return listing.onClosed();
    if (this.#isRunning) this.#waiting.add(listing);
    // It waits outside the queue, so that a client that does not read its responses delays only itself.
    else if (!isAdmitted && memory !== undefined && memory.bytesMax !== Number.POSITIVE_INFINITY) {
      memory.wait(() => this.#start(listing, true), listing.onClosed);
    } else this.#run(listing);
  }

  #run({ run }: Listing): void {
    this.#isRunning = true;
    const done = () => this.#timers.defer(() => this.#startNext());
    try {
      run(done);
    } catch (error) {
      // A program's own authorizer can throw, which must not block all later listings.
      done();
      throw error;
    }
  }

  #startNext(): void {
    this.#isRunning = false;
    for (const listing of this.#waiting) {
      if (this.#isRunning) return;
      this.#waiting.delete(listing);
      this.#start(listing, false);
    }
  }
}
