import { check } from "../../coordinator/testing/history.ts";

/** Checks that a committed offset never falls below one that was acknowledged or previously fetched. */
export class OffsetHistory {
  readonly #issued = new Set<string>();
  readonly #leastVisible = new Map<string, number>();
  #lastOffset = 0;

  /** Returns a new offset, greater than all earlier ones. */
  issue(groupId: string, partition: number): number {
    this.#lastOffset++;
    this.#issued.add(`${groupId} ${partition} ${this.#lastOffset}`);
    return this.#lastOffset;
  }

  acknowledged(groupId: string, partition: number, offset: number): void {
    this.#raise(`${groupId} ${partition}`, offset);
  }

  /** Records a fetched offset; 0 means none. */
  seen(groupId: string, partition: number, offset: number): void {
    const key = `${groupId} ${partition}`;
    const least = this.#leastVisible.get(key) ?? 0;
    check(offset >= least, `the committed offset of ${key} went back from ${least} to ${offset}`);
    check(offset === 0 || this.#issued.has(`${key} ${offset}`), `offset ${offset} was never committed for ${key}`);
    this.#raise(key, offset);
  }

  #raise(key: string, offset: number): void {
    this.#leastVisible.set(key, Math.max(offset, this.#leastVisible.get(key) ?? 0));
  }
}
