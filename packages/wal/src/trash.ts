import { Fifo } from "./log/fifo.ts";
import { deletedFolderName } from "./log/kafka-files.ts";
import { freeFolder } from "./move.ts";
import type { Disk, EventLog, TimerHandle, Timers } from "./ports.ts";

/** How long an empty folder stays after the last file was removed. */
const EMPTY_FOLDER_DELAY_MS = 5_000;

/**
 * Removes the folders of deleted partitions in the background, a file per turn: removing a large one takes its time. A system that
 * frees what a file held after its name is gone lets the removal of its folder wait for that, so folders go a while later.
 */
export class Trash {
  readonly #disk: Disk;
  readonly #timers: Timers;
  readonly #log: EventLog;
  readonly #folders = new Fifo<string>();
  /** One timer for each empty directory, so that later deletions do not postpone earlier ones. */
  readonly #delays = new Set<TimerHandle>();
  /** Empty directories whose delay has expired. */
  readonly #empty = new Fifo<string>();
  /** Null while there is nothing to do. */
  #next: TimerHandle | null = null;

  constructor(init: { disk: Disk; timers: Timers; log: EventLog }) {
    this.#disk = init.disk;
    this.#timers = init.timers;
    this.#log = init.log;
  }

  /** Takes the folder of a log out of the way under another name at once, and removes it later. */
  discard(folder: string, stream: number): void {
    if (!this.#disk.exists(folder)) return;
    // The one before may be on its way out still.
    const nameOf = (name: string, count: number) =>
      deletedFolderName(name, count === 0 ? `${stream}` : `${stream}.${count}`);
    const doomed = freeFolder(this.#disk, folder, nameOf);
    try {
      this.#disk.rename(folder, doomed);
    } catch (error) {
      if ((error as { code?: unknown }).code !== "EXDEV") throw error;
      // It came with a container's image, and keeps its name: whoever wants that next must not wait.
      for (const name of this.#disk.list(folder)) this.#disk.remove(`${folder}/${name}`);
      return this.#disk.remove(folder);
    }
    this.add(doomed);
  }

  /** Removes a folder later. */
  add(folder: string): void {
    this.#folders.push(folder);
    this.#plan();
  }

  /** Stops; what is left is removed after the next start. */
  close(): void {
    this.#next?.cancel();
    this.#next = null;
    for (const delay of this.#delays) delay.cancel();
    this.#delays.clear();
  }

  #plan(): void {
    if (this.#folders.length + this.#empty.length > 0) this.#next ??= this.#timers.set(0, () => this.#step());
  }

  /** Serves both queues on each turn, so that neither starves the other. */
  #step(): void {
    this.#next = null;
    const empty = this.#empty.shift();
    if (empty !== undefined) this.#removing(empty, () => this.#disk.remove(empty));
    const folder = this.#folders.peek();
    if (folder !== undefined) {
      this.#removing(folder, () => {
        const name = this.#disk.list(folder)[0];
        if (name === undefined) this.#removeAfterDelay(this.#folders.shift()!);
        else this.#disk.remove(`${folder}/${name}`);
      });
    }
    this.#plan();
  }

  #removeAfterDelay(folder: string): void {
    const delay = this.#timers.set(EMPTY_FOLDER_DELAY_MS, () => {
      this.#delays.delete(delay);
      this.#empty.push(folder);
      this.#plan();
    });
    this.#delays.add(delay);
  }

  #removing(folder: string, work: () => void): void {
    try {
      work();
    } catch (error) {
      if (this.#folders.peek() === folder) this.#folders.shift();
      const { message } = error as Error;
      this.#log("warn", "cannot remove the folder of a deleted partition; the next start retries", {
        folder,
        error: message,
      });
    }
  }
}
