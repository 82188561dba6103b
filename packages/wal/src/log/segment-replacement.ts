import { runTasks, type Task } from "../checkpoint/tasks.ts";
import { WalError } from "../errors.ts";
import type { Replacement } from "../frames.ts";
import { requireBytes, requireFunction } from "../input/values.ts";
import type { BatchFrame } from "../ports.ts";
import { requireSuccession, splitBatches } from "./batches.ts";
import { replacementSuffix } from "./kafka-files.ts";
import { Segment } from "./segment.ts";
import type { SegmentHome } from "./segment-state.ts";
import type { Done } from "./types.ts";

/** An offset range that covers whole segments. */
export interface SegmentRange {
  readonly baseOffset: number;
  /** Exclusive. */
  readonly endOffset: number;
}

/**
 * New segments, written next to a log's existing ones, that will replace them with the same contiguous offsets in fewer
 * bytes.
 *
 * Until {@link commit} journals them, they are temporary files that recovery removes.
 */
export class SegmentReplacement {
  readonly range: SegmentRange;
  readonly #home: SegmentHome;
  readonly #number: number;
  readonly #journal: (replacement: Replacement, done: Done) => void;
  readonly #segments: Segment[] = [];
  #endOffset: number;
  #lastEpoch = -1;
  #state: "open" | "committing" | "ended" = "open";

  /**
   * @internal Created by the log.
   * @param journal Journals the replacement and applies it once durable. Throws if the old segments have changed.
   */
  constructor(init: {
    readonly home: SegmentHome;
    readonly number: number;
    readonly range: SegmentRange;
    readonly journal: (replacement: Replacement, done: Done) => void;
  }) {
    this.range = init.range;
    this.#number = init.number;
    this.#home = { ...init.home, suffix: replacementSuffix(init.number) };
    this.#journal = init.journal;
    this.#endOffset = init.range.baseOffset;
  }

  /**
   * Appends whole batches that continue from the previous ones. The caller may reuse the buffer afterwards.
   *
   * @throws WalError `badBatch`, or `closed` if the replacement has ended. After a disk error, call {@link abort}.
   */
  append(payload: Uint8Array): void {
    requireBytes("payload", payload);
    if (this.#state !== "open") throw closed();
    const frames = splitBatches(this.#home.context.framing, payload);
    if (frames === null) throw new WalError("badBatch", "the payload does not consist of whole batches");
    requireSuccession(frames, { logEndOffset: this.#endOffset, lastEpoch: this.#lastEpoch });
    const last = frames.at(-1)!;
    if (this.#active?.hasSpaceFor({ ...last, sizeBytes: payload.length })) {
      this.#active.append({ frames, from: 0, to: frames.length }, [payload]);
    } else {
      let position = 0;
      for (const frame of frames) {
        this.#appendOne(frame, payload.subarray(position, position + frame.sizeBytes));
        position += frame.sizeBytes;
      }
    }
    this.#endOffset = last.lastOffset + 1;
    this.#lastEpoch = last.leaderEpoch;
  }

  /**
   * Call this between appends, so that they do not flood the disk and delay the journal. Returns true if the caller
   * must wait: `resume` is then called once, asynchronously. After an error, call {@link abort}.
   */
  throttle(resume: Done): boolean {
    requireFunction("resume", resume);
    const { defer } = this.#home.context;
    return this.#active?.file.throttle((error) => defer(() => resume(error))) ?? false;
  }

  /**
   * Makes the new segments durable and swaps them in. On failure the old segments remain, and `done` gets the disk's
   * error, or `segmentsChanged` or `closed` if the log was truncated or closed in the meantime.
   */
  commit(done: Done): void {
    requireFunction("done", done);
    const { context, directory } = this.#home;
    const fail = (error: unknown) => {
      this.abort();
      done(error as Error);
    };
    if (this.#state !== "open" || this.#endOffset !== this.range.endOffset) {
      const problem =
        this.#state === "open"
          ? new WalError("badBatch", "the replacement does not cover all offsets of its range")
          : closed();
      context.defer(() => fail(problem));
      return;
    }
    this.#state = "committing";
    let problem: Error | null = null;
    const syncs = this.#segments.map(
      ({ file }): Task =>
        (next) => {
          if (!file.dirty || problem !== null) return next();
          file.datasync((error) => {
            problem ??= error;
            next();
          });
        },
    );
    const synced = () => {
      if (problem !== null) return fail(problem);
      if (this.#state !== "committing") return done(closed());
      try {
        for (const segment of this.#segments) segment.close();
        context.disk.syncFolder(directory, (error) => (error === null ? this.#journalIt(done, fail) : fail(error)));
      } catch (error) {
        fail(error);
      }
    };
    context.defer(() => {
      try {
        for (const segment of this.#segments) segment.seal();
        runTasks(syncs, 1, synced);
      } catch (error) {
        fail(error);
      }
    });
  }

  /** Removes the new files. Does nothing once the replacement is journaled. */
  abort(): void {
    if (this.#state === "ended") return;
    this.#state = "ended";
    for (const segment of this.#segments) {
      try {
        segment.remove();
      } catch {
        // Recovery removes any leftovers, and the cause of the abort is already known.
      }
    }
  }

  #journalIt(done: Done, fail: (error: unknown) => void): void {
    if (this.#state !== "committing") return done(closed());
    try {
      this.#journal({ number: this.#number, segments: this.#segments.map(({ state }) => state) }, done);
      this.#state = "ended";
    } catch (error) {
      fail(error);
    }
  }

  get #active(): Segment | undefined {
    return this.#segments.at(-1);
  }

  #appendOne(frame: BatchFrame, bytes: Uint8Array): void {
    if (!this.#active?.hasSpaceFor(frame)) {
      this.#active?.seal();
      this.#segments.push(Segment.create(this.#home, frame.baseOffset));
    }
    this.#active!.append({ frames: [frame], from: 0, to: 1 }, [bytes]);
  }
}

function closed(): WalError {
  return new WalError("closed", "the segment replacement has ended");
}
