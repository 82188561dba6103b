import { errorCodes } from "@chronik/kafka-protocol";
import { DELIVERY_STATES, type DeadLetters } from "../ports.ts";
import type { PartitionContext } from "./context.ts";
import type { InFlightRecords } from "./in-flight-records.ts";
import { sizeOf } from "./record-ranges.ts";
import { RetryPause } from "./retry.ts";
import type { DeliveryCounters } from "./view.ts";

/** Maximum number of concurrent dead-letter writes per share partition. */
const WRITES_MAX = 32;

/**
 * Writes `archiving` records to the dead-letter topic, and then archives them. It waits until that state is stored, so
 * a record that has a dead letter is never delivered again, and a new leader finishes what an old one began.
 */
export class Archiver {
  readonly #context: PartitionContext;
  readonly #records: InFlightRecords;
  readonly #counters: DeliveryCounters;
  readonly #pause: RetryPause;
  readonly #onFailure: () => void;
  #writeCount = 0;

  constructor(context: PartitionContext, records: InFlightRecords, counters: DeliveryCounters, onFailure: () => void) {
    this.#context = context;
    this.#records = records;
    this.#counters = counters;
    this.#pause = new RetryPause(context);
    this.#onFailure = onFailure;
  }

  /** Whether dead letters are being written, or wait for a retry. */
  get isBusy(): boolean {
    return this.#writeCount > 0 || this.#pause.isActive;
  }

  resume(): void {
    if (this.isBusy) return;
    const { ports, key } = this.#context;
    const { deadLetters, deliveryCountLimit } = ports.settings(key);
    const due = this.#records.ranges.all
      .filter(({ deliveryState, storage }) => deliveryState === DELIVERY_STATES.archiving && storage === "stored")
      .map(({ firstOffset, lastOffset, deliveryCount, cause }): DeadLetters => {
        const likelyCause = deliveryCount >= deliveryCountLimit ? "deliveryLimit" : "rejected";
        return { ...key, firstOffset, lastOffset, deliveryCount, cause: cause ?? likelyCause };
      });
    // The dead-letter topic may have been unset since the records failed.
    if (deadLetters === null) for (const letters of due) this.#archive(letters);
    else for (const letters of due.slice(0, WRITES_MAX)) this.#write(letters);
  }

  #write(letters: DeadLetters): void {
    this.#writeCount++;
    this.#context.ports.deadLetters.write(letters, (error) => {
      this.#writeCount--;
      this.#context.changed();
      if (error !== errorCodes.NONE) {
        if (!this.#pause.isActive) this.#onFailure();
        return this.#pause.start();
      }
      this.#counters.deadLettered += sizeOf(letters);
      this.#archive(letters);
    });
  }

  #archive({ firstOffset, lastOffset }: DeadLetters): void {
    this.#records.archive(firstOffset, lastOffset);
    this.#context.changed();
  }
}
