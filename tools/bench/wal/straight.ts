import { closeSync, fdatasync, ftruncateSync, openSync, writevSync } from "node:fs";
import { join } from "node:path";
import { type Spread, spreadOf } from "../shared/statistics.ts";
import { Ceiling } from "./ceiling.ts";
import { backMemory, ended } from "./rig.ts";
import { megabytesPerSecond, type Run } from "./run.ts";

const MiB = 1024 * 1024;
/** Small, so that both variants see the same background load. */
const ROUND_BYTES = 64 * MiB;
const ROUNDS_PER_ROUND = 4;
const WRITEBACK_BYTES = 8 * MiB;
/** The journal's reference to a batch that is stored only in the segment. */
const REFERENCE = [new Uint8Array(512)];

export interface Straight {
  readonly batchBytes: number;
  /** The current design: a synced journal write, plus a segment write that is synced in the background. */
  readonly throughJournalMegabytesPerSecond: Spread;
  /** The alternative: a synced segment write, in parallel with a small synced journal frame. */
  readonly straightMegabytesPerSecond: Spread;
  /** Ratio of the medians. */
  readonly straightOfThroughJournal: number;
}

/**
 * Tests whether large batches should bypass the journal, using bare loops with one batch in flight that omit the work
 * common to both designs. Bypassing is 0.7 times as fast at 64 KiB, 1.06 times at 1 MiB and 1.2 times at 16 MiB, which
 * does not justify a second durability path with its own recovery.
 */
export async function measureStraight(
  batchBytes: number,
  at: { readonly directory: string; readonly rounds: number },
): Promise<Straight> {
  const journal = new Ceiling(join(at.directory, "journal"));
  const segment = new BareSegment(join(at.directory, "segment"));
  const batch = [new Uint8Array(batchBytes).fill(42)];
  const count = Math.ceil(ROUND_BYTES / batchBytes);
  const throughJournal = () =>
    timed(count * batchBytes, async () => {
      for (let left = count; left > 0; left--) {
        const durable = journal.run(batch, 1);
        segment.append(batch);
        segment.writeBack(WRITEBACK_BYTES);
        await durable;
      }
      await segment.synced();
    });
  const straight = () =>
    timed(count * batchBytes, async () => {
      for (let left = count; left > 0; left--) {
        segment.append(batch);
        await Promise.all([segment.sync(), journal.run(REFERENCE, 1)]);
      }
    });
  const rounds = [];
  for (let round = -ROUNDS_PER_ROUND; round < at.rounds * ROUNDS_PER_ROUND; round++) {
    segment.empty();
    backMemory(ROUND_BYTES);
    const double = await throughJournal();
    segment.empty();
    backMemory(ROUND_BYTES);
    const single = await straight();
    if (round >= 0) rounds.push({ double, single });
  }
  journal.close();
  segment.close();
  const doubles = spreadOf(rounds.map(({ double }) => megabytesPerSecond(double)));
  const singles = spreadOf(rounds.map(({ single }) => megabytesPerSecond(single)));
  return {
    batchBytes,
    throughJournalMegabytesPerSecond: doubles,
    straightMegabytesPerSecond: singles,
    straightOfThroughJournal: singles.median / doubles.median,
  };
}

class BareSegment {
  readonly #descriptor: number;
  #position = 0;
  #unsyncedBytes = 0;
  #syncing: Promise<void> | null = null;

  constructor(path: string) {
    this.#descriptor = openSync(path, "wx+");
  }

  append(buffers: readonly Uint8Array[]): void {
    const written = writevSync(this.#descriptor, buffers, this.#position);
    this.#position += written;
    this.#unsyncedBytes += written;
  }

  sync(): Promise<void> {
    this.#unsyncedBytes = 0;
    return ended((done) => fdatasync(this.#descriptor, done));
  }

  writeBack(sliceBytes: number): void {
    if (this.#unsyncedBytes < sliceBytes || this.#syncing !== null) return;
    this.#syncing = this.sync().then(() => {
      this.#syncing = null;
    });
  }

  async synced(): Promise<void> {
    await this.#syncing;
    await this.sync();
  }

  empty(): void {
    ftruncateSync(this.#descriptor, 0);
    this.#position = 0;
  }

  close(): void {
    closeSync(this.#descriptor);
  }
}

async function timed(bytes: number, work: () => Promise<void>): Promise<Pick<Run, "bytes" | "ms">> {
  const startMs = performance.now();
  await work();
  return { bytes, ms: performance.now() - startMs };
}
