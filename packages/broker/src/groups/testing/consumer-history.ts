import { check, History } from "../../coordinator/testing/history.ts";
import { OffsetHistory } from "./offset-history.ts";

/** Coverage marks that the runs must reach to be meaningful. */
export type ReachedByConsumers =
  | "response lost"
  | "classic member stored"
  | "downgrade stored"
  | "commit acknowledged"
  | "commit in doubt"
  | "commit rejected"
  | "fenced"
  | "instance id not released"
  | "left"
  | "left temporarily"
  | "partitions revoked"
  | "removed by an operator"
  | "removed without knowing"
  | "response from a deposed leader";

/** A group member from the client's point of view. */
export interface Owner {
  readonly name: string;
  /** Whether the coordinator may have removed the member, after a timeout or at an operator's request. */
  readonly mayBeRemoved: boolean;
}

/**
 * Checks the responses that consumer protocol members receive:
 *
 * - A partition has one owner. Ownership lasts from the assigning response until the member revokes the partition or
 *   may have been removed.
 * - Only the owner's commits are acknowledged.
 * - Offsets satisfy {@link OffsetHistory}.
 */
export class ConsumerHistory extends History<ReachedByConsumers> {
  readonly offsets = new OffsetHistory();
  readonly #owners = new Map<string, Owner>();

  /** Records that the coordinator assigned the partition to the member. */
  given(owner: Owner, partition: string): void {
    const before = this.#owners.get(partition) ?? owner;
    if (before !== owner) {
      check(before.mayBeRemoved, `${partition} was assigned to ${owner.name} before ${before.name} revoked it`);
      this.mark("removed without knowing");
    }
    this.#owners.set(partition, owner);
  }

  givenUp(owner: Owner, partition: string): void {
    if (this.#owners.get(partition) === owner) this.#owners.delete(partition);
  }

  ownerOf(partition: string): Owner | undefined {
    return this.#owners.get(partition);
  }
}
