import { errorCodes } from "@chronik/kafka-protocol";
import type { TopicPartition, TransactionEnd } from "../../partitions/index.ts";
import type { Timers } from "../../ports.ts";
import { collectErrors } from "./collect-errors.ts";
import type { LedPartition, MarkersRequest } from "./peer-transaction-requests.ts";
import type { EndTransaction } from "./ports.ts";

/** Number of incarnations remembered. Only the latest one of each node sends requests. */
const INCARNATIONS_MAX = 1000;

export interface MarkerReceiverOptions {
  readonly timers: Timers;
  readonly local: EndTransaction;
  /** Returns the leader epoch, or undefined if this node does not lead the partition. */
  readonly leadingEpoch: (at: TopicPartition) => number | undefined;
}

/**
 * Writes the markers sent by remote coordinators.
 *
 * Invariant: once this node knows that a coordinator abandoned a request, it does not write that request's markers. A
 * delayed marker would end the producer's next transaction, which has the same epoch before `transaction.version` 2.
 */
export class MarkerReceiver {
  readonly #options: MarkerReceiverOptions;
  /** By incarnation: requests with a lower sequence number are stale. */
  readonly #firstOpen = new Map<string, number>();
  /** Callbacks waiting for markers that are being written. */
  readonly #writing = new Map<string, ((error: number) => void)[]>();

  constructor(options: MarkerReceiverOptions) {
    this.#options = options;
  }

  /** Calls `respond` once, with an error code for each partition of each marker. */
  receive(request: MarkersRequest, respond: (errors: readonly number[]) => void): void {
    const all = request.markers.flatMap(({ end, partitions }) => partitions.map((at) => ({ end, at })));
    if (this.#isStale(request)) return respond(all.map(() => errorCodes.REQUEST_TIMED_OUT));
    const { timers } = this.#options;
    const collect = collectErrors({ timers, count: all.length, late: errorCodes.REQUEST_TIMED_OUT }, respond);
    for (const [index, { end, at }] of all.entries()) this.#write(end, at, (error) => collect(index, error));
  }

  #isStale({ incarnation, number, firstOpen }: MarkersRequest): boolean {
    const known = this.#firstOpen.get(incarnation) ?? 0;
    this.#firstOpen.delete(incarnation);
    this.#firstOpen.set(incarnation, Math.max(known, firstOpen));
    if (this.#firstOpen.size > INCARNATIONS_MAX) this.#firstOpen.delete(this.#firstOpen.keys().next().value!);
    return number < known;
  }

  #write(end: TransactionEnd, at: LedPartition, done: (error: number) => void): void {
    const { local, timers, leadingEpoch } = this.#options;
    if (leadingEpoch(at) !== at.leaderEpoch) return timers.defer(() => done(errorCodes.NOT_LEADER_OR_FOLLOWER));
    const key = [
      at.topic,
      at.partition,
      at.leaderEpoch,
      end.producerId,
      end.producerEpoch,
      end.coordinatorEpoch,
    ].join();
    const waiting = this.#writing.get(key);
    if (waiting !== undefined) {
      waiting.push(done);
      return;
    }
    const begun = [done];
    this.#writing.set(key, begun);
    local.endTransaction(at, end, (error) => {
      this.#writing.delete(key);
      for (const each of begun) each(error);
    });
  }
}
