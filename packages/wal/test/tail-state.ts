import { crc32c } from "@chronik/crc32c";
import { snapshotOffset } from "../src/log/kafka-files.ts";
import type { PartitionLog } from "../src/log/partition-log.ts";
import type { DerivedState, StateSnapshot } from "../src/log/types.ts";
import type { SimDisk } from "../src/testing/sim-disk.ts";
import { asciiBytes, asciiText, withChecksum, withoutChecksum } from "../src/text.ts";
import { readAll, WAL_DIRECTORY } from "./wal-rig.ts";

const REMEMBERED = 6;

interface Batch {
  readonly bytes: Uint8Array;
  readonly baseOffset: number;
  readonly lastOffset: number;
}

/** Whether the tests' compaction keeps this batch. */
export function isKept({ bytes }: { readonly bytes: Uint8Array }): boolean {
  return bytes.length > 150;
}

/** A derived state that can be checked against the log: the last few batches that compaction keeps. */
export class TailState implements DerivedState {
  readonly #log: () => { readonly endOffset: number; readonly batches: readonly Batch[] };

  constructor(log: () => { readonly endOffset: number; readonly batches: readonly Batch[] }) {
    this.#log = log;
  }

  capture(): StateSnapshot {
    const { endOffset, batches } = this.#log();
    return { endOffset, bytes: asciiBytes(withChecksum(tailOf(batches))) };
  }
}

/** Throws if an intact, trusted snapshot does not match the log below it. Returns the number of such snapshots. */
export function checkSnapshots(disk: SimDisk, log: PartitionLog): number {
  const directory = `${WAL_DIRECTORY}/${log.topic}-${log.partition}`;
  const batches = readAll(log).filter(isKept);
  let count = 0;
  for (const name of disk.list(directory)) {
    const endOffset = snapshotOffset(name);
    if (endOffset === null || endOffset < log.logStartOffset || endOffset > log.logEndOffset) continue;
    const found = withoutChecksum(asciiText(disk.contents(`${directory}/${name}`)));
    // A snapshot of a log that is unchanged since the checkpoint may be torn. Its owner must detect that.
    if (found === null) continue;
    count++;
    const below = batches.filter(({ lastOffset }) => lastOffset < endOffset);
    const expected = tailOf(below);
    // Batches below the log's start are known to the snapshot only.
    const agrees = below.length < REMEMBERED ? found.endsWith(expected) : found === expected;
    if (!agrees) throw new Error(`${directory}/${name} describes ${found}, but the log holds ${expected}`);
  }
  return count;
}

function tailOf(batches: readonly Batch[]): string {
  const text = batches
    .filter(isKept)
    .slice(-REMEMBERED)
    .map(({ bytes, baseOffset }) => `${baseOffset}:${crc32c(bytes).toString(16)};`);
  return text.join("");
}
