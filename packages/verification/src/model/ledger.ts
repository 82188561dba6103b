import type { MemoryBatch, MetadataImage } from "@chronik/broker/testing";
import { partitionOf } from "./describe.ts";
import type { ModelDisk, ModelNode } from "./model-node.ts";
import { nameOf } from "./record-name.ts";

/** An invariant violation. */
export class Violation extends Error {
  override readonly name = "Violation";
}

/** Tracks the records that replicas have exposed and those that were acknowledged. Neither may ever be lost. */
export class Ledger {
  /** Every record that was ever below a high watermark, by offset. */
  readonly #committed: MemoryBatch[] = [];
  readonly #acknowledged = new Set<number>();
  readonly #minInsyncReplicas: number;

  constructor(minInsyncReplicas: number) {
    this.#minInsyncReplicas = minInsyncReplicas;
  }

  get fingerprint(): string {
    return `${this.#committed.map(nameOf).join("")} ${[...this.#acknowledged].sort()}`;
  }

  /** Records that a producer received an acknowledgment. */
  acknowledge(record: number): void {
    this.#acknowledged.add(record);
    const isCommitted = this.#committed.some(({ maxTimestamp }) => maxTimestamp === record);
    if (!isCommitted) this.#missing.add(record);
  }

  /** Records acknowledged before the high watermark was checked. It must cover them by the end of the step. */
  readonly #missing = new Set<number>();

  /** Checks every node, alive or dead, after each step. */
  check(nodes: ReadonlyMap<number, ModelNode>, disks: ReadonlyMap<number, ModelDisk>, image: MetadataImage): void {
    for (const node of nodes.values()) this.#checkHighWatermark(node, disks);
    for (const record of this.#missing) {
      const isCommitted = this.#committed.some(({ maxTimestamp }) => maxTimestamp === record);
      if (!isCommitted) {
        const name = nameOf({ maxTimestamp: record });
        throw new Violation(`record ${name} was acknowledged above every high watermark`);
      }
    }
    this.#missing.clear();
    this.#checkInSync(disks, image);
  }

  /** Exposed records never change or disappear, and are the same on every replica. */
  #checkHighWatermark(node: ModelNode, disks: ReadonlyMap<number, ModelDisk>): void {
    const { partition, disk } = node;
    const batches = disk.log?.batches;
    if (partition === undefined || batches === undefined) return;
    const { highWatermark } = partition;
    const shownBefore = node.shown.get(partition) ?? 0;
    if (highWatermark < shownBefore) {
      throw new Violation(`the high watermark of node ${node.id} decreases from ${shownBefore} to ${highWatermark}`);
    }
    node.shown.set(partition, highWatermark);
    for (let offset = 0; offset < highWatermark; offset++) {
      const batch = batches[offset];
      if (batch === undefined) {
        throw new Violation(`node ${node.id} has no offset ${offset}, below its high watermark ${highWatermark}`);
      }
      const known = this.#committed[offset];
      if (known === undefined) this.#commit(batch, disks);
      else if (known.maxTimestamp !== batch.maxTimestamp) {
        throw new Violation(
          `node ${node.id} shows record ${nameOf(batch)} at offset ${offset}, where ${nameOf(known)} was shown before`,
        );
      }
    }
  }

  #commit(batch: MemoryBatch, disks: ReadonlyMap<number, ModelDisk>): void {
    this.#committed.push(batch);
    const copies = [...disks.values()].filter(({ log }) => holds(log?.durableBatches, batch)).length;
    if (copies < this.#minInsyncReplicas) {
      const needed = this.#minInsyncReplicas;
      throw new Violation(`record ${nameOf(batch)} is exposed with ${copies} copies on disk; ${needed} are required`);
    }
  }

  /** Every electable replica has all exposed and acknowledged records on disk. */
  #checkInSync(disks: ReadonlyMap<number, ModelDisk>, image: MetadataImage): void {
    const { isr, elr = [], awaitsDirectoryId } = partitionOf(image);
    for (const nodeId of [...isr, ...elr]) {
      const disk = disks.get(nodeId)!;
      // The metadata does not rely on this disk, or does not know yet that the disk was replaced.
      const awaited = isr.includes(nodeId) ? awaitsDirectoryId : undefined;
      if (disk.directoryId !== (awaited ?? image.nodes.get(nodeId)!.directoryId)) continue;
      const lacking = this.#committed.find((batch) => !holds(disk.log?.durableBatches, batch));
      if (lacking === undefined) continue;
      const what = this.#acknowledged.has(lacking.maxTimestamp) ? "acknowledged" : "committed";
      const role = isr.includes(nodeId) ? "is in sync" : "may be elected";
      throw new Violation(`node ${nodeId} ${role} without ${what} record ${nameOf(lacking)} on its disk`);
    }
  }
}

function holds(batches: readonly MemoryBatch[] | undefined, wanted: MemoryBatch): boolean {
  const found = batches?.find(({ baseOffset }) => baseOffset === wanted.baseOffset);
  return found?.maxTimestamp === wanted.maxTimestamp;
}
