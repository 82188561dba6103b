import { assert } from "../errors.ts";
import { Fifo } from "../log/fifo.ts";
import type { LoadedPart } from "../log/types.ts";
import type { PartitionKey } from "./message.ts";

/** An in-flight message. Its bytes leave the window when `endOffset` is acknowledged. */
interface Inflight {
  readonly endOffset: number;
  readonly sizeBytes: number;
}

/**
 * The leader's state for one follower of one partition, from the moment their logs match.
 *
 * Invariants:
 * - `acknowledgedOffset` ≤ `nextOffset` ≤ the leader's log end. An acknowledgement past `nextOffset` is ignored.
 * - Both only increase. A follower that loses its position subscribes again.
 * - `inflightBytes` is the total size of the messages that are sent and not fully acknowledged.
 */
export class Subscription implements PartitionKey {
  readonly topicId: string;
  readonly partition: number;
  readonly node: number;
  readonly session: number;
  readonly leaderEpoch: number;
  /** False once the subscription has ended, so that stale references skip it. */
  live = true;
  /** Whether the follower is out of sync, so that its bytes count against the catch-up window. */
  isBehind = false;
  /** Whether it has left the send queues to wait for the `SourceThrottle`. */
  isThrottled = false;
  /** The prefetched data and its offset. `part` is null if the prefetch returned nothing. */
  loaded: { readonly offset: number; readonly part: LoadedPart | null } | null = null;
  /** Whether the follower has yet to be told that its subscription was accepted. */
  responseDue = true;
  highWatermarkSent = -1;
  logStartOffsetSent = -1;
  /** The follower's log start offset, as last reported. */
  followerStartOffset = 0;
  #nextOffset: number;
  /** Everything below is durable at the follower. */
  #acknowledgedOffset: number;
  readonly #inflight = new Fifo<Inflight>();
  #inflightBytes = 0;

  constructor(options: {
    topicId: string;
    partition: number;
    node: number;
    session: number;
    leaderEpoch: number;
    logEndOffset: number;
    durableEndOffset: number;
  }) {
    this.topicId = options.topicId;
    this.partition = options.partition;
    this.node = options.node;
    this.session = options.session;
    this.leaderEpoch = options.leaderEpoch;
    this.#nextOffset = options.logEndOffset;
    this.#acknowledgedOffset = options.durableEndOffset;
  }

  /** Everything below was sent to the follower or was already in its log. */
  get nextOffset(): number {
    return this.#nextOffset;
  }

  get inflightBytes(): number {
    return this.#inflightBytes;
  }

  sent(run: { baseOffset: number; endOffset: number; payload: Uint8Array }): void {
    assert(run.baseOffset === this.#nextOffset, "a follower is sent its batches without gaps or duplicates");
    this.#nextOffset = run.endOffset;
    this.#inflightBytes += run.payload.byteLength;
    this.#inflight.push({ endOffset: run.endOffset, sizeBytes: run.payload.byteLength });
  }

  /** Returns false, and changes nothing, for a stale or impossible offset. */
  acknowledge(durableEndOffset: number): boolean {
    if (!(durableEndOffset > this.#acknowledgedOffset && durableEndOffset <= this.#nextOffset)) return false;
    this.#acknowledgedOffset = durableEndOffset;
    for (;;) {
      const first = this.#inflight.peek();
      if (first === undefined || first.endOffset > durableEndOffset) break;
      this.#inflightBytes -= first.sizeBytes;
      this.#inflight.shift();
    }
    return true;
  }
}
