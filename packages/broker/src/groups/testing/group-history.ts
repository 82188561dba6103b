import { check, History } from "../../coordinator/testing/history.ts";
import { OffsetHistory } from "./offset-history.ts";

/** Partitions of the only topic in the simulation. */
export const TOPIC_PARTITIONS = [0, 1, 2, 3, 4, 5];

/** Coverage marks that the runs must reach to be meaningful. */
export type Reached =
  | "assigned"
  | "commit acknowledged"
  | "commit rejected"
  | "commit in doubt"
  | "commit of an old generation"
  | "two failovers in a row"
  | "skipped assignment"
  | "fenced"
  | "response from a deposed leader"
  | "loaded"
  | "transaction committed"
  | "transaction aborted"
  | "too late for a transaction"
  | "offsets held by a transaction";

/**
 * Checks the responses that simulated clients receive:
 *
 * - A partition has one owner per generation, across all coordinators.
 * - Only commits from the latest generation with a delivered assignment are acknowledged.
 * - Offsets satisfy {@link OffsetHistory}.
 */
export class GroupHistory extends History<Reached> {
  readonly offsets = new OffsetHistory();
  readonly #owners = new Map<string, string>();
  readonly #assignments = new Map<string, string>();
  readonly #newestGeneration = new Map<string, number>();

  /** `identity` is stable across restarts of a static member. */
  assigned(member: { groupId: string; generationId: number; identity: string }, partitions: readonly number[]): void {
    const { groupId, generationId, identity } = member;
    const key = `${groupId} generation ${generationId} member ${identity}`;
    const text = [...partitions].sort().join(",");
    check(
      (this.#assignments.get(key) ?? text) === text,
      `${key} was assigned ${this.#assignments.get(key)}, now ${text}`,
    );
    this.#assignments.set(key, text);
    for (const partition of partitions) {
      const owned = `${groupId} generation ${generationId} partition ${partition}`;
      const owner = this.#owners.get(owned) ?? identity;
      check(owner === identity, `${owned} belongs to ${owner} and to ${identity}`);
      this.#owners.set(owned, identity);
    }
    this.#newestGeneration.set(groupId, Math.max(generationId, this.newestGeneration(groupId)));
    this.mark("assigned");
  }

  newestGeneration(groupId: string): number {
    return this.#newestGeneration.get(groupId) ?? -1;
  }

  acknowledged(
    commit: { groupId: string; partition: number; offset: number; generationId: number },
    newestAtIssue: number,
  ): void {
    const { groupId, partition, offset, generationId } = commit;
    const old = generationId >= 0 && generationId < newestAtIssue;
    check(!old, `generation ${generationId} of ${groupId} committed after generation ${newestAtIssue} started`);
    this.offsets.acknowledged(groupId, partition, offset);
    this.mark("commit acknowledged");
  }
}
