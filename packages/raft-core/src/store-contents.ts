import type { StoredSnapshot } from "./stored-snapshot.ts";

/** Tracks which snapshots a `SnapshotStore` holds, and which of them a restart may need. */
export class StoreContents {
  readonly #byName = new Map<string, StoredSnapshot>();
  /** The name in the last durable write with a snapshot, if any, and those in the later writes. */
  readonly #logged: (string | undefined)[];
  /** Their removal failed, and is repeated after the next snapshot. */
  readonly #unremoved: StoredSnapshot[] = [];

  /** @param initial The snapshot that the log refers to at startup. */
  constructor(initial: StoredSnapshot | undefined) {
    this.#logged = [initial?.name];
    if (initial !== undefined) this.add(initial);
  }

  /** Whether there is a snapshot besides the durable one. */
  get hasOthers(): boolean {
    return this.#byName.size > (this.#logged[0] === undefined ? 0 : 1);
  }

  has({ name }: StoredSnapshot): boolean {
    return this.#byName.has(name);
  }

  add(stored: StoredSnapshot): void {
    this.#byName.set(stored.name, stored);
  }

  /** Records that the log was given a reference to the snapshot. */
  onWritten({ name }: StoredSnapshot): void {
    this.#logged.push(name);
  }

  /** Records that the oldest of those writes is durable. */
  onDurable(): void {
    this.#logged.shift();
    for (const stored of this.#unremoved.splice(0)) this.add(stored);
  }

  onRemovalFailed(stored: StoredSnapshot): void {
    this.#unremoved.push(stored);
  }

  /** Forgets and returns the snapshots that are not in `used`, and that the log cannot refer to after a crash. */
  takeUnused(used: readonly StoredSnapshot[]): StoredSnapshot[] {
    const kept = new Set([...this.#logged, ...used.map(({ name }) => name)]);
    const unused = [...this.#byName.values()].filter(({ name }) => !kept.has(name));
    for (const { name } of unused) this.#byName.delete(name);
    return unused;
  }
}
