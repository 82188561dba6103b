import type { Entry, HardState, LogMirror, LogReader, LogWrite, RaftLog, Snapshot } from "@chronik/raft-core";
import { concatenate } from "../bytes.ts";
import { type DirectoryOption, directoryOf } from "../directory-option.ts";
import { assert, WalError } from "../errors.ts";
import { Journal } from "../journal/journal.ts";
import { FRAME_HEADER_BYTES, GROUP_HEADER_BYTES, SECTOR_BYTES } from "../journal/layout.ts";
import type { JournalOptions } from "../journal/options.ts";
import type { PendingWrite } from "../pending-write.ts";
import type { Defer, Disk, Timers } from "../ports.ts";
import type { Corruption } from "../scrub/scan.ts";
import type { Task } from "../tasks/index.ts";
import { type Checkpoint, encodeCheckpoint, encodeWrite, FRAME } from "./log-codec.ts";
import { LogRecovery } from "./log-recovery.ts";
import { checkOpenOptions, claimMirror } from "./open-options.ts";
import { RaftLogError } from "./raft-log-error.ts";

const MIB = 1024 * 1024;

/** Small files, since a checkpoint frees space every few thousand entries. */
const FILE_BYTES = 16 * MIB;
const JOURNAL_OPTIONS: Partial<JournalOptions> = { fileBytes: FILE_BYTES, readyFilesMax: 1 };

/** Maximum payload of one frame. */
const FRAME_BYTES_MAX = 4 * MIB;

/** The last entry of a Raft log, with the node's term and vote. */
export interface RaftLogEnd {
  readonly term: number;
  /** 0 if the node has not voted. */
  readonly vote: number;
  readonly lastTerm: number;
  readonly lastIndex: number;
}

/** The directory, ports and callbacks that {@link DurableRaftLog.open} takes. */
export interface OpenRaftLogOptions extends DirectoryOption {
  /** A `new LogMirror()` from `@chronik/raft-core`. The log takes ownership and keeps the journal's contents in it. */
  readonly mirror: LogMirror;
  readonly disk: Disk;
  /** Absolute path of a directory used only by this log. Created if missing. */
  readonly directory: string;
  readonly defer: Defer;
  readonly timers: Timers;
  /** Called once if the journal fails. No further write becomes durable, and the node must stop. */
  readonly onFailure: (error: WalError) => void;
  /** Called with the new durable end after each write. */
  readonly onDurable?: (end: RaftLogEnd) => void;
  /**
   * Absolute path of a small file that records the durable end. `open` then rejects a journal that has lost its last
   * file or write. With null, such a journal opens with what remains. Default: `journal.durable` in the directory.
   */
  readonly endFile?: string | null | undefined;
  /** Overrides of the journal's options. Its files have at most 16 MiB by default. */
  readonly journal?: Partial<JournalOptions>;
  /** Maximum payload of one frame. Default 4 MiB, or what fits a journal file. */
  readonly frameBytesMax?: number;
}

/**
 * The Raft log, on its own journal. Everything since the last snapshot is kept in memory, and the journal is read only
 * when opened. A write that is too large for one frame is split and takes effect with its last frame.
 *
 * A write with a compaction is stored as a checkpoint of the whole log, which is short at that point. Once that is
 * durable, the journal before it is released.
 *
 * Invariants:
 * - A recovered log reflects a prefix of the writes that includes all durable ones. No write is applied partially.
 * - Reads reflect the latest `append`, durable or not.
 */
export class DurableRaftLog implements RaftLog {
  readonly #journal: Journal;
  readonly #frameBytesMax: number;
  readonly #defer: Defer;
  readonly #mirror: LogMirror;
  readonly #onDurable: ((end: RaftLogEnd) => void) | undefined;
  #closing = false;

  /**
   * Opens the log and reads it into memory. The directory is locked until the log is closed. Synchronous, intended for
   * startup.
   *
   * @throws WalError `folderInUse` if the directory is already open, in this process or another.
   * @throws CorruptionError if durable data cannot be read. Nothing is changed.
   * @throws RaftLogError if the data is readable but invalid.
   * @throws TypeError if an option is invalid. Nothing is changed.
   */
  static open(options: OpenRaftLogOptions): DurableRaftLog {
    checkOpenOptions(options);
    return new DurableRaftLog(options);
  }

  private constructor(options: OpenRaftLogOptions) {
    const { mirror, disk, defer, timers, onFailure, onDurable, endFile, journal } = options;
    const directory = directoryOf(options);
    this.#onDurable = onDurable;
    const recovery = new LogRecovery(mirror);
    // A frame that did not fit would fail its write, and the later writes would follow a gap.
    const fittingBytes = (journal?.fileBytes ?? FILE_BYTES) - FRAME_HEADER_BYTES - GROUP_HEADER_BYTES - SECTOR_BYTES;
    this.#frameBytesMax = Math.min(options.frameBytesMax ?? FRAME_BYTES_MAX, fittingBytes);
    this.#defer = defer;
    this.#journal = Journal.open(
      { disk, directory, defer, timers, onFailure, endFile, options: { ...JOURNAL_OPTIONS, ...journal } },
      (frame) => recovery.take(frame),
    );
    try {
      this.#mirror = recovery.finish();
    } catch (error) {
      this.#journal.abandon();
      throw error;
    }
    claimMirror(mirror);
  }

  hardState(): HardState {
    return this.#mirror.hardState();
  }

  snapshot(): Snapshot | undefined {
    return this.#mirror.snapshot();
  }

  firstIndex(): number {
    return this.#mirror.firstIndex();
  }

  lastIndex(): number {
    return this.#mirror.lastIndex();
  }

  term(index: number): number | undefined {
    return this.#mirror.term(index);
  }

  entries(range: { from: number; to: number; bytesMax: number }): readonly Entry[] {
    return this.#mirror.entries(range);
  }

  /** As {@link RaftLog.append}. An invalid write throws, and changes nothing. */
  append(write: LogWrite, done: (error: Error | null) => void): void {
    if (typeof done !== "function") throw new TypeError("append takes a callback, and returns no promise");
    const stored = this.#mirror.hardState();
    const { term, vote } = write.hardState ?? stored;
    assert(term >= stored.term, "the stored Raft term never decreases");
    assert(term > stored.term || stored.vote === 0 || vote === stored.vote, "a stored vote lasts for its term");
    this.#mirror.write(write);
    const end = this.#end();
    const written = (error: Error | null) => {
      try {
        if (error === null) this.#onDurable?.(end);
      } finally {
        done(error);
      }
    };
    if (write.compaction === undefined) this.#write(FRAME.write, encodeWrite(write), written);
    else this.#checkpoint(written);
  }

  /**
   * The write that the oldest append waits for, if any. For Chronik's broker; not a stable API.
   *
   * @internal
   */
  get pendingWrite(): PendingWrite | null {
    return this.#journal.pendingWrite;
  }

  /**
   * Makes a durable write that changes nothing. For Chronik's broker; not a stable API.
   *
   * @internal
   */
  probe(done: (error: Error | null) => void): void {
    this.#journal.probe(done);
  }

  /**
   * Verifies the stored entries and snapshot. For the scrubber; not a stable API.
   *
   * @internal
   */
  scrub(stepBytes: number): Task<Corruption | null> {
    return this.#journal.scrub(stepBytes);
  }

  /**
   * Writes the whole log again from memory and removes the files before it, including the corrupt `file`. For the
   * scrubber; not a stable API.
   *
   * @internal
   */
  rewrite(file: string, done: (error: Error | null) => void): void {
    const mirror = this.#mirror;
    // A checkpoint needs a snapshot. An ordinary write of everything replaces it, but earlier versions can read that
    // only if no remains of older writes precede it.
    const startsFile = mirror.snapshot() === undefined;
    const supersede = (next: (error: Error | null) => void): void => {
      const buffers = startsFile ? encodeWrite(mirror.toWrite()) : encodeCheckpoint(checkpointOf(mirror));
      const first = this.#write(startsFile ? FRAME.write : FRAME.checkpoint, buffers, (error) => {
        if (error !== null || first === undefined || this.#closing) return next(error);
        if (startsFile && !this.#journal.startsFile(first)) return next(null);
        this.#journal.release(first, next);
      });
    };
    this.#journal.discard({ file, startsFile }, supersede, done);
  }

  /** Makes all appends durable, then closes the files. Stop the `MessageLoop` first. */
  close(done: (error: Error | null) => void): void {
    if (typeof done !== "function") throw new TypeError("close takes a callback, and returns no promise");
    this.#closing = true;
    this.#journal.close(done);
  }

  /**
   * Makes nothing more durable. After a bug; not a stable API.
   *
   * @internal
   */
  halt(cause: Error): void {
    this.#journal.halt(cause);
  }

  /** Closes the files immediately. For a failed startup. */
  abandon(): void {
    this.#closing = true;
    this.#journal.abandon();
  }

  #end(): RaftLogEnd {
    const { term, vote } = this.#mirror.hardState();
    const lastIndex = this.#mirror.lastIndex();
    return { term, vote, lastTerm: this.#mirror.term(lastIndex) ?? 0, lastIndex };
  }

  #checkpoint(done: (error: Error | null) => void): void {
    const first = this.#write(FRAME.checkpoint, encodeCheckpoint(checkpointOf(this.#mirror)), (error) => {
      // A failed release fails the journal, which notifies the owner. A skipped release only costs disk space.
      if (error === null && first !== undefined && !this.#closing) this.#journal.release(first, () => undefined);
      done(error);
    });
  }

  /** Returns the first frame's sequence number, or undefined if the journal is closed (`done` then gets the error). */
  #write(kind: number, buffers: readonly Uint8Array[], done: (error: Error | null) => void): number | undefined {
    const pieces = split(buffers, this.#frameBytesMax);
    const first = this.#journal.lastSequence + 1;
    try {
      for (const [number, piece] of pieces.entries()) {
        const last = number === pieces.length - 1;
        // Essential: Raft state must be persisted even under overload or on a full disk.
        // Copied: if the caller changed its bytes after the checksum was computed, the frame would be corrupt.
        this.#journal.append(
          { stream: number, kind: last ? kind : FRAME.piece, buffers: [concatenate(piece)], essential: true },
          last ? done : () => undefined,
        );
      }
      return first;
    } catch (error) {
      if (!(error instanceof WalError)) throw error;
      this.#defer(() => done(error));
      return undefined;
    }
  }
}

function checkpointOf(log: LogReader): Checkpoint {
  const snapshot = log.snapshot();
  const base = log.firstIndex() - 1;
  const term = log.term(base);
  if (snapshot === undefined || term === undefined) throw new RaftLogError("a compaction without a snapshot");
  const entries = log.entries({ from: base + 1, to: log.lastIndex() + 1, bytesMax: Number.POSITIVE_INFINITY });
  return { hardState: log.hardState(), snapshot, base: { index: base, term }, entries };
}

/** Splits buffers into groups of at most `bytesMax` bytes. Empty input gives one empty group. */
function split(buffers: readonly Uint8Array[], bytesMax: number): Uint8Array[][] {
  const groups: Uint8Array[][] = [[]];
  let bytesLeft = bytesMax;
  for (let buffer of buffers) {
    while (buffer.length > bytesLeft) {
      groups.at(-1)!.push(buffer.subarray(0, bytesLeft));
      buffer = buffer.subarray(bytesLeft);
      groups.push([]);
      bytesLeft = bytesMax;
    }
    groups.at(-1)!.push(buffer);
    bytesLeft -= buffer.length;
  }
  return groups;
}
