import { DueIndex, type IndexEntry, type KeyWords } from "./due-index.ts";

/** Something that keeps due jobs from being delivered, such as a permission or an unavailable partition. */
export interface Blocker {
  /** Equal for blockers that end together. */
  readonly id: string;
  /** Completes the sentence "the job is held because". */
  readonly reason: string;
  /** The principal that needs Write on the target, if that would end it. */
  readonly deniedPrincipal?: string;
  isActive(): boolean;
}

export interface HeldGroup {
  readonly blocker: Blocker;
  readonly count: number;
  /** The job that was due first, and its due time. */
  readonly first: IndexEntry;
  readonly dueMs: number;
}

/**
 * The due jobs that cannot be delivered, by their blocker. They cost no reads while it lasts, and do not delay other
 * jobs. This is not stored: a new leader finds the blockers again.
 */
export class HeldJobs {
  /** No index is empty. */
  readonly #groups = new Map<string, { readonly blocker: Blocker; readonly index: DueIndex }>();

  get groups(): HeldGroup[] {
    return Array.from(this.#groups.values(), ({ blocker, index }) => {
      const [first] = index.due(index.earliestMs, 1);
      return { blocker, count: index.size, first: first!, dueMs: first!.dueMs };
    });
  }

  add({ words, type, dueMs, offset }: IndexEntry, blocker: Blocker): void {
    this.delete(words);
    const index = this.#groups.get(blocker.id)?.index ?? new DueIndex();
    this.#groups.set(blocker.id, { blocker, index });
    index.set(words, type, dueMs, offset);
  }

  delete(words: KeyWords): void {
    if (this.#groups.size > 0) this.#change((index) => index.delete(words));
  }

  deleteBefore(offset: number): void {
    this.#change((index) => index.deleteBefore(offset));
  }

  blockerOf({ words }: IndexEntry): Blocker | undefined {
    return [...this.#groups.values()].find(({ index }) => index.get(words) !== undefined)?.blocker;
  }

  /** Returns the earliest jobs whose blockers have ended. */
  released(nowMs: number, countMax: number): IndexEntry[] {
    const entries: IndexEntry[] = [];
    for (const { blocker, index } of this.#groups.values()) {
      if (!blocker.isActive()) entries.push(...index.due(nowMs, countMax - entries.length));
    }
    return entries;
  }

  #change(change: (index: DueIndex) => void): void {
    for (const [id, { index }] of this.#groups) {
      change(index);
      if (index.size === 0) this.#groups.delete(id);
    }
  }
}
