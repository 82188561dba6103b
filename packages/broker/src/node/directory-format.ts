import type { Disk, Done } from "@chronik/wal";
import {
  asciiBytes,
  asciiText,
  type Corruption,
  readFile,
  replaceFile,
  scanKnownFile,
  type Task,
  truncatedLogs,
} from "@chronik/wal/internal";

const FILE = "meta.properties";
const LINE = /^chronik\.format\.version=\d+[^\S\n]*$/m;
/** Readable by every release. */
const COMMON = "1";
/**
 * The journal may hold only the location of large batches. Earlier releases would treat those batches as
 * unacknowledged.
 */
const IN_PLACE = "2";
/** A repair has truncated a log, and no node has reported that yet. Earlier releases would not rewind any group. */
const TRUNCATED = "3";
export const FORMAT_VERSIONS: readonly string[] = [COMMON, IN_PLACE, TRUNCATED];

/**
 * Manages the format version in a data directory's `meta.properties`. The version is raised while the directory holds
 * data that earlier releases would misread, so that they reject it. Without the file, as in a simulation, no other
 * release can open the directory and nothing is written.
 */
export class DirectoryFormat {
  readonly #disk: Disk;
  readonly #directory: string;
  readonly #path: string;
  /** The contents that the file should have, or null if there is none. It has no checksum, so it is read only once. */
  #text: string | null;
  /** The write in flight, and those that wait for it. */
  readonly #writes: (() => void)[] = [];
  #writesEnded = 0;

  /** Reads the file, which the node's owner has just validated. */
  constructor(disk: Disk, directory: string) {
    this.#disk = disk;
    this.#directory = directory;
    this.#path = `${directory}/${FILE}`;
    this.#text = disk.exists(this.#path) ? asciiText(readFile(disk, this.#path)) : null;
  }

  /** Locks earlier releases out. Calls `done` once that is durable. */
  raise(done: Done): void {
    this.#inTurn((next) => this.#setVersion(IN_PLACE, next), done);
  }

  /** Locks out the releases that ignore truncation marks. Calls `done` once that is durable. */
  raiseForTruncation(done: Done): void {
    this.#inTurn((next) => this.#setVersion(TRUNCATED, next), done);
  }

  /** Lets earlier releases open the directory again, unless it has a truncation mark. */
  lower(done: Done): void {
    this.#inTurn((next) => this.#setVersion(COMMON, next), done);
  }

  /** Verifies that the file still has the contents that this node read or wrote. */
  *scrub(stepBytes: number): Task<Corruption | null> {
    if (this.#text === null) return null;
    const ended = this.#writesEnded;
    const isCurrent = () => this.#writes.length === 0 && this.#writesEnded === ended;
    return yield* scanKnownFile({ disk: this.#disk, path: this.#path, stepBytes, isCurrent }, asciiBytes(this.#text));
  }

  /** Writes the file again from memory. */
  rewrite(done: Done): void {
    this.#inTurn((next) => (this.#text === null ? next(null) : this.#write(this.#text, next)), done);
  }

  /** Runs one write at a time, because all use the same temporary file. */
  #inTurn(write: (done: Done) => void, done: Done): void {
    const run = () =>
      write((error) => {
        this.#writes.shift();
        this.#writesEnded++;
        this.#writes[0]?.();
        done(error);
      });
    if (this.#writes.push(run) === 1) run();
  }

  #setVersion(wanted: string, done: Done): void {
    if (this.#text === null) return done(null);
    let version: string;
    try {
      version = truncatedLogs(this.#disk, this.#directory).length > 0 ? TRUNCATED : wanted;
    } catch (error) {
      return done(error as Error);
    }
    const changed = this.#text.replace(LINE, `chronik.format.version=${version}`);
    if (changed === this.#text) done(null);
    else this.#write(changed, done);
  }

  #write(text: string, done: Done): void {
    const to = this.#path;
    replaceFile(this.#disk, { through: `${to}.tmp`, to, ready: false }, asciiBytes(text), (error) => {
      if (error !== null) return done(error);
      this.#text = text;
      this.#disk.syncFolder(this.#directory, done);
    });
  }
}
