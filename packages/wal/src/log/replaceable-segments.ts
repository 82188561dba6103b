import { WalError } from "../errors.ts";
import { FRAME_REPLACE, type Replacement, replacePayload } from "../frames.ts";
import { requireInteger } from "../input/values.ts";
import { CheckpointCoverage } from "./checkpoint-coverage.ts";
import type { LogFiles } from "./log-files.ts";
import { type SegmentRange, SegmentReplacement } from "./segment-replacement.ts";
import type { SegmentHome } from "./segment-state.ts";
import type { Done } from "./types.ts";

/** The log operations that segment replacement needs. */
export interface ReplaceableLog {
  readonly home: SegmentHome;
  readonly files: LogFiles;
  /** Offset up to which the checkpoint at startup covers the segments and nothing was replayed. */
  readonly coveredEndOffset: number;
  /** Throws if the log is not online. */
  requireOnline(): void;
  /** Sequence number of the journal's last frame. */
  lastSequence(): number;
  journal(kind: number, payload: Uint8Array, done: Done): void;
  /** An error in the files takes the log out of service. */
  fail(error: unknown): Error;
}

/**
 * Swaps in rewritten segments for compaction, one replacement at a time. The new segments are synced next to the
 * old ones, and one journal frame records the replacement, so recovery need not infer its state from file names.
 *
 * Invariants:
 * - Replaced segments are sealed, durable and covered by the last checkpoint, so journal replay never touches them.
 *   After a crash the log has either the old segments or the new ones.
 * - The files change only after the replace frame is durable. Until then, reads use the old segments.
 */
export class ReplaceableSegments {
  /** @internal For checkpoints. */
  readonly coverage: CheckpointCoverage;
  readonly #log: ReplaceableLog;
  #open: SegmentReplacement | null = null;
  /** In the journal, and not durable yet. */
  #awaited: Replacement | null = null;

  constructor(log: ReplaceableLog) {
    this.#log = log;
    this.coverage = new CheckpointCoverage(log.coveredEndOffset);
  }

  /** Segments that end at or before this offset may be replaced. */
  get endOffset(): number {
    const covered = this.coverage.endOffset;
    const sealed = this.#log.files.store?.states.slice(0, -1) ?? [];
    return sealed.findLast(({ endOffset }) => endOffset <= covered)?.endOffset ?? Number.NEGATIVE_INFINITY;
  }

  /** Whether a replacement is in the journal and not in the files yet. */
  get awaits(): boolean {
    return this.#awaited !== null;
  }

  /**
   * Starts writing replacements for the segments in this range. Aborts any earlier replacement.
   *
   * @throws WalError `segmentsChanged` if the range is not whole segments below {@link endOffset}, or any read error.
   */
  begin({ baseOffset, endOffset }: SegmentRange): SegmentReplacement {
    requireInteger("baseOffset", baseOffset);
    requireInteger("endOffset", endOffset);
    const range = { baseOffset, endOffset };
    this.#log.requireOnline();
    this.#require(range);
    this.abort();
    this.#open = new SegmentReplacement({
      home: this.#log.home,
      number: this.#log.lastSequence(),
      range,
      journal: (replacement, done) => this.#journal(range, replacement, done),
    });
    return this.#open;
  }

  abort(): void {
    this.#open?.abort();
    this.#open = null;
  }

  /** Returns a truncation point at or below `offset` that is valid in both the old and the replacement segments. */
  truncateAt(offset: number): number {
    const segments = this.#awaited?.segments ?? [];
    const containing = segments.find(({ baseOffset, endOffset }) => baseOffset < offset && offset < endOffset);
    return containing?.baseOffset ?? offset;
  }

  #require({ baseOffset, endOffset }: SegmentRange): void {
    const states = this.#log.files.store?.states ?? [];
    const whole =
      baseOffset < endOffset &&
      states.some((state) => state.baseOffset === baseOffset) &&
      states.some((state) => state.endOffset === endOffset);
    if (whole && endOffset <= this.endOffset && this.#log.files.onlyGrows && !this.awaits) return;
    throw new WalError("segmentsChanged", `there are no segments to replace from ${baseOffset} to ${endOffset}`);
  }

  #journal(range: SegmentRange, replacement: Replacement, done: Done): void {
    this.#log.requireOnline();
    this.#require(range);
    this.#open = null;
    this.#awaited = replacement;
    this.#log.journal(FRAME_REPLACE, replacePayload(replacement), (error) => {
      this.#awaited = null;
      done(error ?? this.#replace(replacement));
    });
  }

  #replace(replacement: Replacement): Error | null {
    try {
      SIMULATION: globalThis.chronikSometimes?.("segments are replaced by cleaned ones");
      this.#log.files.store?.replace(replacement);
      this.#log.files.sweep();
      return null;
    } catch (error) {
      return this.#log.fail(error);
    }
  }
}
