import type { TopicPartition } from "../../../partitions/produce/ports.ts";
import type { TransactionEnd } from "../../../partitions/replica/transactions/transaction-end.ts";
import type { Timers } from "../../../ports.ts";
import type { MarkerDelivery } from "../ports.ts";

export interface Delivery {
  readonly end: TransactionEnd;
  readonly partitions: readonly TopicPartition[];
  readonly done: (error: number) => void;
  isGivenUp: boolean;
}

/** A marker delivery that the test completes. */
export class FakeDelivery implements MarkerDelivery {
  /** If true, each delivery succeeds in the same event loop turn. */
  arrives = true;
  readonly deliveries: Delivery[] = [];
  readonly #timers: Pick<Timers, "defer">;

  constructor(timers: Pick<Timers, "defer">) {
    this.#timers = timers;
  }

  deliver(end: TransactionEnd, partitions: readonly TopicPartition[], done: (error: number) => void): () => void {
    const delivery: Delivery = { end, partitions, done, isGivenUp: false };
    this.deliveries.push(delivery);
    if (this.arrives) this.#timers.defer(() => this.response(delivery));
    return () => {
      delivery.isGivenUp = true;
    };
  }

  response({ done, isGivenUp }: Delivery, error = 0): void {
    if (!isGivenUp) done(error);
  }
}
