import type { SimMachine } from "@chronik/simulator/internal";
import type { SeededRandom } from "@chronik/wal/testing";
import { completeBatches, DATA_DIR } from "./bit-rot.ts";

/** A batch in a segment file. */
export interface StoredBatch {
  readonly machine: SimMachine;
  readonly path: string;
  readonly position: number;
  readonly sizeBytes: number;
  readonly baseOffset: number;
  readonly lastOffset: number;
  readonly isInActiveSegment: boolean;
}

/** Lists the batches in the files of the log `<topic>-<partition>`, oldest first. */
export function storedBatches(machine: SimMachine, name: string): StoredBatch[] {
  return segmentPaths(machine, name).flatMap((path, index, paths) =>
    completeBatches(machine.disk.contents(path)).map(({ position, header }) => {
      const { baseOffset, lastOffsetDelta, sizeBytes } = header;
      const offsets = { baseOffset, lastOffset: baseOffset + lastOffsetDelta };
      return { machine, path, position, sizeBytes, ...offsets, isInActiveSegment: index === paths.length - 1 };
    }),
  );
}

/** Returns the size of each segment in the retained copies of the log `<topic>-<partition>`, by path. */
export function retainedSegmentSizes(machine: SimMachine, name: string): Map<string, number> {
  const copies = machine.disk
    .list(DATA_DIR)
    .filter((each) => each.startsWith(`${name}.`) && each.endsWith("-retained"));
  const paths = copies.flatMap((copy) => segmentPaths(machine, copy));
  return new Map(paths.map((path) => [path, machine.disk.contents(path).length]));
}

function segmentPaths({ disk }: SimMachine, directory: string): string[] {
  const names = disk.list(`${DATA_DIR}/${directory}`).filter((name) => /^\d+\.log$/.test(name));
  return names.sort().map((name) => `${DATA_DIR}/${directory}/${name}`);
}

/** A stored batch with one flipped bit. Creating it flips the bit. */
export class CorruptBatch {
  readonly machine: SimMachine;
  readonly path: string;
  readonly baseOffset: number;
  readonly lastOffset: number;
  readonly #stored: StoredBatch;
  /** Relative to the start of the batch. */
  readonly #byte: number;
  readonly #mask: number;
  readonly #corruptBytes: Uint8Array;

  constructor(stored: StoredBatch, random: SeededRandom) {
    this.machine = stored.machine;
    this.path = stored.path;
    this.baseOffset = stored.baseOffset;
    this.lastOffset = stored.lastOffset;
    this.#stored = stored;
    this.#byte = random.below(stored.sizeBytes);
    this.#mask = 1 << random.below(8);
    this.#flip();
    this.#corruptBytes = this.#bytes();
  }

  /** False once the batch has been repaired, deleted or moved to another file. */
  get isPresent(): boolean {
    return this.machine.disk.exists(this.path) && Buffer.compare(this.#bytes(), this.#corruptBytes) === 0;
  }

  /** Flips the bit back, unless the corruption is gone. */
  restore(): void {
    if (this.isPresent) this.#flip();
  }

  toString(): string {
    const { isInActiveSegment, sizeBytes } = this.#stored;
    return (
      `node ${this.machine.id} has a flipped bit in byte ${this.#byte} of ${sizeBytes} of the batch with offsets ` +
      `${this.baseOffset} to ${this.lastOffset} in the ${isInActiveSegment ? "active" : "closed"} segment ${this.path}`
    );
  }

  #flip(): void {
    this.machine.disk.rot(this.path, this.#stored.position + this.#byte, this.#mask);
  }

  #bytes(): Uint8Array {
    const { position, sizeBytes } = this.#stored;
    return this.machine.disk.contents(this.path).subarray(position, position + sizeBytes);
  }
}
