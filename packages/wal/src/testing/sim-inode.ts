import type { SeededRandom } from "./random.ts";
import { SparseBytes, zeroes } from "./sparse-bytes.ts";

/** The unit that a device writes atomically. */
export const SECTOR_BYTES = 512;

/** A write that is not known to be on the device. */
interface PendingWrite {
  readonly operation: number;
  readonly bytes: Uint8Array;
  /** Position on the device, which a fault may change. −1 if the write is lost. */
  readonly position: number;
}

interface SizeVersion {
  readonly operation: number;
  readonly sizeBytes: number;
}

/** How much unsynced data survives a power failure. */
export type Survival = "nothing" | "everything" | "any";

/** A silent write fault. */
export interface WriteFaultEffect {
  /** The device writes the bytes this far from their position. The page cache is correct. */
  readonly misdirectedBytes?: number;
  /** The device never writes them; the page cache has them. */
  readonly lost?: true;
}

/**
 * The contents of one simulated file: the page cache, the durable contents, and the writes in between. After a power
 * failure, each sector and the length independently take any state they have had since the last sync. Writes can thus
 * be lost, torn between sectors and reordered, as POSIX allows.
 */
export class SimInode {
  #cache = new SparseBytes();
  #sizeBytes = 0;
  #durable = new SparseBytes();
  #durableSizeBytes = 0;
  #writes: PendingWrite[] = [];
  #sizes: SizeVersion[] = [];

  get sizeBytes(): number {
    return this.#sizeBytes;
  }

  read(target: Uint8Array, position: number): number {
    const count = Math.max(0, Math.min(target.length, this.#sizeBytes - position));
    if (count > 0) this.#cache.read(count === target.length ? target : target.subarray(0, count), position);
    return count;
  }

  /** Like {@link read}, but returns the contents at the last sync, padded with zeros. */
  readStale(target: Uint8Array, position: number): number {
    const count = Math.max(0, Math.min(target.length, this.#sizeBytes - position));
    const durableCount = Math.max(0, Math.min(count, this.#durableSizeBytes - position));
    this.#durable.read(target.subarray(0, durableCount), position);
    target.fill(0, durableCount, count);
    return count;
  }

  /** Takes ownership of `bytes`, which must not change afterwards. */
  write(bytes: Uint8Array, position: number, operation: number, fault: WriteFaultEffect = {}): void {
    if (bytes.length === 0) return;
    const end = position + bytes.length;
    this.#cache.write(bytes, position);
    if (end > this.#sizeBytes) this.#resize(end, operation);
    const devicePosition = fault.lost ? -1 : Math.max(0, position + (fault.misdirectedBytes ?? 0));
    this.#writes.push({ operation, bytes, position: devicePosition });
  }

  truncate(sizeBytes: number, operation: number): void {
    const before = this.#sizeBytes;
    if (sizeBytes === before) return;
    if (sizeBytes < before) {
      this.#cache.clearFrom(sizeBytes);
      const removedBytes = before - sizeBytes;
      this.#writes.push({
        operation,
        bytes: zeroes(removedBytes) ?? new Uint8Array(removedBytes),
        position: sizeBytes,
      });
    }
    this.#resize(sizeBytes, operation);
  }

  /** Makes the writes up to and including `operation` durable. */
  sync(operation: number): void {
    const { writes, sizes } = this.#takeUpTo(operation);
    for (const { bytes, position } of writes) this.#settle(bytes, position);
    this.#durableSizeBytes = sizes.at(-1)?.sizeBytes ?? this.#durableSizeBytes;
  }

  /** Simulates a failed sync: the dirty data is dropped, although readers still see it. */
  forget(operation: number): void {
    this.#takeUpTo(operation);
  }

  /** Simulates a power failure by choosing one of the states that the device may hold. */
  crash(random: SeededRandom, survival: Survival): void {
    if (this.#writes.length > 0 && survival === "everything") {
      for (const { bytes, position } of this.#writes) this.#settle(bytes, position);
    } else if (this.#writes.length > 0 && survival === "any") {
      this.#tear(random);
    }
    const choice = surviving(this.#sizes.length, random, survival);
    if (choice > 0) this.#durableSizeBytes = this.#sizes[choice - 1]!.sizeBytes;
    this.#writes = [];
    this.#sizes = [];
    this.evict();
  }

  /** Drops the page cache if the file is clean. */
  evict(): void {
    if (this.#writes.length > 0 || this.#sizes.length > 0) return;
    this.#durable.clearFrom(this.#durableSizeBytes);
    this.#sizeBytes = this.#durableSizeBytes;
    this.#cache = this.#durable.copy();
  }

  /** Bit rot: changes what is on the device, and what readers see. */
  corrupt(position: number, bytes: Uint8Array): void {
    this.#cache.write(bytes, position);
    this.#settle(bytes, position);
  }

  copy(): SimInode {
    const copy = new SimInode();
    copy.#cache = this.#cache.copy();
    copy.#sizeBytes = this.#sizeBytes;
    copy.#durable = this.#durable.copy();
    copy.#durableSizeBytes = this.#durableSizeBytes;
    copy.#writes = this.#writes.slice();
    copy.#sizes = this.#sizes.slice();
    return copy;
  }

  #resize(sizeBytes: number, operation: number): void {
    this.#sizeBytes = sizeBytes;
    this.#sizes.push({ operation, sizeBytes });
  }

  #takeUpTo(operation: number): { writes: PendingWrite[]; sizes: SizeVersion[] } {
    return { writes: taken(this.#writes, operation), sizes: taken(this.#sizes, operation) };
  }

  /** Applies a random prefix of the pending writes to each sector. */
  #tear(random: SeededRandom): void {
    const writesTo = new Map<number, PendingWrite[]>();
    for (const write of this.#writes) {
      if (write.position < 0) continue;
      const end = Math.ceil((write.position + write.bytes.length) / SECTOR_BYTES);
      for (let sector = Math.floor(write.position / SECTOR_BYTES); sector < end; sector++) {
        const writes = writesTo.get(sector);
        if (writes) writes.push(write);
        else writesTo.set(sector, [write]);
      }
    }
    for (const [sector, writes] of writesTo) {
      const choice = surviving(writes.length, random, "any");
      const from = sector * SECTOR_BYTES;
      for (const { bytes, position } of writes.slice(0, choice)) {
        const start = Math.max(0, from - position);
        this.#settle(bytes.subarray(start, from + SECTOR_BYTES - position), position + start);
      }
    }
  }

  #settle(bytes: Uint8Array, position: number): void {
    if (position >= 0) this.#durable.write(bytes, position);
  }
}

/** Chooses which of `count` unsynced versions survives, counting from 1. Returns 0 for none. */
export function surviving(count: number, random: SeededRandom, survival: Survival): number {
  if (survival === "nothing") return 0;
  return survival === "everything" ? count : random.below(count + 1);
}

/** Removes and returns the leading items up to and including `operation`. */
function taken<Item extends { readonly operation: number }>(items: Item[], operation: number): Item[] {
  let count = 0;
  while (count < items.length && items[count]!.operation <= operation) count++;
  return items.splice(0, count);
}
