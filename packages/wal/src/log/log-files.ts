import { assert, isShortage, lacksDescriptor } from "../errors.ts";
import type { BatchFrame } from "../ports.ts";
import {
  type DestructiveEffect,
  type EffectPerformer,
  EffectQueue,
  type WriteEffect,
  type WrittenRun,
} from "./effects.ts";
import type { SegmentStore } from "./segment-store.ts";

/** Who makes the folder of a log and takes it away. */
export interface FolderOwner {
  makeStore(startOffset: number): SegmentStore;
  removeFolder(): void;
  /** If the directory is marked to be retained, calls `close` and renames it. */
  retainFolder(close: () => void): void;
  setFolderAside(store: SegmentStore | null, reason: string): void;
  /** See `LogOwner.paced`. */
  paced(work: () => void): void;
  /** See `LogOwner.swept`. */
  swept(work: () => void): void;
  /** The files cannot be used any more. */
  fail(error: unknown): void;
}

/**
 * The files of a log, a little behind the log itself. Writes are gathered until the end of the turn, or until somebody
 * reads. What destroys waits until it is durable that it happened, and what comes after waits behind it.
 */
export class LogFiles implements EffectPerformer {
  readonly #owner: FolderOwner;
  readonly #effects = new EffectQueue();
  #store: SegmentStore | null;
  #blocked = false;
  #awaitsFile = false;
  /** Until the folder's turn comes nothing happens to it: a log of the same name may wait before this one, to be deleted. */
  #pacedCount = 0;
  #readableEndOffset: number;
  #durableStartOffset: number;

  /** @param store Null for a log that is not made yet, or whose files cannot be used. */
  constructor(
    owner: FolderOwner,
    store: SegmentStore | null,
    { logStartOffset, logEndOffset }: { readonly logStartOffset: number; readonly logEndOffset: number },
  ) {
    this.#owner = owner;
    this.#store = store;
    this.#readableEndOffset = logEndOffset;
    this.#durableStartOffset = logStartOffset;
  }

  get store(): SegmentStore | null {
    return this.#store;
  }

  /** How far reads of the files can go, once {@link run} was called. */
  get readableEndOffset(): number {
    return this.#readableEndOffset;
  }

  /** Where it was last made durable that the log starts. */
  get durableStartOffset(): number {
    return this.#durableStartOffset;
  }

  /** Something waits for room on the disk, or for a file that can be opened, and all that follows waits with it. */
  get blocked(): boolean {
    return this.#blocked;
  }

  /** Whether what waits needs a file to be opened, and not room: it is over soon. */
  get awaitsFile(): boolean {
    return this.#blocked && this.#awaitsFile;
  }

  /** Batches that only wait for room on the disk: they can be read here meanwhile. Null where there are none, or something else waits too. */
  get waiting(): Pick<EffectQueue, "read" | "firstBatchAt"> | null {
    return this.#blocked && this.onlyGrows ? this.#effects : null;
  }

  get hasBacklog(): boolean {
    return !this.#effects.empty;
  }

  /** Whether nothing waits. */
  get settled(): boolean {
    return this.#effects.empty && this.#store?.sweeping === false;
  }

  /** Whether what waits can only add to the end of the log. */
  get onlyGrows(): boolean {
    return this.#effects.onlyWrites && this.#pacedCount === 0;
  }

  /** Where there are segments. */
  get segments(): SegmentStore {
    assert(this.#store !== null, "there are segments where there is something to read");
    return this.#store;
  }

  /** Whether {@link run} has something to write. */
  get gathering(): boolean {
    return !this.#effects.empty && this.#effects.onlyWrites && !this.#blocked;
  }

  /** See `SegmentStore.writeAhead`. False where something else is to be written first, too. */
  writeAhead(batch: Uint8Array, bytesMax: number): boolean {
    return this.#effects.empty && this.#pacedCount === 0 && this.segments.writeAhead(batch, bytesMax);
  }

  append(write: WriteEffect): void {
    this.#effects.push(write);
    const { frames } = write;
    if (this.gathering) this.#readableEndOffset = frames[frames.length - 1]!.lastOffset + 1;
  }

  /** Something is to be done once it is durable. */
  await(effect: DestructiveEffect): void {
    this.#effects.push(effect);
    if (effect.kind === "create") this.#readableEndOffset = effect.offset;
    this.#readableEndOffset = Math.min(this.#readableEndOffset, this.#effects.lowestCut);
  }

  /** It is durable that an effect happened. `advance` calls {@link run}: now, or when it is the folder's turn. */
  durable(effect: DestructiveEffect, advance: () => void): void {
    effect.durable = true;
    if (effect.kind === "deleteBefore" || effect.kind === "reset") this.#durableStartOffset = effect.offset;
    if (effect.kind === "deleteBefore" && this.#blocked) this.#makeRoom();
    if (!["create", "delete", "setAside"].includes(effect.kind)) return advance();
    this.#pacedCount++;
    this.#owner.paced(() => {
      this.#pacedCount--;
      advance();
    });
  }

  /** Drops all that waits. */
  forget(): void {
    this.#effects.clear();
    this.#blocked = false;
  }

  /**
   * Does what may be done now.
   *
   * @returns False where something waits for room on the disk from now on.
   * @throws The error of the disk, or a `DamageError`.
   */
  run(): boolean {
    if (this.#blocked || this.#pacedCount > 0) return true;
    try {
      this.#effects.run(this);
    } catch (error) {
      if (!isShortage(error)) throw error;
      this.#blocked = true;
      this.#awaitsFile = lacksDescriptor(error);
    } finally {
      this.sweep();
      const writtenEndOffset = this.#store?.endOffset ?? this.#readableEndOffset;
      this.#readableEndOffset = Math.min(writtenEndOffset, this.#effects.lowestCut);
    }
    return !this.#blocked;
  }

  /** Has the files of segments removed that are no longer of the log, a little on each turn. */
  sweep(): void {
    const store = this.#store;
    for (const segment of store?.takeDropped() ?? []) {
      this.#owner.swept(() => {
        if (this.#store !== store) return;
        try {
          store?.removeDropped(segment);
        } catch (error) {
          this.#owner.fail(error);
        }
      });
    }
  }

  /** Whole segments that are to go need not wait behind writes that they could make room for. They are not missed when it is their turn. */
  #makeRoom(): void {
    const offset = this.#effects.deletedBefore;
    if (this.#store !== null && offset > this.#store.startOffset) this.#store.deleteSealedBefore(offset);
    this.sweep();
  }

  /** There may be room again. */
  unblock(): void {
    this.#blocked = false;
  }

  /** The base offset of the batch that contains `offset`, written or waiting. */
  batchStart(offset: number): number {
    if (offset < this.#readableEndOffset) return this.segments.batchStart(offset);
    const start = this.#effects.batchStart(offset);
    assert(start !== undefined, "what cannot be read yet waits to be written");
    return start;
  }

  /** @internal */
  write(frames: readonly BatchFrame[], buffers: readonly Uint8Array[]): readonly WrittenRun[] {
    return this.segments.append(frames, buffers);
  }

  /** @internal */
  perform(effect: DestructiveEffect): void {
    if (effect.kind === "create") {
      this.#store = this.#owner.makeStore(effect.offset);
    } else if (effect.kind === "delete") {
      this.#store?.close();
      this.#owner.removeFolder();
    } else if (effect.kind === "setAside") {
      this.#owner.setFolderAside(this.#store, effect.reason ?? "");
    } else if (effect.kind === "reset") {
      this.#reset(effect.offset);
    } else if (effect.kind === "truncate") {
      this.segments.truncateTo(effect.offset);
    } else {
      this.segments.deleteBefore(effect.offset);
    }
  }

  /** Where the segments are not to be had, or fail in this too, the whole folder goes. */
  #reset(offset: number): void {
    this.#owner.retainFolder(() => {
      const store = this.#store;
      this.#store = null;
      store?.close();
    });
    if (this.#store === null) {
      this.#owner.removeFolder();
      this.#store = this.#owner.makeStore(offset);
      return;
    }
    try {
      this.#store.reset(offset);
    } catch (error) {
      if (!isShortage(error)) this.#store = null;
      throw error;
    }
  }
}
