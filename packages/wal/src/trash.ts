import { Fifo } from "./log/fifo.ts";
import { deletedDirectoryName } from "./log/kafka-files.ts";
import { unusedDirectory } from "./move.ts";
import type { Disk, EventLog, TimerHandle, Timers } from "./ports.ts";

/** Delay between removing a directory's last file and removing the directory. */
const EMPTY_DIRECTORY_DELAY_MS = 5_000;

/**
 * Removes the directories of deleted partitions in the background, one file per turn, because removing a large file is
 * slow. The directory itself is removed after a delay, since its removal would block while the system is still freeing
 * the blocks of unlinked files.
 */
export class Trash {
  readonly #disk: Disk;
  readonly #timers: Timers;
  readonly #log: EventLog;
  readonly #directories = new Fifo<string>();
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

  /** Renames a log directory immediately and removes it later. */
  discard(directory: string, stream: number): void {
    if (!this.#disk.exists(directory)) return;
    // An earlier directory with this name may still await removal.
    const nameOf = (name: string, count: number) =>
      deletedDirectoryName(name, count === 0 ? `${stream}` : `${stream}.${count}`);
    const renamed = unusedDirectory(this.#disk, directory, nameOf);
    try {
      this.#disk.rename(directory, renamed);
    } catch (error) {
      if ((error as { code?: unknown }).code !== "EXDEV") throw error;
      // The system cannot rename this directory (see `Disk.rename`). Remove it now, so that its name can be reused.
      for (const name of this.#disk.list(directory)) this.#disk.remove(`${directory}/${name}`);
      return this.#disk.remove(directory);
    }
    this.add(renamed);
  }

  /** Queues a directory for removal. */
  add(directory: string): void {
    this.#directories.push(directory);
    this.#schedule();
  }

  /** Stops. The remaining directories are removed after the next startup. */
  close(): void {
    this.#next?.cancel();
    this.#next = null;
    for (const delay of this.#delays) delay.cancel();
    this.#delays.clear();
  }

  #schedule(): void {
    if (this.#directories.length + this.#empty.length > 0) this.#next ??= this.#timers.set(0, () => this.#step());
  }

  /** Serves both queues on each turn, so that neither starves the other. */
  #step(): void {
    this.#next = null;
    const empty = this.#empty.shift();
    if (empty !== undefined) this.#tryRemove(empty, () => this.#disk.remove(empty));
    const directory = this.#directories.peek();
    if (directory !== undefined) {
      this.#tryRemove(directory, () => {
        const name = this.#disk.list(directory)[0];
        if (name === undefined) this.#removeAfterDelay(this.#directories.shift()!);
        else this.#disk.remove(`${directory}/${name}`);
      });
    }
    this.#schedule();
  }

  #removeAfterDelay(directory: string): void {
    const delay = this.#timers.set(EMPTY_DIRECTORY_DELAY_MS, () => {
      this.#delays.delete(delay);
      this.#empty.push(directory);
      this.#schedule();
    });
    this.#delays.add(delay);
  }

  #tryRemove(directory: string, work: () => void): void {
    try {
      work();
    } catch (error) {
      if (this.#directories.peek() === directory) this.#directories.shift();
      const { message } = error as Error;
      this.#log("warn", "cannot remove the directory of a deleted partition; the next startup will retry", {
        directory,
        error: message,
      });
    }
  }
}
