import type { PartitionLog } from "@chronik/wal";
import type { LogShadow } from "./log-shadow.ts";
import type { ObservedReplica } from "./observed.ts";

/** The state of one replica at its last check. */
class ReplicaState {
  readonly #replica: ObservedReplica;
  #shadow: LogShadow | undefined;
  #highWatermark = -1;
  #logEndOffset = -1;
  #ackableEndOffset = -1;
  #leadingEpoch: number | undefined;
  #isr: readonly number[] | null = null;
  #replacements: number | undefined;
  #deletedOffset: number | undefined;
  #tieredStartOffset: number | undefined;

  constructor(replica: ObservedReplica) {
    this.#replica = replica;
  }

  get isUnchanged(): boolean {
    const replica = this.#replica;
    const { replica: ends } = replica;
    const shadow = this.#shadow;
    return (
      ends.logEndOffset === this.#logEndOffset &&
      replica.highWatermark === this.#highWatermark &&
      ends.ackableEndOffset === this.#ackableEndOffset &&
      replica.leadingEpoch === this.#leadingEpoch &&
      replica.isr === this.#isr &&
      shadow?.replacements === this.#replacements &&
      shadow?.deletedOffset === this.#deletedOffset &&
      replica.image.tieredStartOffset === this.#tieredStartOffset &&
      shadow?.problem == null
    );
  }

  update(shadowOf: (log: PartitionLog) => LogShadow | undefined): void {
    const { highWatermark, leadingEpoch, isr, replica } = this.#replica;
    this.#shadow = shadowOf(replica.log);
    this.#highWatermark = highWatermark;
    this.#logEndOffset = replica.logEndOffset;
    this.#ackableEndOffset = replica.ackableEndOffset;
    this.#leadingEpoch = leadingEpoch;
    this.#isr = isr;
    this.#tieredStartOffset = this.#replica.image.tieredStartOffset;
    this.#replacements = this.#shadow?.replacements;
    this.#deletedOffset = this.#shadow?.deletedOffset;
  }
}

/**
 * Detects the steps that leave a node's replicas unchanged. Most steps do, and their checks can be skipped.
 *
 * Invariant: this class compares every field that {@link ReplicaInvariants} and {@link DeletionInvariants} compare with
 * earlier observations.
 */
export class ReplicaChangeDetector {
  readonly #shadowOf: (log: PartitionLog) => LogShadow | undefined;
  /** By node. */
  readonly #seen = new Map<number, { readonly replicas: Iterable<ObservedReplica>; readonly states: ReplicaState[] }>();

  constructor(shadowOf: (log: PartitionLog) => LogShadow | undefined) {
    this.#shadowOf = shadowOf;
  }

  /**
   * Returns whether the replicas are unchanged since {@link note}. A node returns the same array until its set of
   * replicas changes.
   */
  isSame(node: number, replicas: Iterable<ObservedReplica>): boolean {
    const seen = this.#seen.get(node);
    if (seen === undefined || seen.replicas !== replicas) return false;
    for (const state of seen.states) if (!state.isUnchanged) return false;
    return true;
  }

  note(node: number, replicas: Iterable<ObservedReplica>): void {
    let seen = this.#seen.get(node);
    if (seen?.replicas !== replicas) {
      seen = { replicas, states: Array.from(replicas, (replica) => new ReplicaState(replica)) };
      this.#seen.set(node, seen);
    }
    for (const state of seen.states) state.update(this.#shadowOf);
  }

  forget(node: number): void {
    this.#seen.delete(node);
  }
}
