import { assert, DamageError, isShortage, lacksRoom, WalError } from "../errors.ts";
import { FRAME_APPEND, FRAME_START, FRAME_STORED, FRAME_TRUNCATE, readOffsetPayload } from "../frames.ts";
import type { JournalFrame } from "../journal/scan.ts";
import { splitBatches } from "../log/batches.ts";
import { faultOf } from "../log/fault.ts";
import { finishReplacement } from "../log/finish-replacement.ts";
import { JournaledLog } from "../log/journaled-log.ts";
import { isLogFileName, segmentFileName } from "../log/kafka-files.ts";
import { LeaderEpochs } from "../log/leader-epochs.ts";
import { remakeLogFolder, removeOtherSegments } from "../log/log-folder.ts";
import type { LogHome, LogOwner } from "../log/log-owner.ts";
import { Segment } from "../log/segment.ts";
import { type SegmentState, segmentPath } from "../log/segment-state.ts";
import { SegmentStore } from "../log/segment-store.ts";
import type { EventLog } from "../ports.ts";
import { MANIFEST_FILE } from "../retained/manifest.ts";
import { retainIfMarked } from "../retained/retained-logs.ts";
import { type AdoptedSegments, SegmentAdoption } from "./adopt-segments.ts";
import { keepUnknown, strangeFiles } from "./keep-unknown.ts";
import { KeptBatches, type StoredFrame } from "./kept-batches.ts";
import { type LogPlan, neededStored } from "./replay-plan.ts";
import { ReplayTarget } from "./replay-target.ts";
import type { SurplusPart } from "./unknown-bytes.ts";

/** How much at the end of what a checkpoint vouches for is verified, checksums included, where the journal goes on. */
const VERIFIED_TAIL_BYTES = 1024 * 1024;

export interface RecoveringLogInit {
  /** Of the WAL. */
  readonly folder: string;
  /** What is in the folder and was not put there by this node. */
  readonly unknown: (plan: LogPlan) => readonly SurplusPart[];
  readonly log: EventLog;
}

/**
 * One log in the second pass over the journal: its files are brought to the state at the checkpoint, cut down to what no later
 * truncation touched, and then everything that came after is written again. Nothing is synced: until the next
 * checkpoint all of it is in the journal still, and a crash on the way is recovered the same way again.
 */
export class RecoveringLog {
  readonly plan: LogPlan;
  readonly #home: LogHome;
  readonly #init: RecoveringLogInit;
  readonly #epochs: LeaderEpochs;
  /** Null before {@link prepare}, and after an error in the log's files. */
  #target: ReplayTarget | null = null;
  #applyFrom: number;
  /** Set if there was no space to copy the batches that only the segments have. */
  #adoption: { readonly segments: SegmentAdoption; readonly cause: unknown } | null = null;
  #fault: WalError | null = null;
  /** Batches were left out, since a truncation that is still to come removes them. */
  #awaitsTruncation = false;
  /** What only the segments have. */
  #kept: KeptBatches | null = null;
  /** Where the log goes on after batches that are deleted, and whose segments may be gone; null where it goes on at the end of its files. */
  #deletedTo: number | null = null;

  constructor(home: LogHome, plan: LogPlan, init: RecoveringLogInit) {
    this.plan = plan;
    this.#home = home;
    this.#init = init;
    this.#applyFrom = plan.applyFrom;
    const { entry } = plan;
    this.#epochs = new LeaderEpochs(plan.wipe ? [] : (entry?.epochs ?? []));
    if (entry && plan.stableOffset < entry.logEndOffset) this.#epochs.truncateEnd(plan.stableOffset);
    if (plan.fault) this.#fault = new DamageError("partitionQuarantined", plan.fault.place, plan.fault.reason);
  }

  /**
   * Copies the batches that the journal only refers to, because their segments are about to be truncated.
   *
   * @returns If the copy does not fit on the disk, a reader that must see the log's frames before {@link prepare}.
   */
  keepStored(): Pick<SegmentAdoption, "see"> | null {
    const needed = neededStored(this.plan);
    if (needed.length === 0) return null;
    SIMULATION: globalThis.chronikSometimes?.("recovery keeps what only a segment has");
    const { folder, context } = this.#home;
    const at = { disk: context.disk, folder: this.#init.folder, logFolder: folder, stream: this.plan.stream };
    this.#guard(() => {
      try {
        this.#kept = KeptBatches.keep(at, needed);
      } catch (cause) {
        if (!lacksRoom(cause)) throw cause;
        this.#adoption = { segments: new SegmentAdoption(this.#home, this.plan, KeptBatches.existing(at)), cause };
      }
      if (this.#kept?.missing) this.#keepDamaged(this.#kept.missing);
    });
    return this.#adoption?.segments ?? null;
  }

  /** Brings the files to where the replay starts. */
  prepare(): void {
    if (this.#fault?.code === "partitionOffline") return;
    this.#guard(() => {
      const { wipe, touched, stableOffset, logStartOffset } = this.plan;
      // Segments below a start that moved after the checkpoint may be gone already, the last one of then included.
      const begins = wipe || (touched && stableOffset <= logStartOffset);
      this.#finishRetaining();
      if (this.#adoption === null) this.#keepUnknown(begins);
      if (!begins) {
        assert(this.plan.entry !== null, "a log is in the checkpoint or made after it");
        for (const replacement of this.plan.replacements) {
          SIMULATION: globalThis.chronikSometimes?.("recovery finishes a replacement of segments");
          finishReplacement(this.#home, replacement);
        }
      }
      const checkpointed = { segments: begins ? [] : this.plan.segments, endOffset: stableOffset };
      const from = this.#adopt(checkpointed.segments) ?? checkpointed;
      const store = begins && from === checkpointed ? this.#remake() : this.#restore(from);
      this.#target = new ReplayTarget(store, stableOffset);
      // They may be of batches that were never durable, or were truncated. Replayed batches take these offsets again.
      store?.snapshots.removeAbove(begins ? -1 : stableOffset);
    });
  }

  apply(frame: JournalFrame): void {
    const target = this.#target;
    if (target === null || frame.sequence < this.#applyFrom) return;
    this.#guard(() => {
      if (frame.kind === FRAME_APPEND) this.#append(target, frame.payload);
      else if (frame.kind === FRAME_STORED) this.#appendStored(target, frame.sequence);
      else if (frame.kind === FRAME_TRUNCATE) this.#truncate(target, readOffsetPayload(frame.payload));
      else if (frame.kind === FRAME_START) this.#deleteBefore(target, readOffsetPayload(frame.payload));
    });
  }

  /** For a log that is not used any more: all that it has is on disk, and its files are closed. */
  settle(): void {
    this.#guard(() => this.#beginWhereDeleted());
    if (this.#target?.isWritten === false) {
      throw new WalError("diskFull", `there is no space for the records of ${this.#home.folder}`);
    }
    this.#target?.store?.settleNow();
  }

  finish(owner: LogOwner): JournaledLog {
    const { identity, stream, logStartOffset, stableOffset, entry, wipe } = this.plan;
    this.#guard(() => this.#beginWhereDeleted());
    if (this.#awaitsTruncation && !this.#fault) {
      const place = { file: this.#home.folder, position: 0 };
      this.#fault = new DamageError("partitionQuarantined", place, "the journal does not go on where the segments end");
    }
    const target = this.#target;
    const logEndOffset = target?.endOffset ?? entry?.logEndOffset ?? stableOffset;
    // Until the next checkpoint the one before counts, and where a log begins anew there is none.
    const coveredEndOffset = entry === null || wipe ? Number.NEGATIVE_INFINITY : stableOffset;
    const contents = { logStartOffset, logEndOffset, epochs: this.#epochs.entries, coveredEndOffset };
    const log = { ...identity, stream, home: this.#home };
    const finished = new JournaledLog(owner, log, contents, target?.store ?? null, this.#fault);
    if (target?.isWritten === false) finished.resume(target.backlog);
    return finished;
  }

  /** Handles a crash between the marking of the directory and its renaming. See `retained-logs.ts`. */
  #finishRetaining(): void {
    const { folder: directory, context } = this.#home;
    const { disk } = context;
    // Segments that are being adopted were written after the last durable reset.
    if (this.plan.wipe && this.#adoption === null) {
      retainIfMarked({ ...this.#init, disk }, { directory, stream: this.plan.stream });
    } else if (disk.exists(`${directory}/${MANIFEST_FILE}`)) {
      // The reset never became durable, so the log stays in use.
      disk.remove(`${directory}/${MANIFEST_FILE}`);
      disk.syncFolderNow(directory);
    }
  }

  /** Returns null unless the replay has to start after the batches that could not be copied. */
  #adopt(checkpointed: readonly SegmentState[]): AdoptedSegments | null {
    if (this.#adoption === null) return null;
    const adopted = this.#adoption.segments.adopt(checkpointed);
    // Keeping unknown bytes takes space, or moves the file away that has the only copy.
    const isAdopted = ({ name }: SurplusPart) => Number.parseInt(name, 10) < adopted!.endOffset;
    if (adopted === null || this.#init.unknown(this.plan).some(isAdopted)) throw this.#adoption.cause;
    this.#keepUnknown(false);
    for (const { epoch, startOffset } of adopted.epochs) this.#epochs.assign(epoch, startOffset);
    this.#epochs.truncateStart(Math.min(this.plan.logStartOffset, adopted.endOffset));
    this.#applyFrom = adopted.applyFrom;
    return adopted;
  }

  /** Returns null if the disk has no space for an empty log. */
  #remake(): SegmentStore | null {
    try {
      return remakeLogFolder(this.#home, this.plan.identity.topicId, this.plan.stableOffset);
    } catch (error) {
      if (!lacksRoom(error)) throw error;
      this.#home.context.disk.remove(this.#home.folder);
      return null;
    }
  }

  /** Nobody can say what is in the segments from there on: they stay as they are, for whoever wants to rescue something. */
  #keepDamaged({ segment }: StoredFrame): void {
    const { folder, context } = this.#home;
    const { disk } = context;
    const from = segmentFileName(segment, "log");
    const names = disk.list(folder).filter((name) => isLogFileName(name) && name >= from);
    // The first one is copied, since what the last checkpoint vouches for stays in it.
    const parts = names.map((name) => ({ name, position: name === from ? 1 : 0 }));
    const aside = keepUnknown({ disk, folder, stream: this.plan.stream }, parts);
    const { topic, partition } = this.plan.identity;
    this.#init.log("error", "records of a log are damaged; its last segments are kept as they are", {
      partition: `${topic}-${partition}`,
      ...(aside !== null && { aside }),
    });
  }

  /** What this node has not written is not this node's to remove. */
  #keepUnknown(removesFolder: boolean): void {
    const { folder, context } = this.#home;
    const from = { disk: context.disk, folder, stream: this.plan.stream };
    const parts = [...this.#init.unknown(this.plan), ...(removesFolder ? strangeFiles(from) : [])];
    const aside = keepUnknown(from, parts);
    if (aside === null) return;
    const { topic, partition } = this.plan.identity;
    const files = parts.map(({ name }) => name).join(", ");
    this.#init.log("warn", "renamed unknown files in the folder of a log; they are not served", {
      partition: `${topic}-${partition}`,
      files,
      aside,
    });
  }

  #append(target: ReplayTarget, payload: Uint8Array): void {
    const frames = splitBatches(this.#home.context.framing, payload);
    if (frames === null) throw new WalError("badBatch", "the journal holds something that is not a batch");
    if (this.#leavesOut(target, frames[0]!.baseOffset)) return;
    SIMULATION: globalThis.chronikSometimes?.("recovery repeats an append");
    this.#beginWhereDeleted();
    target.append(frames, payload);
    for (const frame of frames) this.#epochs.assign(frame.leaderEpoch, frame.baseOffset);
  }

  #appendStored(target: ReplayTarget, sequence: number): void {
    const stored = this.plan.stored.get(sequence)!;
    const { baseOffset, batches, endOffset } = stored;
    if (this.#leavesOut(target, baseOffset)) return;
    if (batches.at(-1)!.lastOffset < this.plan.logStartOffset) return this.#delete(stored);
    const payload = baseOffset < endOffset ? this.#kept!.read(stored) : null;
    if (payload instanceof Uint8Array) return this.#append(target, payload);
    // Truncated later, or damaged.
    if (payload !== null) this.#fault ??= payload;
    this.#awaitsTruncation = true;
  }

  /** Whether the log went on from an end that a later truncation removed. That one is the lowest, so all of this goes. */
  #leavesOut(target: ReplayTarget, baseOffset: number): boolean {
    const endOffset = this.#deletedTo ?? target.endOffset;
    if (baseOffset === endOffset) return false;
    assert(baseOffset > endOffset, "the journal goes on where the segments end, or beyond");
    SIMULATION: globalThis.chronikSometimes?.("recovery leaves out what a truncation removes");
    this.#awaitsTruncation = true;
    return true;
  }

  /** The log starts behind these batches now. */
  #delete({ baseOffset, batches }: StoredFrame): void {
    SIMULATION: globalThis.chronikSometimes?.("recovery passes over what is deleted");
    let offset = baseOffset;
    for (const { leaderEpoch, lastOffset } of batches) {
      this.#epochs.assign(leaderEpoch, offset);
      offset = lastOffset + 1;
    }
    this.#deletedTo = offset;
  }

  /** All that is in the files is before the start of the log. */
  #beginWhereDeleted(): void {
    if (this.#deletedTo === null) return;
    this.#target?.reset(this.#deletedTo);
    this.#deletedTo = null;
  }

  #truncate(target: ReplayTarget, offset: number): void {
    if (offset > (this.#deletedTo ?? target.endOffset)) return;
    SIMULATION: globalThis.chronikSometimes?.("recovery repeats a truncation");
    this.#awaitsTruncation = false;
    if (this.#deletedTo !== null) this.#deletedTo = offset;
    else target.truncateTo(offset);
    this.#epochs.truncateEnd(offset);
  }

  #deleteBefore(target: ReplayTarget, offset: number): void {
    target.deleteBefore(offset);
    this.#epochs.truncateStart(offset);
  }

  #restore(from: Pick<AdoptedSegments, "segments" | "endOffset">): SegmentStore {
    const { segments: planned, endOffset: stableOffset } = from;
    const { logStartOffset, touched } = this.plan;
    const last = planned.length - 1;
    const kept = planned
      .filter(({ endOffset }, at) => endOffset > logStartOffset || at === last)
      .filter(({ baseOffset }, at) => baseOffset < stableOffset || at === 0);
    removeOtherSegments(this.#home, new Set(kept.map(({ baseOffset }) => baseOffset)));
    try {
      for (const state of kept) if (state.endOffset <= stableOffset) this.#requireFile(state);
      const segments = kept.map((state) => new Segment(this.#home, state));
      const active = segments.at(-1)!;
      if (active.endOffset > stableOffset) active.truncateTo(stableOffset);
      else if (touched || active.file.handle.size() > active.sizeBytes) active.truncateTo(active.endOffset);
      if (touched && !this.#fault) active.verifyTail(VERIFIED_TAIL_BYTES);
      return new SegmentStore(this.#home, segments);
    } catch (error) {
      this.#fault ??= faultOf(error, { ...this.plan.identity, home: this.#home });
      if (!(this.#fault instanceof DamageError)) throw error;
      return this.#apart(kept, stableOffset);
    }
  }

  #requireFile(state: SegmentState): void {
    const path = segmentPath(this.#home, state.baseOffset, "log");
    // Nothing is lost with an empty one, and it may just have been kept aside for what somebody had put into it.
    if (state.sizeBytes === 0 && !this.#home.context.disk.exists(path)) this.#home.context.pool.create(path).close();
    const segment = new Segment(this.#home, state);
    const sizeBytes = segment.file.handle.size();
    if (sizeBytes < state.sizeBytes) {
      throw segment.damage(sizeBytes, `the file ends here, and should have ${state.sizeBytes} bytes`);
    }
    segment.file.close();
  }

  /** Leaves damaged segments as they are, for whoever wants to rescue something, and writes what comes after apart. */
  #apart(kept: readonly SegmentState[], stableOffset: number): SegmentStore {
    const { disk } = this.#home.context;
    disk.makeFolder(this.#home.folder);
    const segments = kept
      .filter(({ baseOffset }) => baseOffset < stableOffset)
      .map((state) => new Segment(this.#home, state));
    removeOtherSegments(this.#home, new Set(segments.map(({ baseOffset }) => baseOffset)));
    return new SegmentStore(this.#home, [...segments, Segment.create(this.#home, stableOffset)]);
  }

  /** Want of room or of file descriptors says nothing about the log: there is no recovery then, and the next start tries again. */
  #guard(work: () => void): void {
    try {
      work();
    } catch (error) {
      if (isShortage(error)) throw error;
      this.#target?.store?.close();
      this.#target = null;
      this.#fault = new WalError("partitionOffline", `${this.#home.folder} cannot be recovered`, error);
    }
  }
}
