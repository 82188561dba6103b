import { errorCodes } from "@chronik/kafka-protocol";
import { isCorruptBatch, nextTurn, rethrowViolation, sleep, type Task, wait } from "@chronik/wal/internal";
import type { Logger } from "../ports.ts";
import type { CoordinatorKind, CoordinatorShard } from "./coordinator-kind.ts";
import { LOAD_RETRY_MS, REPAIR_WAIT_MS } from "./limits.ts";
import type { CoordinatorLog, LedPartition, LoggedBatch } from "./ports.ts";
import type { ShardState } from "./shard-state.ts";

export type LoadOutcome<State> =
  | { readonly kind: "loaded"; readonly state: State }
  /** The log is unreadable or has a corrupt record. The partition is unavailable on this node. */
  | { readonly kind: "failed"; readonly error: Error }
  /** This node no longer leads the partition. */
  | { readonly kind: "lost" };

type Kind<Stored, State extends ShardState<Stored>> = Omit<
  CoordinatorKind<Stored, State, CoordinatorShard>,
  "makeShard" | "encode"
>;

/**
 * Replays a partition of the internal topic, one chunk per event loop turn, then waits until the high watermark covers
 * all of it. There are no concurrent appends: the shard being loaded is the partition's only writer.
 */
export class ShardLoader<Stored, State extends ShardState<Stored>> {
  readonly #at: LedPartition;
  readonly #kind: Kind<Stored, State>;
  readonly #log: CoordinatorLog;
  readonly #logger: Logger;
  #state: State;
  #offset: number;
  #recordCount = 0;
  #unknownCount = 0;

  constructor(options: { at: LedPartition; kind: Kind<Stored, State>; log: CoordinatorLog; logger: Logger }) {
    this.#at = options.at;
    this.#kind = options.kind;
    this.#state = options.kind.makeState();
    this.#log = options.log;
    this.#logger = options.logger;
    this.#offset = options.log.logStartOffset(options.at.partition);
  }

  /** Never completes synchronously. */
  *load(): Task<LoadOutcome<State>> {
    const outcome = yield* this.#replay();
    if (outcome.kind === "loaded") {
      this.#kind.onLoaded({ at: this.#at, state: outcome.state, recordCount: this.#recordCount });
    }
    if (this.#unknownCount > 0) {
      this.#logger.warn(`skipped records of unknown types in ${this.#kind.topic}`, {
        partition: this.#at.partition,
        recordCount: this.#unknownCount,
      });
    }
    return outcome;
  }

  *#replay(): Task<LoadOutcome<State>> {
    let pause = this.#untilReadable();
    for (;;) {
      yield* pause;
      try {
        const progressed = this.#readChunk();
        if (this.#offset >= this.#log.logEndOffset(this.#at.partition)) break;
        pause = progressed ? this.#untilReadable() : sleep(LOAD_RETRY_MS);
      } catch (error) {
        rethrowViolation(error);
        if (isCorruptBatch(error)) pause = sleep(REPAIR_WAIT_MS);
        else return { kind: "failed", error: error instanceof Error ? error : new Error(String(error)) };
      }
    }
    const error = yield* wait<number>((done) => this.#log.whenCommitted(this.#at, done));
    return error === errorCodes.NONE ? { kind: "loaded", state: this.#state } : { kind: "lost" };
  }

  #untilReadable(): Task {
    if (this.#log.whenReadable === undefined) return nextTurn();
    return wait((done) => this.#log.whenReadable!(this.#at.partition, this.#offset, () => done()));
  }

  /** Returns false if nothing more is readable yet. */
  #readChunk(): boolean {
    const startOffset = this.#log.logStartOffset(this.#at.partition);
    if (this.#offset < startOffset) {
      // Records were deleted during the load. Their tombstones and markers may be among those that are now skipped.
      this.#state = this.#kind.makeState();
      this.#offset = startOffset;
      this.#recordCount = 0;
      this.#unknownCount = 0;
    }
    const { batches, nextOffset } = this.#log.read(this.#at.partition, this.#offset);
    for (const batch of batches) this.#apply(batch);
    const progressed = nextOffset > this.#offset;
    this.#offset = nextOffset;
    return progressed;
  }

  #apply(batch: LoggedBatch): void {
    if (batch.kind === "end") return this.#state.applyEnd(batch.end);
    if (batch.hasGaps) this.#state.applyGap?.();
    for (const record of batch.records) {
      const stored = this.#kind.decode(record);
      if (stored === null) this.#unknownCount++;
      else this.#state.apply(stored, batch.producer, batch.baseOffset);
    }
    this.#recordCount += batch.records.length;
  }
}
