import { directoryOf } from "../directory-option.ts";
import { assert, isOutOfSpace, rethrowViolation, WalError } from "../errors.ts";
import { completeAll, reportFailure } from "../input/callbacks.ts";
import { requireBytes, requireFunction, requireIntegerIn } from "../input/values.ts";
import { slice } from "../log/slice.ts";
import type { PendingWrite } from "../pending-write.ts";
import type { DiskFile, DiskLock } from "../ports.ts";
import { scanJournalFiles } from "../scrub/journal-scan.ts";
import type { Corruption } from "../scrub/scan.ts";
import { makeDurableDirectory } from "../sync-directory.ts";
import type { Task } from "../tasks/index.ts";
import { CommitDelay } from "./commit-delay.ts";
import { DURABLE_END_FILE, EndFile } from "./end-file.ts";
import { JournalFiles } from "./files.ts";
import { type EncodedGroup, GroupEncoder, type PendingFrame, payloadChecksum, sizeOf } from "./group-encoder.ts";
import { checkedPayloadBytes, checkJournalInit, type JournalAppend, type OpenJournalOptions } from "./journal-init.ts";
import {
  CONTROL_CLOSE,
  CONTROL_RELEASE,
  FRAME_HEADER_BYTES,
  GROUP_HEADER_BYTES,
  ORIGIN_JOURNAL,
  ORIGIN_OWNER,
  SECTOR_BYTES,
  setUint53,
} from "./layout.ts";
import { type JournalOptions, journalOptions } from "./options.ts";
import { resumeFrame, rewrite } from "./resume.ts";
import { type JournalFrame, scanJournal } from "./scan.ts";

/** Buffer size for the headers and small payloads of one group. */
const STAGING_BYTES_MAX = 1024 * 1024;
/** Worst-case group overhead of a frame, in addition to its own header. */
const GROUP_OVERHEAD_BYTES = GROUP_HEADER_BYTES + SECTOR_BYTES;

/**
 * An append-only sequence of frames on disk, with group commit: everything appended while the disk is busy is written
 * with one write and one datasync. A node has one journal for all partitions and another for the Raft log.
 *
 * Invariants:
 * - Sequence numbers start at 1 and are contiguous. `done` callbacks run in sequence order, never from inside `append`.
 * - At most one group is written but not synced, so everything before the last group on disk is durable.
 * - A failed write or datasync is permanent, and no later append succeeds. The kernel may have dropped the dirty pages,
 *   so a second sync would falsely report success.
 * - `durableSequence` ≤ `lastSequence`, and both only increase.
 */
export class Journal {
  /**
   * The payload passed to the last {@link close}, or null after a crash. Opening writes a durable resume frame before
   * accepting appends, so a crash cannot expose the payload of an earlier incarnation.
   */
  readonly shutdownMarker: Uint8Array | null;
  readonly #init: OpenJournalOptions;
  readonly #options: JournalOptions;
  readonly #files: JournalFiles;
  readonly #encoder: GroupEncoder;
  readonly #delay: CommitDelay;
  readonly #incarnation: number;
  readonly #endFile: EndFile | null;
  readonly #lock: DiskLock | null | undefined;
  #state: "open" | "closing" | "closed" | "failed" = "open";
  #failure: WalError | null = null;
  #queue: PendingFrame[] = [];
  #group: PendingFrame[] = [];
  /** Durable frames whose callbacks have not run yet, because an earlier callback threw. */
  #unreported: PendingFrame[] = [];
  #waiters: { readonly sequence: number; readonly done: (error: Error | null) => void }[] = [];
  #flushScheduled = false;
  #stalled = false;
  /** The frame that should start a new file, or 0. */
  #fileStart = 0;
  #lastSequence: number;
  #durableSequence: number;
  /** The highest release point. Recording a lower one would make the next startup miss the files that were freed. */
  #released: number;
  #pendingBytes = 0;
  #queuedBytes = 0;
  #appendedBytes = 0;
  #writtenBytes = 0;
  /** Whether an append has measured the free space since the last group became durable. */
  #isMeasured = false;

  /**
   * Opens a journal, replays it and prepares it for appends. The directory is locked until the journal is closed.
   * Synchronous, intended for startup.
   *
   * @param onFrame Receives each needed frame in order. Frames are known to be durable only once `open` returns, since
   * after a kill the last ones may come from the page cache. If it throws, the journal is not opened.
   * @throws CorruptionError if durable data cannot be read. Nothing is changed.
   * @throws WalError `diskFull` if there is no space for the first file, or `folderInUse` if the directory is
   * already open.
   */
  static open(init: OpenJournalOptions, onFrame: (frame: JournalFrame) => void): Journal {
    checkJournalInit(init);
    requireFunction("onFrame", onFrame);
    const options = journalOptions(init.options);
    const directory = directoryOf(init);
    makeDurableDirectory(init.disk, directory);
    const lock = init.isLocked ? undefined : init.disk.lock?.(directory);
    try {
      return new Journal(init, options, lock, onFrame);
    } catch (error) {
      lock?.release();
      throw error;
    }
  }

  private constructor(
    init: OpenJournalOptions,
    options: JournalOptions,
    lock: DiskLock | null | undefined,
    onFrame: (frame: JournalFrame) => void,
  ) {
    this.#init = init;
    this.#options = options;
    this.#lock = lock;
    const { groupBytesMax, fileBytes, commitDelayMsMax } = this.#options;
    this.#delay = new CommitDelay(init.timers, commitDelayMsMax, () => this.#scheduleFlush());
    this.#encoder = new GroupEncoder(Math.min(STAGING_BYTES_MAX, groupBytesMax, fileBytes));
    const { disk, from } = init;
    const directory = directoryOf(init);
    const { endFile = `${directory}/${DURABLE_END_FILE}` } = init;
    this.#endFile = endFile === null ? null : new EndFile(disk, endFile);
    const scan = scanJournal({ disk, directory, from }, onFrame);
    this.#endFile?.check(directory, scan.lastSequence);
    init.onScanned?.(scan);
    this.#files = new JournalFiles(
      {
        disk,
        directory,
        defer: init.defer,
        timers: init.timers,
        options: this.#options,
        pendingBytes: () => this.#pendingBytes,
        onReady: () => this.#onFileReady(),
        onFull: () => init.defer(() => init.onDiskFull?.()),
        onFailure: (error) => this.#fail(error),
      },
      scan,
    );
    this.shutdownMarker = scan.shutdownMarker;
    this.#lastSequence = scan.lastSequence;
    this.#durableSequence = scan.lastSequence;
    this.#released = Math.max(1, scan.released);
    this.#incarnation = scan.incarnation + 1;
    try {
      this.#resume(scan.lastGroupPosition);
    } catch (error) {
      this.abandon();
      throw error;
    }
    // Deferred, because the owner's startup may need the space that ready files would take.
    init.defer(() => this.#files.prepare());
  }

  /** Sequence number of the last accepted frame, or 0 if there has been none. */
  get lastSequence(): number {
    return this.#lastSequence;
  }

  /** All frames up to and including this sequence number are durable. */
  get durableSequence(): number {
    return this.#durableSequence;
  }

  /** Bytes accepted but not yet durable, including headers. */
  get pendingBytes(): number {
    return this.#pendingBytes;
  }

  /**
   * Whether more than half of `pendingBytesMax` is in use, so the owner should throttle. Only in this state are appends
   * rejected for exceeding the limit. Otherwise a steady flow of small appends would starve a large one.
   */
  get overloaded(): boolean {
    return this.#pendingBytes * 2 > this.#options.pendingBytesMax;
  }

  /** Whether the disk is full. Non-essential appends are then accepted only if they fit the existing files. */
  get diskFull(): boolean {
    return this.#files.full;
  }

  /**
   * What the oldest frame waits for: the write of its group, or the next file. Null if it waits for nothing, or for
   * disk space. Not a stable API.
   *
   * @internal
   */
  get pendingWrite(): PendingWrite | null {
    const isWaiting = this.#group.length > 0 || this.#stalled;
    if (!isWaiting || this.#files.full || this.#state === "failed" || this.#state === "closed") return null;
    return { directory: directoryOf(this.#init), sequence: this.#durableSequence + 1 };
  }

  /** The error that failed the journal, or null. */
  get failure(): WalError | null {
    return this.#failure;
  }

  /** Bytes accepted since the journal was opened, including headers. Useful for deciding when to release. */
  get appendedBytes(): number {
    return this.#appendedBytes;
  }

  /** Bytes written to the journal's files since it was opened. Payloads that are durable in place do not count. */
  get writtenBytes(): number {
    return this.#writtenBytes;
  }

  /** Total size of the journal's files. */
  get sizeBytes(): number {
    return this.#files.sizeBytes;
  }

  /**
   * Bytes that the owner should append between two releases at most, given the free disk space. Not a stable API.
   *
   * @internal
   */
  get releaseBytes(): number {
    return this.#files.budget.releaseBytes;
  }

  /**
   * Appends a frame and returns its sequence number.
   *
   * @param done Called once, when this and all earlier frames are durable, or with a `journalFailed` error.
   * @throws WalError `overloaded`, `diskFull`, `appendTooLarge` or `closed` if the append is rejected. `done` is then
   * never called.
   */
  append(frame: JournalAppend, done: (error: Error | null) => void): number {
    const payloadBytes = checkedPayloadBytes(frame);
    requireFunction("done", done);
    if (frame.essential) this.requireFit(payloadBytes);
    else this.admit(payloadBytes);
    const { stream, kind, buffers, placed } = frame;
    const checksum = frame.payloadChecksum ?? payloadChecksum(buffers, payloadBytes);
    const origin = ORIGIN_OWNER;
    return this.#enqueue({ stream, kind, buffers, origin, payloadBytes, payloadChecksum: checksum, placed, done });
  }

  /** Throws the error that an {@link append} of this size would throw now, if any. */
  admit(payloadBytes: number): void {
    requireIntegerIn("payloadBytes", payloadBytes, 0);
    this.requireFit(payloadBytes);
    if (this.#state === "closing" || this.#state === "closed") throw new WalError("closed", "the journal is closed");
    const frameBytes = FRAME_HEADER_BYTES + payloadBytes;
    const { pendingBytesMax, reserveBytes } = this.#options;
    if (this.overloaded && this.#pendingBytes + frameBytes > pendingBytesMax) this.#rejectAsOverloaded();
    if (this.#pendingBytes + frameBytes + GROUP_OVERHEAD_BYTES + reserveBytes <= this.#files.guaranteedSpaceBytes)
      return;
    if (!this.#files.full) {
      if (this.#hasFreeSpaceFor(frameBytes)) return;
      if (this.#pendingBytes > 0) this.#rejectAsOverloaded();
    }
    SIMULATION: globalThis.chronikSometimes?.("the journal rejects an append because the disk is full");
    this.#init.onRefused?.();
    throw new WalError("diskFull", "the journal is full, and the disk has no space for another file");
  }

  /**
   * Whether the disk has space for a frame that needs a new file. If the owner's copies of the pending frames filled
   * the disk first, the journal would wait for that file, and so would every deletion that could free space. Each frame
   * counts once for the owner and once for the journal, and pending ones again for the unused ends of their files.
   */
  #hasFreeSpaceFor(frameBytes: number): boolean {
    if (!this.#isMeasured) this.#files.measure();
    const { usableBytes, fileBytes } = this.#files.budget;
    const hasSpace = 3 * this.#pendingBytes + 2 * frameBytes + fileBytes <= usableBytes;
    // After a rejection, no group may follow that would cause the next measurement.
    this.#isMeasured = hasSpace;
    return hasSpace;
  }

  #rejectAsOverloaded(): never {
    SIMULATION: globalThis.chronikSometimes?.("the journal rejects an append because it is overloaded");
    throw new WalError(
      "overloaded",
      `the journal is overloaded: ${this.#pendingBytes} bytes are waiting to be written`,
    );
  }

  /**
   * Verifies what the next startup reads, or only its last file. For the scrubber; not a stable API.
   *
   * @internal
   */
  scrub(stepBytes: number, part: "all" | "lastFile" = "all"): Task<Corruption | null> {
    const files = this.#files.durableFiles(this.#durableSequence);
    return scanJournalFiles({ disk: this.#init.disk, files: part === "all" ? files : files.slice(-1) }, stepBytes);
  }

  /**
   * Gets rid of a corrupt file without reading it. For the scrubber; not a stable API.
   *
   * @param supersede Makes the effects of all frames so far durable elsewhere, and releases them. If the corrupt file
   * is the active one, or with `startsFile`, its first frame starts a new file, unless the journal has just used up its
   * spare files.
   * @param done Called once the released files are durably gone. The corrupt file remains if it was not released.
   *
   * @internal
   */
  discard(
    { file, startsFile = false }: { readonly file: string; readonly startsFile?: boolean },
    supersede: (done: (error: Error | null) => void) => void,
    done: (error: Error | null) => void,
  ): void {
    const unusable = () => (this.#state === "open" ? null : new WalError("closed", "the journal is closed"));
    if (unusable() !== null) return done(unusable());
    try {
      // The file may be missing because its whole directory was deleted.
      const directory = directoryOf(this.#init);
      if (!this.#init.disk.exists(directory)) makeDurableDirectory(this.#init.disk, directory);
    } catch (error) {
      return done(error as Error);
    }
    if (this.#files.suspect(file) || startsFile) {
      // Waiting for a file would stall all appends for as long as the disk is full.
      if (!this.#files.hasReadyFile) return done(new WalError("diskFull", "the journal has no spare file yet"));
      this.#fileStart = this.#lastSequence + 1;
    }
    supersede((error) => {
      const obstacle = error ?? unusable();
      if (obstacle === null) this.#files.purge(done);
      else done(obstacle);
    });
  }

  /**
   * Whether a durable frame is the first of its file, and an older file is still in use. Not a stable API.
   *
   * @internal
   */
  startsFile(sequence: number): boolean {
    return this.#files.endsFile(sequence - 1);
  }

  /** Calls `done` once all earlier appends are durable and their callbacks have run. */
  flushed(done: (error: Error | null) => void): void {
    requireFunction("done", done);
    const pending = !this.#failure && (this.#durableSequence < this.#lastSequence || this.#unreported.length > 0);
    if (pending) this.#waiters.push({ sequence: this.#lastSequence, done });
    else this.#init.defer(() => done(this.#failure));
  }

  /**
   * Declares that the owner no longer needs frames below `sequence` and has made their effects durable elsewhere. Their
   * files are freed once the release is recorded. Frames that were released before stay released.
   *
   * @throws RangeError if a frame below `sequence` is not durable yet.
   * @throws WalError `closed`.
   */
  release(sequence: number, done: (error: Error | null) => void): void {
    requireIntegerIn("the sequence number to release", sequence, 0, this.#durableSequence + 1);
    requireFunction("done", done);
    this.#released = Math.max(this.#released, sequence);
    const payload = new Uint8Array(8);
    setUint53(new DataView(payload.buffer), 0, this.#released);
    this.#control(CONTROL_RELEASE, [payload], (error) => {
      if (!error && this.#state !== "closed") this.#files.release(sequence);
      done(error);
    });
  }

  /**
   * Writes a frame that has no effect, to test whether the disk completes writes. It repeats the last release, which
   * every version can read. Not a stable API.
   *
   * @internal
   */
  probe(done: (error: Error | null) => void): void {
    if (this.#state === "open") this.release(0, done);
    else this.#init.defer(() => done(this.#failure ?? new WalError("closed", "the journal is closed")));
  }

  /**
   * Makes all accepted appends durable, then closes the files and releases the lock. Later appends are rejected.
   *
   * @param shutdownMarker A payload that is available as `shutdownMarker` when the journal is reopened.
   * @throws WalError `closed` if already called.
   */
  close(done: (error: Error | null) => void, shutdownMarker: Uint8Array = new Uint8Array(0)): void {
    requireFunction("done", done);
    requireBytes("shutdownMarker", shutdownMarker);
    this.requireFit(shutdownMarker.length);
    if (this.#state === "closing" || this.#state === "closed") throw new WalError("closed", "the journal is closed");
    if (this.#state === "failed") {
      this.#leaveDirectory();
      this.#init.defer(() => done(this.#failure));
      return;
    }
    this.#control(CONTROL_CLOSE, [new Uint8Array(shutdownMarker)], (error) => {
      if (!error) {
        this.#state = "closed";
        this.#files.close();
      }
      this.#leaveDirectory();
      done(error);
    });
    this.#state = "closing";
    this.#scheduleFlush();
  }

  /**
   * Fails the journal as a failed write does: nothing more becomes durable. Not a stable API.
   *
   * @internal
   */
  halt(cause: Error): void {
    if (this.#state !== "closed") this.#fail(cause);
  }

  /** Closes the files immediately without further writes, as if the process had been killed. For a failed startup. */
  abandon(): void {
    this.#state = "closed";
    this.#files.close();
    this.#leaveDirectory();
  }

  #leaveDirectory(): void {
    this.#endFile?.close();
    this.#lock?.release();
  }

  /**
   * Throws `appendTooLarge` unless a payload of this size fits in a file. Not a stable API.
   *
   * @internal
   */
  requireFit(payloadBytes: number): void {
    const { fileBytes } = this.#options;
    if (FRAME_HEADER_BYTES + payloadBytes + GROUP_OVERHEAD_BYTES <= fileBytes) return;
    throw new WalError("appendTooLarge", `${payloadBytes} bytes do not fit a journal file of ${fileBytes} bytes`);
  }

  #control(kind: number, buffers: readonly Uint8Array[], done: (error: Error | null) => void): void {
    const payloadBytes = buffers.reduce((sum, bytes) => sum + bytes.length, 0);
    const checksum = payloadChecksum(buffers, payloadBytes);
    const origin = ORIGIN_JOURNAL;
    this.#enqueue({ stream: 0, kind, buffers, origin, payloadBytes, payloadChecksum: checksum, done });
  }

  #enqueue(frame: Omit<PendingFrame, "sequence">): number {
    if (this.#state === "failed") {
      this.#init.defer(() => frame.done(this.#failure));
      return this.#lastSequence + 1;
    }
    if (this.#state !== "open") throw new WalError("closed", "the journal is closed");
    const frameBytes = FRAME_HEADER_BYTES + frame.payloadBytes;
    const sequence = ++this.#lastSequence;
    const { stream, kind, origin, buffers, payloadBytes, payloadChecksum: checksum, placed, done } = frame;
    this.#queue.push({
      sequence,
      stream,
      kind,
      origin,
      buffers,
      payloadBytes,
      payloadChecksum: checksum,
      placed,
      done,
    });
    this.#pendingBytes += frameBytes;
    this.#queuedBytes += frameBytes;
    this.#appendedBytes += frameBytes;
    if (this.#queue.length === 1) this.#delay.begin();
    this.#scheduleFlush();
    return sequence;
  }

  #scheduleFlush(): void {
    if (this.#flushScheduled || this.#group.length > 0 || this.#stalled || !this.#shouldFlush) return;
    this.#flushScheduled = true;
    this.#init.defer(() => this.#flush());
  }

  /** Whether the pending frames should be written without further delay. */
  get #shouldFlush(): boolean {
    return this.#delay.over || this.#queuedBytes >= this.#options.groupBytesMax || this.#state !== "open";
  }

  /**
   * Writes the next group and starts its sync. Does nothing while a group is in flight, whose completion calls this
   * again.
   */
  #flush(): void {
    this.#flushScheduled = false;
    if (this.#failure || this.#group.length > 0 || this.#queue.length === 0 || !this.#shouldFlush) return;
    const bytesMax = this.#options.groupBytesMax;
    const { sequence, payloadBytes } = this.#queue[0]!;
    const groupBytes = FRAME_HEADER_BYTES + payloadBytes + GROUP_OVERHEAD_BYTES;
    assert(sequence === this.#durableSequence + 1, "a group is written only after all earlier frames are durable");
    if (sequence === this.#fileStart && this.#files.position > 0) this.#files.roll(sequence - 1, groupBytes);
    if (this.#failure) return;
    let count = this.#encoder.choose(this.#queue, { bytesMax, spaceBytes: this.#files.spaceBytes });
    if (count === 0) {
      this.#stalled = !this.#files.roll(sequence - 1, groupBytes);
      if (this.#stalled || this.#failure) return;
      count = this.#encoder.choose(this.#queue, { bytesMax, spaceBytes: this.#files.spaceBytes });
      assert(count > 0, "a frame that was accepted fits an empty journal file");
    }
    if (sequence < this.#fileStart) count = Math.min(count, this.#fileStart - sequence);
    this.#group = count === this.#queue.length ? this.#queue : this.#queue.splice(0, count);
    if (this.#group === this.#queue) this.#queue = [];
    this.#queuedBytes -= sizeOf(this.#group);
    if (this.#queue.length === 0) this.#delay.end();
    const write = (frames: readonly PendingFrame[]) => {
      if (this.#failure === null && this.#state !== "closed") this.#writeSome(this.#encode(frames), 0);
    };
    if (!this.#init.places?.settle(this.#group, write)) write(this.#group);
  }

  /** Hands the group to another thread if the disk can do that. Otherwise writes one slice per turn, then syncs. */
  #writeSome(group: EncodedGroup, writtenBytes: number): void {
    if (this.#failure || this.#state === "closed") return;
    const { buffers, sizeBytes, position } = group;
    const end = Math.min(sizeBytes, writtenBytes + this.#options.writeBytesMax);
    const file = this.#files.activeFile;
    try {
      if (file.writeDurably !== undefined) {
        return file.writeDurably(buffers, position, (error) => this.#synced(error, position));
      }
      const isWhole = end - writtenBytes === sizeBytes;
      file.write(isWhole ? buffers : slice(buffers, writtenBytes, end), position + writtenBytes);
      if (end === sizeBytes) return file.datasync((error) => this.#synced(error, position));
      SIMULATION: globalThis.chronikSometimes?.("a group of the journal is written over several turns");
      this.#init.defer(() => this.#writeSome(group, end));
    } catch (error) {
      if (isOutOfSpace(error)) this.#postpone(position);
      else this.#fail(error);
    }
  }

  /**
   * Requeues a group that ran out of space, to be rewritten in full at the same position. This is safe even after a
   * failed sync: the sync covered nothing else, and any pages that the kernel dropped are written again.
   */
  #postpone(position: number): void {
    SIMULATION: globalThis.chronikSometimes?.("the journal waits for space to overwrite a block");
    this.#files.rewindTo(position);
    this.#queue = this.#group.concat(this.#queue);
    this.#queuedBytes += sizeOf(this.#group);
    this.#group = [];
    this.#delay.end();
    this.#delay.begin();
    this.#stalled = true;
    this.#files.reclaimSpace();
  }

  /** Encodes a group and reserves its position in the active file. */
  #encode(frames: readonly PendingFrame[]): EncodedGroup {
    const files = this.#files;
    const { position } = files;
    const group = this.#encoder.encode(frames, {
      fileNumber: files.activeNumber,
      durableSequence: this.#durableSequence,
      incarnation: this.#incarnation,
    });
    files.advance(group.sizeBytes);
    this.#writtenBytes += group.sizeBytes;
    return { buffers: group.buffers, sizeBytes: group.sizeBytes, position };
  }

  #writeNow(frames: readonly PendingFrame[]): DiskFile {
    const { buffers, position } = this.#encode(frames);
    this.#files.activeFile.write(buffers, position);
    return this.#files.activeFile;
  }

  #synced(error: Error | null, position: number): void {
    if (this.#failure) return;
    if (isOutOfSpace(error)) return this.#postpone(position);
    if (error) return this.#fail(error);
    const group = this.#group;
    assert(group[0]?.sequence === this.#durableSequence + 1, "frames become durable once, and in order");
    try {
      this.#recordEnd(group);
    } catch (cause) {
      return this.#fail(cause);
    }
    this.#group = [];
    this.#pendingBytes -= sizeOf(group);
    this.#isMeasured = false;
    this.#durableSequence = group.at(-1)!.sequence;
    const isIdle = this.#durableSequence === this.#lastSequence;
    assert(isIdle === (this.#pendingBytes === 0), "bytes are pending exactly while a frame is not durable");
    // Start the next group first, so that the disk is busy while the callbacks run.
    this.#flush();
    this.#report(group);
  }

  /** Omits the journal's own frames at the end, whose loss costs no data. */
  #recordEnd(group: readonly PendingFrame[]): void {
    if (this.#endFile === null || this.#state === "closed") return;
    this.#endFile.advance(group.findLast(({ origin }) => origin === ORIGIN_OWNER)?.sequence ?? 0);
  }

  /** Runs the callbacks of durable frames. If one throws, its exception propagates and the rest run on a later turn. */
  #report(group: readonly PendingFrame[]): void {
    const frames = this.#unreported.length === 0 ? group : this.#unreported.splice(0).concat(group);
    let called = 0;
    try {
      while (called < frames.length) frames[called++]!.done(null);
      while (this.#waiters.length > 0 && this.#waiters[0]!.sequence <= this.#durableSequence) {
        this.#waiters.shift()!.done(null);
      }
    } catch (error) {
      rethrowViolation(error);
      this.#unreported = frames.slice(called);
      this.#init.defer(() => {
        if (this.#failure === null) this.#report([]);
      });
      throw error;
    }
    this.#init.onGroup?.();
  }

  #onFileReady(): void {
    if (!this.#stalled) return;
    this.#stalled = false;
    this.#flush();
  }

  /** Removes a spare journal file to free disk space. Returns false if there is none. */
  giveUpFile(): boolean {
    return this.#files.giveUpFile();
  }

  /**
   * Gives back preallocated space if the disk has less free space than before. Not a stable API.
   *
   * @internal
   */
  shrink(): void {
    if (this.#state === "open") this.#files.shrink();
  }

  /** Durably starts a new incarnation at the end of the scan, before anything else is written. */
  #resume(lastGroupPosition: number): void {
    try {
      this.#beginIncarnation(lastGroupPosition);
    } catch (error) {
      // Copy-on-write file systems need free space for this.
      if (!isOutOfSpace(error) || !this.#files.giveUpFile()) throw error;
      this.#init.disk.syncFolderNow(directoryOf(this.#init));
      this.#resume(lastGroupPosition);
    }
  }

  #beginIncarnation(lastGroupPosition: number): void {
    const frame = resumeFrame(this.#durableSequence + 1);
    // After a kill, the last group may have been read from the page cache, and it must be durable before a frame claims
    // so. If its sync had failed, its pages are marked clean and no sync would write them, so rewrite them.
    rewrite(this.#files.activeFile, { from: lastGroupPosition, to: this.#files.position });
    this.#files.activeFile.datasyncNow();
    if (this.#files.spaceBytes < SECTOR_BYTES) this.#files.rollNow(frame.sequence - 1);
    const { position } = this.#files;
    try {
      this.#writeNow([frame]).datasyncNow();
    } catch (error) {
      this.#files.rewindTo(position);
      throw error;
    }
    this.#lastSequence = frame.sequence;
    this.#durableSequence = frame.sequence;
  }

  #fail(cause: unknown): void {
    if (this.#failure) return;
    const failure = new WalError("journalFailed", `the journal failed: ${(cause as Error).message}`, cause);
    this.#failure = failure;
    this.#state = "failed";
    this.#delay.end();
    try {
      reportFailure(this.#init, failure);
    } finally {
      const waiting = [...this.#unreported, ...this.#group, ...this.#queue, ...this.#waiters].map(({ done }) => done);
      this.#unreported = [];
      this.#group = [];
      this.#queue = [];
      this.#waiters = [];
      this.#init.defer(() => completeAll(waiting, failure, this.#init.defer));
    }
  }
}
