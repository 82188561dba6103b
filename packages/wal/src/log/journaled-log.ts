import {
  assert,
  isOutOfDescriptors,
  isShortage,
  NotWrittenError,
  OffsetOutOfRangeError,
  rethrowViolation,
  WalError,
} from "../errors.ts";
import {
  createPayload,
  FRAME_APPEND,
  FRAME_QUARANTINE,
  type LogIdentity,
  offsetPayload,
  quarantinePayload,
  reasonPayload,
} from "../frames.ts";
import { requirePort } from "../input/ports.ts";
import { requireBytes, requireFunction, requireInteger, requireIntegerIn } from "../input/values.ts";
import { LargeBatches } from "./append-ahead.ts";
import { type CheckedBatches, checkFollowerBatches, checkLeaderBatches, knownChecksum } from "./batches.ts";
import { type DestructiveEffect, FRAME_OF_EFFECT, WriteEffect } from "./effects.ts";
import { faultOf } from "./fault.ts";
import { Fifo } from "./fifo.ts";
import { InPlaceAppend, InPlaceLog } from "./in-place.ts";
import { KeptState } from "./kept-state.ts";
import { LeaderEpochs } from "./leader-epochs.ts";
import { LogCondition } from "./log-condition.ts";
import { LogFiles } from "./log-files.ts";
import type { LogContents, LogHome, LogOwner, OwnedLog } from "./log-owner.ts";
import { LogReader } from "./log-reader.ts";
import type { LogRetaining } from "./partition-log.ts";
import { ReplaceableSegments } from "./replaceable-segments.ts";
import type { SegmentStore } from "./segment-store.ts";
import { checkedSettings } from "./settings.ts";
import type {
  BatchInfo,
  DerivedState,
  Done,
  EpochStart,
  LoadedPart,
  LogBatch,
  LogSettings,
  LogState,
  ReadRange,
  SegmentInfo,
  StateSnapshot,
} from "./types.ts";

/** A frame that the journal has accepted but not yet made durable. */
interface InFlightFrame {
  /** The log's durable end offset once the frame is durable. */
  endOffset: number;
  /** The effect to apply to the files at that point. */
  readonly effect: DestructiveEffect | null;
  /** The write to the segment, which runs concurrently. */
  readonly write: WriteEffect | null;
  readonly done: Done;
}

/**
 * A partition log backed by the journal. Offsets and epochs in memory reflect every accepted operation immediately. The
 * segment files catch up as the journal allows.
 *
 * Invariants:
 * - `durableEndOffset` ≤ `logEndOffset`, and `readableEndOffset` ≤ `logEndOffset`.
 * - An operation is rejected before anything changes. Once the journal has a batch, the files eventually get it.
 * - Destructive operations (creation over an existing directory, truncation, reset, deletion) reach the files only
 *   after their frame is durable. A crash before that leaves acknowledged data untouched, and replay completes the
 *   operation after a later crash.
 * - No more unsynced records are acknowledged than the settings allow, and none after a destructive operation that is
 *   not yet durable.
 * - Frames become durable in journal order, and `#inFlight` has one entry for each that is not durable yet.
 */
export class JournaledLog implements OwnedLog {
  readonly stream: number;
  readonly topicId: string;
  readonly topic: string;
  readonly partition: number;
  readonly folderName: string | undefined;
  readonly home: LogHome;
  readonly replaceable: ReplaceableSegments;
  readonly ahead: LargeBatches;
  readonly #owner: LogOwner;
  readonly #epochs: LeaderEpochs;
  readonly #files: LogFiles;
  readonly #inFlight = new Fifo<InFlightFrame>();
  readonly #condition: LogCondition;
  readonly #reader: LogReader;
  readonly #inPlace: InPlaceLog;
  readonly #kept = new KeptState((path) => this.#owner.snapshotRejected(this, path));
  readonly #onDurable: Done = (error) => this.#durable(error);
  readonly #onTurnEnd = () => {
    this.#writePlanned = false;
    this.#advance();
  };
  #deleted = false;
  #changes = 0;
  #writePlanned = false;
  #logStartOffset: number;
  #logEndOffset: number;
  #durableEndOffset: number;

  /**
   * @param store Null if the log's files do not exist yet or are unusable.
   * @param fault The error found during recovery, if any.
   */
  constructor(
    owner: LogOwner,
    log: LogIdentity & { readonly stream: number; readonly home: LogHome },
    contents: Pick<LogContents, "logStartOffset" | "logEndOffset" | "epochs"> & { readonly coveredEndOffset: number },
    store: SegmentStore | null,
    fault: WalError | null = null,
  ) {
    this.#owner = owner;
    this.stream = log.stream;
    this.topicId = log.topicId;
    this.topic = log.topic;
    this.partition = log.partition;
    this.folderName = log.folderName;
    this.home = log.home;
    this.#epochs = new LeaderEpochs(contents.epochs);
    this.#files = new LogFiles(owner, this, store, contents);
    this.#condition = new LogCondition(this, fault);
    this.#reader = new LogReader(this, {
      files: this.#files,
      epochAt: (offset) => this.#epochs.at(offset),
      corruptRead: owner.corruptRead,
      catchUp: () => {
        this.#catchUp();
        this.#condition.requireOnline();
      },
      onFiles: (work) => this.#onFiles(work),
    });
    this.replaceable = new ReplaceableSegments({
      home: log.home,
      files: this.#files,
      coveredEndOffset: contents.coveredEndOffset,
      requireOnline: () => this.#condition.requireOnline(),
      lastSequence: () => owner.journal.lastSequence,
      journal: (kind, payload, done) => this.#journal(kind, [payload], { done, effect: null }),
      fail: (error) => this.fail(error),
    });
    this.ahead = new LargeBatches(log.home.context, {
      whenIdle: (work) => (this.#files.store ?? { whenIdle: log.home.context.defer }).whenIdle(work),
      writeSome: (batch, bytesMax) => this.#writeAhead(batch, bytesMax),
      discard: () => this.#discardAhead(),
    });
    this.#inPlace = new InPlaceLog({
      directory: log.home.directory,
      syncDirectory: (directory, done) => owner.syncDirectory(directory, done),
      written: () => this.#written(),
      fail: (error) => this.fail(error),
    });
    this.#logStartOffset = contents.logStartOffset;
    this.#logEndOffset = contents.logEndOffset;
    this.#durableEndOffset = contents.logEndOffset;
  }

  get retained(): LogRetaining {
    const { retained } = this.#owner;
    return {
      copies: retained.of(this),
      isPending: retained.isMarked(this),
      retain: () => {
        this.#condition.requireNotClosed();
        this.#catchUp();
        // Until the log is created, a directory with its name belongs to another log.
        if (this.#files.store !== null || this.fault !== null) retained.mark(this);
      },
      release: (isInSync) => {
        if (this.state === "online") retained.release(this, isInSync);
      },
      save: (offset, ended) => {
        requireInteger("offset", offset);
        requireFunction("ended", ended);
        return retained.save(this, offset, ended);
      },
      abandon: (copy, reason) => retained.abandon(copy, reason),
    };
  }

  get state(): LogState {
    return this.#condition.state;
  }

  get fault(): WalError | null {
    return this.#condition.fault;
  }

  /** Whether the files may disagree with the state in memory. Independent of whether the log is closed. */
  get offline(): boolean {
    return this.#condition.offline;
  }

  get logStartOffset(): number {
    return this.#logStartOffset;
  }

  get durableStartOffset(): number {
    return Math.min(this.#files.durableStartOffset, this.#logStartOffset);
  }

  get logEndOffset(): number {
    return this.#logEndOffset;
  }

  get durableEndOffset(): number {
    return this.#durableEndOffset;
  }

  get ackableEndOffset(): number {
    const { unsyncedRecordsMax } = this.home.settings;
    const isNear = this.#logEndOffset - this.#durableEndOffset <= unsyncedRecordsMax;
    return isNear && this.readableEndOffset === this.#logEndOffset ? this.#logEndOffset : this.#durableEndOffset;
  }

  get readableEndOffset(): number {
    return this.#files.waiting === null ? this.#files.readableEndOffset : this.#logEndOffset;
  }

  get lastEpoch(): number {
    return this.#epochs.last;
  }

  get sizeBytes(): number {
    return this.#files.store?.sizeBytes ?? 0;
  }

  appendAsLeader(batches: readonly LogBatch[], done: Done): void {
    requireFunction("done", done);
    this.#condition.requireOnline();
    this.#append(checkLeaderBatches(this.home.context.framing, batches, this), done);
  }

  appendAsFollower(payload: Uint8Array, done: Done): void {
    requireBytes("payload", payload);
    requireFunction("done", done);
    this.#reporting(done, () => {
      this.#condition.requireOnline();
      const { framing, verifyingReader } = this.home.context;
      const isIntact = this.ahead.knows(payload) || verifyingReader?.hasVerified?.(payload) === true;
      this.#append(checkFollowerBatches(framing, payload, { end: this, isIntact }), done);
    });
  }

  read(range: ReadRange): Uint8Array {
    return this.#reader.read(range);
  }

  readInto(range: ReadRange, target: Uint8Array): number {
    return this.#reader.readInto(range, target);
  }

  isRecent(offset: number): boolean {
    requireInteger("offset", offset);
    return this.#files.store?.isRecent(offset) ?? true;
  }

  readAhead(range: ReadRange, done: (part: LoadedPart | null) => void): void {
    this.#reader.readAhead(range, done);
  }

  loadRecent(range: ReadRange, done: (part: LoadedPart | null) => void): boolean {
    return this.#reader.loadRecent(range, done);
  }

  sizeBetween(offset: number, endOffset: number): number {
    return this.#reader.sizeBetween(offset, endOffset);
  }

  epochs(): readonly EpochStart[] {
    // A copy, because reads check batches against these entries.
    return this.#epochs.entries.map(({ epoch, startOffset }) => ({ epoch, startOffset }));
  }

  /** Returns the epoch in which an offset was written, or −1 if it precedes the first epoch. */
  epochAt(offset: number): number {
    return this.#epochs.at(offset);
  }

  endOffsetForEpoch(epoch: number): { epoch: number; endOffset: number } | undefined {
    requireInteger("epoch", epoch);
    return this.#epochs.endOffsetFor(epoch, this.#logEndOffset);
  }

  offsetForTimestamp(timestampMs: number, fromOffset?: number, walkBytesMax?: number): BatchInfo | undefined {
    return this.#reader.offsetForTimestamp(timestampMs, fromOffset, walkBytesMax);
  }

  truncateTo(offset: number, done: Done): void {
    requireInteger("offset", offset);
    requireFunction("done", done);
    this.#reporting(done, () => {
      this.#condition.requireOnline();
      if (offset >= this.#logEndOffset) return this.#owner.journal.flushed(done);
      if (offset < this.#logStartOffset) throw new OffsetOutOfRangeError(offset, this);
      this.#catchUp();
      // A failed write drops the queued batches, among which the offset may be.
      this.#condition.requireOnline();
      const truncationOffset = this.replaceable.truncateAt(this.#onFiles((files) => files.batchStart(offset)));
      this.#logStartOffset = Math.min(this.#logStartOffset, truncationOffset);
      this.#epochs.truncateEnd(truncationOffset);
      this.#endAt(truncationOffset);
      this.#destroy({ kind: "truncate", offset: truncationOffset, durable: false }, done);
    });
  }

  resetTo(offset: number, done: Done): void {
    requireInteger("offset", offset);
    requireFunction("done", done);
    this.#reporting(done, () => {
      requireIntegerIn("offset", offset, 0);
      this.#condition.requireNotClosed();
      this.#condition.reset();
      this.#logStartOffset = offset;
      this.#epochs.clear();
      this.#endAt(offset);
      this.#files.forget();
      this.#destroy({ kind: "reset", offset, durable: false }, done);
    });
  }

  deleteBefore(offset: number, done: Done): void {
    requireInteger("offset", offset);
    requireFunction("done", done);
    this.#reporting(done, () => {
      this.#condition.requireOnline();
      if (offset > this.#logEndOffset) throw new OffsetOutOfRangeError(offset, this);
      if (offset <= this.#logStartOffset) return this.#owner.journal.flushed(done);
      // Write pending batches first: a non-durable deletion blocks later writes, and reads see only written data.
      this.#catchUp();
      this.#destroy({ kind: "deleteBefore", offset, durable: false }, done);
      this.#logStartOffset = offset;
      this.#epochs.truncateStart(offset);
    });
  }

  segments(): readonly SegmentInfo[] {
    this.#catchUp();
    return this.#files.store?.states ?? [];
  }

  configure(settings: Partial<LogSettings>): void {
    Object.assign(this.home.settings, checkedSettings(settings));
  }

  roll(): boolean {
    this.#catchUp();
    this.#condition.requireOnline();
    const active = this.#files.store?.states.at(-1);
    if (active === undefined) return false;
    if (active.sizeBytes === 0) return !this.#files.gathering;
    // The last checkpoint lists this segment as the active one, so it must not be replaced before the next checkpoint.
    this.replaceable.coverage.truncateAt(active.baseOffset);
    this.#changes++;
    return this.#onFiles((files) => files.roll());
  }

  keepState(state: DerivedState): void {
    requirePort("state", state, ["capture"]);
    this.#kept.keep(state, this.home.context.defer);
  }

  restoreState(accept: (snapshot: StateSnapshot) => boolean): number {
    requireFunction("the callback of restoreState", accept);
    this.#catchUp();
    this.#condition.requireOnline();
    return this.#kept.restore(this.#files.store, this, accept, (work) => this.#onFiles(work));
  }

  /**
   * Snapshots derived state for a checkpoint, right after {@link settle}. Null until `everyBytes` more were appended.
   */
  captureState(everyBytes: number): StateSnapshot | null {
    return this.fault === null ? this.#kept.capture(this.#files.store, this, everyBytes) : null;
  }

  /** Change counter. If it is unchanged, so are the log's contents. */
  get changes(): number {
    return this.#changes;
  }

  /** Whether the log is deleted. Its directory may not be removed yet. */
  get deleted(): boolean {
    return this.#deleted;
  }

  /** The log's files, or null if they do not exist yet. */
  get store(): SegmentStore | null {
    return this.#files.store;
  }

  /** Brings the files up to date and describes their contents. Returns null if changes are still pending. */
  settle(): LogContents | null {
    this.#catchUp();
    if (!this.#files.settled || this.replaceable.awaits || this.offline) return null;
    return {
      logStartOffset: this.#logStartOffset,
      logEndOffset: this.#logEndOffset,
      epochs: this.#epochs.entries.slice(),
      segments: this.#files.segments.states,
      fault: this.#condition.corruption,
    };
  }

  /** Journals the creation of this log and returns the frame's sequence number. */
  create(done: Done): number {
    const effect: DestructiveEffect = { kind: "create", offset: this.#logStartOffset, durable: false };
    return this.#journal(FRAME_OF_EFFECT.create, [createPayload(this, this.#logStartOffset)], { done, effect });
  }

  /**
   * Queues batches that recovery had no space for, after the creation of the files if there are none. See
   * {@link retry}.
   */
  resume(backlog: readonly CheckedBatches[]): void {
    const offset = backlog[0]?.frames[0]?.baseOffset ?? this.#logEndOffset;
    if (this.store === null) this.#files.await({ kind: "create", offset, durable: true });
    for (const batches of backlog) this.#files.append(new WriteEffect(batches));
    // Recovery keeps a deleted last segment if it cannot create the next one.
    this.#files.deleteFirst(this.#logStartOffset);
  }

  delete(done: Done): void {
    this.#files.forget();
    this.#journal(FRAME_OF_EFFECT.delete, [], { done, effect: { kind: "delete", offset: 0, durable: false } });
    this.rejectOperations();
    this.#deleted = true;
  }

  /** Ends the log. Its directory is renamed once all accepted appends are written to it. */
  setAside(reason: string, done: Done): void {
    const effect: DestructiveEffect = { kind: "setAside", offset: 0, reason, durable: false };
    this.#journal(FRAME_OF_EFFECT.setAside, [reasonPayload(reason)], { done, effect });
    this.rejectOperations();
    this.#deleted = true;
  }

  /** Rejects all further operations. Accepted ones continue. */
  rejectOperations(): void {
    this.replaceable.abort();
    this.#condition.close();
  }

  /** Whether changes are waiting to be applied to the files. */
  get hasBacklog(): boolean {
    return this.#files.hasBacklog;
  }

  get awaitsFile(): boolean {
    return this.#files.awaitsFile;
  }

  /** Retries work that was waiting for disk space or a file descriptor. */
  retry(): void {
    this.#files.unblock();
    this.#advance();
  }

  /** Closes the files. No work may be pending. */
  close(): void {
    this.rejectOperations();
    this.#onFiles((files) => files.store?.close());
  }

  /** Takes the log out of service after a file error, unless the operation can simply be repeated. */
  fail(cause: unknown): WalError {
    if (isOutOfDescriptors(cause) || cause instanceof NotWrittenError) return this.#shortage(cause);
    const error = faultOf(cause, this);
    if (this.#deleted || !this.#condition.fail(error)) return error;
    const { corruption } = this.#condition;
    if (corruption) {
      SIMULATION: globalThis.chronikSometimes?.("a log is put into quarantine");
      // For a closed log, the following checkpoint records the corruption, or it is detected again later.
      if (this.state !== "closed")
        this.#journal(FRAME_QUARANTINE, [quarantinePayload(corruption)], { done: () => {}, effect: null });
    } else this.#files.forget();
    this.#owner.faulted(this, error);
    return error;
  }

  #append(batches: CheckedBatches, done: Done): void {
    const { frames, buffers } = batches;
    let sizeBytes = 0;
    for (const bytes of buffers) sizeBytes += bytes.length;
    if (this.#owner.journal.failure) throw this.#owner.journal.failure;
    this.#owner.journal.admit(sizeBytes);
    if (this.#files.blocked) this.#owner.admitBlocked(this, sizeBytes);
    assert(frames[0]!.baseOffset === this.#logEndOffset, "an append starts at the log end offset");
    this.ahead.appended();
    for (const frame of frames) this.#epochs.assign(frame.leaderEpoch, frame.baseOffset);
    const last = frames[frames.length - 1]!;
    assert(last.lastOffset >= this.#logEndOffset, "an append advances the log end offset");
    assert(last.leaderEpoch === this.#epochs.last, "the last batch is of the log's latest leader epoch");
    this.#logEndOffset = last.lastOffset + 1;
    const write = new WriteEffect(batches, this.home.context.buffers);
    const checksum = knownChecksum(this.home.context.framing, batches);
    this.#journal(FRAME_APPEND, buffers, { done, effect: null, write, checksum });
    this.#files.append(write);
    if (this.#writePlanned || !this.#files.gathering) return;
    this.#writePlanned = true;
    this.home.context.defer(this.#onTurnEnd);
  }

  /** Writes pending appends and returns the store, or null if the log is not online. */
  #written(): SegmentStore | null {
    if (this.state !== "online") return null;
    this.#catchUp();
    return this.state === "online" ? this.#files.store : null;
  }

  #writeAhead(batch: Uint8Array, bytesMax: number): boolean {
    if (this.state !== "online") return false;
    try {
      this.#catchUp();
      // This may start a segment, which the next checkpoint must include.
      this.#changes++;
      return this.#files.writeAhead(batch, bytesMax);
    } catch (error) {
      rethrowViolation(error);
      // The append will hit the same error and report it.
      return false;
    }
  }

  #discardAhead(): void {
    if (this.state === "closed" || this.offline) return;
    try {
      // The next checkpoint must sync the truncated file.
      if (this.#files.store?.discardAhead()) this.#changes++;
    } catch (error) {
      // After a shortage, the next append, roll or close removes the bytes.
      if (!isShortage(error)) this.fail(error);
    }
  }

  /** Appends a frame that the journal must not reject. */
  #journal(
    kind: number,
    buffers: readonly Uint8Array[],
    flight: { done: Done; effect: DestructiveEffect | null; write?: WriteEffect; checksum?: number | undefined },
  ): number {
    const placed = flight.write && new InPlaceAppend(this.#inPlace, flight.write);
    const frame = { stream: this.stream, kind, buffers, essential: true, payloadChecksum: flight.checksum, placed };
    const sequence = this.#owner.journal.append(frame, this.#onDurable);
    this.#changes++;
    const { done, effect, write = null } = flight;
    this.#inFlight.push({ endOffset: this.#logEndOffset, done, effect, write });
    if (flight.effect) this.#files.await(flight.effect);
    return sequence;
  }

  #destroy(effect: DestructiveEffect, done: Done): void {
    this.#journal(FRAME_OF_EFFECT[effect.kind], [offsetPayload(effect.offset)], { done, effect });
  }

  /** Moves the log end back to `offset`, overriding in-flight appends beyond it. */
  #endAt(offset: number): void {
    this.#logEndOffset = offset;
    this.#durableEndOffset = Math.min(this.#durableEndOffset, offset);
    for (const flight of this.#inFlight) flight.endOffset = Math.min(flight.endOffset, offset);
    this.replaceable.coverage.truncateAt(offset);
  }

  #durable(error: Error | null): void {
    const flight = this.#inFlight.shift();
    assert(flight !== undefined, "a frame becomes durable once");
    if (error === null) {
      assert(flight.endOffset <= this.#logEndOffset, "the durable end offset is within the log");
      if (flight.effect !== null) this.#files.durable(flight.effect, () => this.#advance());
      if (flight.endOffset > this.#durableEndOffset) this.#durableEndOffset = flight.endOffset;
    }
    flight.write?.releaseBuffers(error === null);
    flight.done(error);
  }

  /** Applies pending changes to the files. An error takes the log out of service. */
  #advance(): void {
    try {
      if (!this.#files.run()) this.#owner.blocked(this);
    } catch (error) {
      this.fail(error);
    }
  }

  /** Writes gathered appends, so that reads can see them. */
  #catchUp(): void {
    if (this.#files.gathering) this.#advance();
  }

  /** Runs `work` on the files. An error takes the log out of service, unless it is a lack of space or descriptors. */
  #onFiles<Result>(work: (files: LogFiles) => Result): Result {
    try {
      return work(this.#files);
    } catch (error) {
      if (isShortage(error)) throw this.#shortage(error);
      throw this.fail(error);
    }
  }

  #shortage(cause: unknown): WalError {
    const what = isOutOfDescriptors(cause) ? "too many open files" : "no disk space";
    return new WalError("diskFull", `${what} for ${this.topic}-${this.partition}`, cause);
  }

  #reporting(done: Done, work: () => void): void {
    try {
      work();
    } catch (error) {
      rethrowViolation(error);
      this.home.context.defer(() => done(error as Error));
    }
  }
}
