import { crc32c } from "@chronik/crc32c";
import { FRAME_STORED, type StoredBatch, storedPayload } from "../frames.ts";
import { type PendingFrame, payloadChecksum } from "../journal/group-encoder.ts";
import type { InPlaceWriter } from "../journal/journal-init.ts";
import { parentOf } from "../paths.ts";
import type { BatchFrame, BatchFraming } from "../ports.ts";
import { knownChecksum } from "./batches.ts";
import type { WriteEffect } from "./effects.ts";
import type { SegmentStore } from "./segment-store.ts";
import { slice } from "./slice.ts";
import type { Done } from "./types.ts";

/** An append that the journal has not made durable yet. */
export class InPlaceAppend {
  readonly log: InPlaceLog;
  readonly write: WriteEffect;

  constructor(log: InPlaceLog, write: WriteEffect) {
    this.log = log;
    this.write = write;
  }
}

/** The operations on a log's files that in-place appends need. */
export interface InPlaceTarget {
  readonly directory: string;
  syncDirectory(directory: string, done: Done): void;
  /** Writes all pending appends and returns the store, or null if that is not possible now. */
  written(): SegmentStore | null;
  /** Takes the log out of service after a file error. */
  fail(error: Error): void;
}

/** Makes one log's appends durable in its segments. */
export class InPlaceLog {
  readonly #target: InPlaceTarget;
  /** The store whose directory was last synced, and its count of created segments at that time. */
  #synced: { readonly store: SegmentStore; readonly segmentsCreated: number } | null = null;

  constructor(target: InPlaceTarget) {
    this.#target = target;
  }

  /**
   * Syncs the segments that hold these writes.
   *
   * @param done Called once, possibly synchronously, with false if some writes are not durable.
   */
  sync(writes: readonly WriteEffect[], done: (isDurable: boolean) => void): void {
    const store = this.#target.written();
    if (store === null || writes.some(({ location }) => location === null)) return done(false);
    const from = Math.min(...writes.map(({ location }) => location!.segment));
    const files = store.dirtyFilesFrom(from);
    let left = files.length + 1;
    let isDurable = true;
    const ended: Done = (error) => {
      if (error !== null) {
        isDurable = false;
        this.#target.fail(error);
      }
      if (--left === 0) done(isDurable);
    };
    for (const file of files) file.datasync(ended);
    this.#syncDirectories(store, ended);
  }

  #syncDirectories(store: SegmentStore, done: Done): void {
    const { segmentsCreated } = store;
    if (this.#synced?.store === store && this.#synced.segmentsCreated === segmentsCreated) return done(null);
    const { directory } = this.#target;
    this.#target.syncDirectory(directory, (error) => {
      if (error !== null) return done(error);
      const named: Done = (parentError) => {
        if (parentError === null) this.#synced = { store, segmentsCreated };
        done(parentError);
      };
      if (this.#synced?.store === store) named(null);
      else this.#target.syncDirectory(parentOf(directory), named);
    });
  }
}

/**
 * Makes large appends durable directly in their segments and journals only their location, so that their bytes are
 * written once instead of twice.
 */
export class InPlace implements InPlaceWriter {
  readonly #framing: BatchFraming;
  /** Minimum bytes of one log in a group that justify a separate sync. */
  readonly #bytesMin: number;
  /** See `OpenWalOptions.beforeInPlace`. */
  readonly #prepare: ((done: Done) => void) | undefined;
  /** Sequence number of the last in-place frame, or 0 if there is none. */
  lastSequence = 0;
  /** Whether the journal's current group waits for the syncs of segments. */
  isSettling = false;
  #state: "unused" | "preparing" | "ready" = "unused";

  constructor(framing: BatchFraming, bytesMin: number, prepare: ((done: Done) => void) | undefined) {
    this.#framing = framing;
    this.#bytesMin = bytesMin;
    this.#prepare = prepare;
  }

  settle(frames: readonly PendingFrame[], done: (frames: readonly PendingFrame[]) => void): boolean {
    const large = this.#large(frames);
    if (large.size === 0 || !this.#isReady()) return false;
    SIMULATION: globalThis.chronikSometimes?.("a large append goes to its segment alone");
    const stored = new Set<PendingFrame>();
    let left = large.size;
    this.isSettling = true;
    for (const [log, appends] of large) {
      const writes = appends.map(({ placed }) => (placed as InPlaceAppend).write);
      log.sync(writes, (isDurable) => {
        if (isDurable) for (const frame of appends) stored.add(frame);
        if (--left > 0) return;
        this.isSettling = false;
        done(frames.map((frame) => (stored.has(frame) ? this.#reference(frame) : frame)));
      });
    }
    return true;
  }

  #isReady(): boolean {
    if (this.#state === "unused" && this.#prepare !== undefined) {
      this.#state = "preparing";
      this.#prepare((error) => {
        if (error === null) this.#state = "ready";
      });
    }
    return this.#state === "ready";
  }

  #large(frames: readonly PendingFrame[]): Map<InPlaceLog, PendingFrame[]> {
    const byLog = new Map<InPlaceLog, PendingFrame[]>();
    let groupBytes = 0;
    for (const { payloadBytes } of frames) groupBytes += payloadBytes;
    if (groupBytes < this.#bytesMin) return byLog;
    for (const frame of frames) {
      if (!(frame.placed instanceof InPlaceAppend)) continue;
      const { log } = frame.placed;
      const appends = byLog.get(log);
      if (appends === undefined) byLog.set(log, [frame]);
      else appends.push(frame);
    }
    for (const [log, appends] of byLog) {
      if (appends.reduce((sum, { payloadBytes }) => sum + payloadBytes, 0) < this.#bytesMin) byLog.delete(log);
    }
    return byLog;
  }

  /** Spreads no object, because V8 takes a slow path for a spread that is followed by further members. */
  #reference(frame: PendingFrame): PendingFrame {
    const { sequence, stream, origin, placed, done } = frame;
    const { write } = placed as InPlaceAppend;
    const { segment, position } = write.location!;
    const { baseOffset } = write.frames[0]!;
    this.lastSequence = sequence;
    const payload = storedPayload({ segment, position, baseOffset, batches: this.#batches(frame, write) });
    const buffers = [payload];
    const payloadBytes = payload.length;
    const checksum = payloadChecksum(buffers, payloadBytes);
    const kind = FRAME_STORED;
    return { sequence, stream, kind, origin, buffers, payloadBytes, payloadChecksum: checksum, placed, done };
  }

  #batches({ buffers, payloadChecksum: whole }: PendingFrame, { frames }: WriteEffect): StoredBatch[] {
    let end = 0;
    return frames.map((frame) => {
      const { lastOffset, leaderEpoch, sizeBytes } = frame;
      const start = end;
      end += sizeBytes;
      const isWhole = frames.length === 1 && whole !== 0;
      const checksum = isWhole ? whole : this.#checksumOf(frame, slice(buffers, start, end));
      return { lastOffset, leaderEpoch, sizeBytes, checksum };
    });
  }

  #checksumOf(frame: BatchFrame, buffers: readonly Uint8Array[]): number {
    const known = buffers.length === 1 ? knownChecksum(this.#framing, { frames: [frame], buffers }) : undefined;
    return known ?? buffers.reduce((checksum, bytes) => crc32c(bytes, checksum), 0);
  }
}
