import type { Disk, Done } from "@chronik/wal";
import { replaceFile } from "@chronik/wal/internal";

const FILE = "meta.properties";
const LINE = /^chronik\.format\.version=\d+[^\S\n]*$/m;
/** Readable by every release. */
const COMMON = "1";
/**
 * The journal may hold only the location of large batches. Earlier releases would treat those batches as
 * unacknowledged.
 */
const IN_PLACE = "2";
export const FORMAT_VERSIONS: readonly string[] = [COMMON, IN_PLACE];

/**
 * Manages the format version in a data directory's `meta.properties`. The version is raised while the directory holds
 * data that earlier releases would misread, so that they reject it. Without the file, as in a simulation, no other
 * release can open the directory and nothing is written.
 */
export class DirectoryFormat {
  readonly #disk: Disk;
  readonly #directory: string;

  constructor(disk: Disk, directory: string) {
    this.#disk = disk;
    this.#directory = directory;
  }

  /** Locks earlier releases out. Calls `done` once that is durable. */
  raise(done: Done): void {
    this.#write(IN_PLACE, done);
  }

  /** Lets earlier releases open the directory again. */
  lower(done: Done): void {
    this.#write(COMMON, done);
  }

  #write(version: string, done: Done): void {
    const to = `${this.#directory}/${FILE}`;
    try {
      const text = this.#disk.exists(to) ? this.#read(to) : "";
      const changed = text.replace(LINE, `chronik.format.version=${version}`);
      if (changed === text) return done(null);
      const bytes = new TextEncoder().encode(changed);
      replaceFile(this.#disk, { through: `${to}.tmp`, to, ready: false }, bytes, (error) => {
        if (error === null) this.#disk.syncFolder(this.#directory, done);
        else done(error);
      });
    } catch (error) {
      done(error as Error);
    }
  }

  #read(path: string): string {
    const file = this.#disk.open(path, "read");
    try {
      const bytes = new Uint8Array(file.size());
      file.read(bytes, 0);
      return new TextDecoder().decode(bytes);
    } finally {
      file.close();
    }
  }
}
