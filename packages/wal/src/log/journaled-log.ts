import { isShortage, lacksDescriptor, OffsetOutOfRangeError, WalError } from "../errors.ts";
import {
  createPayload,
  FRAME_APPEND,
  FRAME_QUARANTINE,
  type LogIdentity,
  quarantinePayload,
  reasonPayload,
} from "../frames.ts";
import { LargeBatches } from "./append-ahead.ts";
import { type CheckedBatches, checkFollowerBatches, checkLeaderBatches, knownChecksum } from "./batches.ts";
import { type DestructiveEffect, effectPayload, FRAME_OF_EFFECT, WriteEffect } from "./effects.ts";
import { faultOf } from "./fault.ts";
import { Flights } from "./flights.ts";
import { InPlaceLog, PlacedAppend } from "./in-place.ts";
import { KeptState } from "./kept-state.ts";
import { LeaderEpochs } from "./leader-epochs.ts";
import { LogCondition } from "./log-condition.ts";
import { LogFiles } from "./log-files.ts";
import { folderOwner, type LogContents, type LogHome, type LogOwner, type OwnedLog } from "./log-owner.ts";
import { LogReader } from "./log-reader.ts";
import type { LogRetaining } from "./partition-log.ts";
import { ReplaceableSegments } from "./replaceable-segments.ts";
import type { SegmentStore } from "./segment-store.ts";
import type {
  BatchPlace,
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

/**
 * A partition's log in front of its segments: offsets and epochs, as they are once everything that was asked for has
 * happened, while the segments follow as the journal allows.
 *
 * Invariants:
 * - `durableEndOffset` ≤ `logEndOffset`, and `readableEndOffset` ≤ `logEndOffset`.
 * - A refusal comes before anything is changed: once the journal has a batch, the files get it, later at the latest.
 * - What destroys (creation over a folder, truncation, reset, deletion) happens to the files only after the journal has made
 *   it durable. A crash before leaves what was acknowledged untouched; a crash after is completed by the replay.
 * - No more is acknowledged without being on disk than the settings allow, and nothing on top of a destruction that is not.
 * - Frames become durable in the order of the journal, and `#flights` has one entry for each that is not yet.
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
  readonly #flights = new Flights();
  readonly #condition: LogCondition;
  readonly #reader: LogReader;
  readonly #inPlace: InPlaceLog;
  readonly #kept = new KeptState((path) => this.#owner.snapshotRefused(this, path));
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
   * @param store Null for a log that is not made yet, or whose files cannot be used.
   * @param fault What was found wrong while it was recovered.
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
    this.#files = new LogFiles(folderOwner(owner, this), store, contents);
    this.#condition = new LogCondition(this, fault);
    this.#reader = new LogReader(this, {
      files: this.#files,
      epochAt: (offset) => this.#epochs.at(offset),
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
    });
    this.#inPlace = new InPlaceLog({
      folder: log.home.folder,
      syncFolder: (folder, done) => owner.syncFolder(folder, done),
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
    };
  }

  get state(): LogState {
    return this.#condition.state;
  }

  get fault(): WalError | null {
    return this.#condition.fault;
  }

  /** Whether its files may hold something else than memory says, closed or not. */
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
    this.#condition.requireOnline();
    this.#append(checkLeaderBatches(this.home.context.framing, batches, this), done);
  }

  appendAsFollower(payload: Uint8Array, done: Done): void {
    this.#reporting(done, () => {
      this.#condition.requireOnline();
      const { framing } = this.home.context;
      this.#append(checkFollowerBatches(framing, payload, { end: this, isIntact: this.ahead.knows(payload) }), done);
    });
  }

  read(range: ReadRange): Uint8Array {
    return this.#reader.read(range);
  }

  readInto(range: ReadRange, target: Uint8Array): number {
    return this.#reader.readInto(range, target);
  }

  isRecent(offset: number): boolean {
    return this.#files.store?.isRecent(offset) ?? true;
  }

  readAhead(range: ReadRange, done: (part: LoadedPart | null) => void): void {
    this.#reader.readAhead(range, done);
  }

  sizeBetween(offset: number, endOffset: number): number {
    return this.#reader.sizeBetween(offset, endOffset);
  }

  epochs(): readonly EpochStart[] {
    return this.#epochs.entries;
  }

  endOffsetForEpoch(epoch: number): { epoch: number; endOffset: number } | undefined {
    return this.#epochs.endOffsetFor(epoch, this.#logEndOffset);
  }

  offsetForTimestamp(timestampMs: number, fromOffset?: number, walkBytesMax?: number): BatchPlace | undefined {
    return this.#reader.offsetForTimestamp(timestampMs, fromOffset, walkBytesMax);
  }

  truncateTo(offset: number, done: Done): void {
    this.#reporting(done, () => {
      this.#condition.requireOnline();
      if (offset >= this.#logEndOffset) return this.#owner.journal.flushed(done);
      if (offset < this.#logStartOffset) throw new OffsetOutOfRangeError(offset, this);
      this.#catchUp();
      const cut = this.replaceable.cutAt(this.#onFiles((files) => files.batchStart(offset)));
      this.#logStartOffset = Math.min(this.#logStartOffset, cut);
      this.#epochs.truncateEnd(cut);
      this.#endAt(cut);
      this.#destroy({ kind: "truncate", offset: cut, durable: false }, done);
    });
  }

  resetTo(offset: number, done: Done): void {
    this.#reporting(done, () => {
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
    this.#reporting(done, () => {
      this.#condition.requireOnline();
      if (offset > this.#logEndOffset) throw new OffsetOutOfRangeError(offset, this);
      if (offset <= this.#logStartOffset) return this.#owner.journal.flushed(done);
      // Nothing is written behind a deletion that is not durable, and reads find only what is written.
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
    Object.assign(this.home.settings, settings);
  }

  keepState(state: DerivedState): void {
    this.#kept.keep(state);
  }

  restoreState(taken: (snapshot: StateSnapshot) => boolean): number {
    this.#catchUp();
    this.#condition.requireOnline();
    return this.#onFiles(({ store }) => this.#kept.restore(store, this, taken));
  }

  /** For a checkpoint, right after {@link settle}: null where none is due before `everyBytes` are appended. */
  captureState(everyBytes: number): StateSnapshot | null {
    return this.fault === null ? this.#kept.capture(this.#files.store, this, everyBytes) : null;
  }

  /** Frames that were journaled so far: the same number, the same contents. */
  get changes(): number {
    return this.#changes;
  }

  /** Whether the log is deleted, and its folder gone or going. */
  get deleted(): boolean {
    return this.#deleted;
  }

  /** Its files; null where there are none yet. */
  get store(): SegmentStore | null {
    return this.#files.store;
  }

  /** Brings the files up to date and says what is in them: all there is to know. Null where something has to wait. */
  settle(): LogContents | null {
    this.#catchUp();
    if (!this.#files.settled || this.replaceable.awaits || this.offline) return null;
    return {
      logStartOffset: this.#logStartOffset,
      logEndOffset: this.#logEndOffset,
      epochs: this.#epochs.entries.slice(),
      segments: this.#files.segments.states,
      fault: this.#condition.damage,
    };
  }

  /** Records the creation of this log in the journal; the sequence number. */
  create(done: Done): number {
    const effect: DestructiveEffect = { kind: "create", offset: this.#logStartOffset, durable: false };
    return this.#journal(FRAME_OF_EFFECT.create, [createPayload(this, this.#logStartOffset)], { done, effect });
  }

  /** Queues batches that recovery had no space for, after the creation of the files if there are none. See {@link retry}. */
  resume(backlog: readonly CheckedBatches[]): void {
    const offset = backlog[0]?.frames[0]?.baseOffset ?? this.#logEndOffset;
    if (this.store === null) this.#files.await({ kind: "create", offset, durable: true });
    for (const batches of backlog) this.#files.append(new WriteEffect(batches));
  }

  delete(done: Done): void {
    this.#files.forget();
    this.#journal(FRAME_OF_EFFECT.delete, [], { done, effect: { kind: "delete", offset: 0, durable: false } });
    this.refuse();
    this.#deleted = true;
  }

  /** The log ends here, and its folder is kept under another name once all is in it that was accepted. */
  setAside(reason: string, done: Done): void {
    const effect: DestructiveEffect = { kind: "setAside", offset: 0, reason, durable: false };
    this.#journal(FRAME_OF_EFFECT.setAside, [reasonPayload(reason)], { done, effect });
    this.refuse();
    this.#deleted = true;
  }

  /** Refuses everything from now on; what was accepted goes on. */
  refuse(): void {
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

  /** Tries again what waited for room, or for a file. */
  retry(): void {
    this.#files.unblock();
    this.#advance();
  }

  /** Closes the files; nothing may wait any more. */
  close(): void {
    this.refuse();
    this.#onFiles((files) => files.store?.close());
  }

  /** Takes the log out of service after an error in its files. That no file could be opened is none. */
  fail(cause: unknown): WalError {
    if (lacksDescriptor(cause)) return this.#shortage(cause);
    const error = faultOf(cause, this);
    if (this.#deleted || !this.#condition.fail(error)) return error;
    const { damage } = this.#condition;
    if (damage) {
      SIMULATION: globalThis.chronikSometimes?.("a log is put into quarantine");
      // A closed log's damage is in the checkpoint that follows, or is found again.
      if (this.state !== "closed")
        this.#journal(FRAME_QUARANTINE, [quarantinePayload(damage)], { done: () => {}, effect: null });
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
    this.ahead.appended();
    for (const frame of frames) this.#epochs.assign(frame.leaderEpoch, frame.baseOffset);
    this.#logEndOffset = frames[frames.length - 1]!.lastOffset + 1;
    const write = new WriteEffect(batches);
    const checksum = knownChecksum(this.home.context.framing, batches);
    this.#journal(FRAME_APPEND, buffers, { done, effect: null, write, checksum });
    this.#files.append(write);
    if (this.#writePlanned || !this.#files.gathering) return;
    this.#writePlanned = true;
    this.home.context.defer(this.#onTurnEnd);
  }

  /** Null where the files are not what the log says. */
  #written(): SegmentStore | null {
    if (this.state !== "online") return null;
    this.#catchUp();
    return this.state === "online" ? this.#files.store : null;
  }

  #writeAhead(batch: Uint8Array, bytesMax: number): boolean {
    if (this.state !== "online") return false;
    try {
      this.#catchUp();
      // It may begin a segment, which the next checkpoint has to know.
      this.#changes++;
      return this.#files.writeAhead(batch, bytesMax);
    } catch {
      // The append will find the same, and say so.
      return false;
    }
  }

  /** Puts a frame in the journal that must not be refused. */
  #journal(
    kind: number,
    buffers: readonly Uint8Array[],
    flight: { done: Done; effect: DestructiveEffect | null; write?: WriteEffect; checksum?: number | undefined },
  ): number {
    const placed = flight.write && new PlacedAppend(this.#inPlace, flight.write);
    const frame = { stream: this.stream, kind, buffers, essential: true, payloadChecksum: flight.checksum, placed };
    const sequence = this.#owner.journal.append(frame, this.#onDurable);
    this.#changes++;
    const { done, effect, write = null } = flight;
    this.#flights.push({ endOffset: this.#logEndOffset, done, effect, write });
    if (flight.effect) this.#files.await(flight.effect);
    return sequence;
  }

  #destroy(effect: DestructiveEffect, done: Done): void {
    this.#journal(FRAME_OF_EFFECT[effect.kind], [effectPayload(effect)], { done, effect });
  }

  /** The log ends at `offset` now, whatever was on its way beyond it. */
  #endAt(offset: number): void {
    this.#logEndOffset = offset;
    this.#durableEndOffset = Math.min(this.#durableEndOffset, offset);
    this.#flights.cutAt(offset);
    this.replaceable.coverage.cutAt(offset);
  }

  #durable(error: Error | null): void {
    const flight = this.#flights.land();
    if (error === null) {
      if (flight.effect !== null) this.#files.durable(flight.effect, () => this.#advance());
      if (flight.endOffset > this.#durableEndOffset) this.#durableEndOffset = flight.endOffset;
    }
    flight.write?.giveBack();
    flight.done(error);
  }

  /** Lets the files follow. An error there takes the log out of service. */
  #advance(): void {
    try {
      if (!this.#files.run()) this.#owner.blocked(this);
    } catch (error) {
      this.fail(error);
    }
  }

  /** Reads must find what was appended. */
  #catchUp(): void {
    if (this.#files.gathering) this.#advance();
  }

  /** Works on the files. An error there takes the log out of service, unless it is for want of room. */
  #onFiles<Result>(work: (files: LogFiles) => Result): Result {
    try {
      return work(this.#files);
    } catch (error) {
      if (isShortage(error)) throw this.#shortage(error);
      throw this.fail(error);
    }
  }

  #shortage(cause: unknown): WalError {
    const what = lacksDescriptor(cause) ? "the process may open no more files" : "no room";
    return new WalError("diskFull", `${what} for ${this.topic}-${this.partition}`, cause);
  }

  #reporting(done: Done, work: () => void): void {
    try {
      work();
    } catch (error) {
      this.home.context.defer(() => done(error as Error));
    }
  }
}
