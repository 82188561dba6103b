import type { SeededRandom } from "./random.ts";
import { SimInode, type Survival } from "./sim-inode.ts";

export type SimNode = SimInode | SimDirectory;

type DirectoryChange =
  | { readonly kind: "link"; readonly name: string; readonly node: SimNode; readonly operation: number }
  | { readonly kind: "rename"; readonly from: string; readonly to: string; readonly operation: number }
  | { readonly kind: "unlink"; readonly name: string; readonly operation: number };

/**
 * A simulated directory: its visible entries, its durable entries, and the changes in between. After a power failure
 * either a prefix of those changes survives (a journaling file system) or any subset (POSIX).
 */
export class SimDirectory {
  entries = new Map<string, SimNode>();
  #durable = new Map<string, SimNode>();
  #changes: DirectoryChange[] = [];

  link(name: string, node: SimNode, operation: number): void {
    this.#change({ kind: "link", name, node, operation });
  }

  rename(from: string, to: string, operation: number): void {
    this.#change({ kind: "rename", from, to, operation });
  }

  unlink(name: string, operation: number): void {
    this.#change({ kind: "unlink", name, operation });
  }

  /**
   * Receives a node moved from another directory. File systems do this atomically, so a power failure never loses the
   * node: it is always here, and may also still be in the old directory.
   */
  receive(name: string, node: SimNode): void {
    this.entries.set(name, node);
    this.#durable.set(name, node);
    this.#changes = this.#changes.filter((change) => change.kind === "rename" || change.name !== name);
  }

  /** Makes the changes up to and including `operation` durable. */
  sync(operation: number): void {
    for (const change of this.#changes) if (change.operation <= operation) apply(this.#durable, change);
    this.#changes = this.#changes.filter((change) => change.operation > operation);
  }

  crash(random: SeededRandom, survival: Survival): void {
    const inOrder = random.chance(0.5);
    const prefix = random.below(this.#changes.length + 1);
    this.#changes.forEach((change, at) => {
      const happened = survival === "any" ? (inOrder ? at < prefix : random.chance(0.5)) : survival === "everything";
      if (happened) apply(this.#durable, change);
    });
    this.#changes = [];
    this.entries = new Map(this.#durable);
    for (const node of this.entries.values()) node.crash(random, survival);
  }

  copy(copied: Map<SimNode, SimNode>): SimDirectory {
    const known = copied.get(this);
    if (known) return known as SimDirectory;
    const copy = new SimDirectory();
    copied.set(this, copy);
    const nodeCopy = (node: SimNode): SimNode => {
      if (node instanceof SimDirectory) return node.copy(copied);
      return copied.getOrInsertComputed(node, () => node.copy());
    };
    for (const [name, node] of this.entries) copy.entries.set(name, nodeCopy(node));
    for (const [name, node] of this.#durable) copy.#durable.set(name, nodeCopy(node));
    for (const change of this.#changes) {
      copy.#changes.push(change.kind === "link" ? { ...change, node: nodeCopy(change.node) } : change);
    }
    return copy;
  }

  /** Drops the page cache of all clean files in this tree. */
  evict(): void {
    for (const node of this.entries.values()) node.evict();
  }

  /** Iterates over all files in this tree, in path order. */
  *files(path: string): IterableIterator<readonly [path: string, inode: SimInode]> {
    for (const name of [...this.entries.keys()].sort()) {
      const node = this.entries.get(name)!;
      if (node instanceof SimInode) yield [`${path}/${name}`, node];
      else yield* node.files(`${path}/${name}`);
    }
  }

  /** Total size of all files in this tree. */
  usedBytes(): number {
    let bytes = 0;
    for (const node of this.entries.values()) bytes += node instanceof SimInode ? node.sizeBytes : node.usedBytes();
    return bytes;
  }

  #change(change: DirectoryChange): void {
    apply(this.entries, change);
    this.#changes.push(change);
  }
}

/** Applies a change. It has no effect if the change that it depends on was lost. */
function apply(entries: Map<string, SimNode>, change: DirectoryChange): void {
  if (change.kind === "link") {
    entries.set(change.name, change.node);
  } else if (change.kind === "unlink") {
    entries.delete(change.name);
  } else {
    const node = entries.get(change.from);
    if (node === undefined) return;
    entries.delete(change.from);
    entries.set(change.to, node);
  }
}
