import { existsSync, rmSync, statSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { foreignEntries, type MetaProperties, writeMetaProperties } from "@chronik/broker/internal";
import { note } from "@chronik/cli";
import { ImportRejectedError } from "@chronik/kafka-import";
import { createDurableDirectory, nodeDisk } from "@chronik/wal/node";
import { DirectoryLock } from "../../data-dir/directory-lock.ts";
import { readMetaProperties } from "../../data-dir/meta-properties.ts";
import { restrictDataDir } from "../../data-dir/modes.ts";
import { requireMounted } from "../../data-dir/mounts.ts";
import { realPrefixOf } from "../../data-dir/real-path.ts";

/** Marks a directory whose entire contents belong to an unfinished import. */
const MARKER = "import.unfinished";

/**
 * The destination of an import. It becomes a data directory atomically at the end. Until then no node can start from
 * it, and a new import starts over.
 */
export class TargetDirectory {
  readonly path: string;
  readonly #lock: DirectoryLock;

  private constructor(path: string, lock: DirectoryLock) {
    this.path = path;
    this.#lock = lock;
  }

  /**
   * Locks the directory and removes the remains of an interrupted import.
   *
   * @throws ImportRejectedError as {@link requireFree} does.
   */
  static async open(path: string): Promise<TargetDirectory> {
    requireMounted(path);
    createDurableDirectory(path, { isPrivate: true });
    const lock = await DirectoryLock.acquire(path);
    const target = new TargetDirectory(path, lock);
    try {
      requireFree(path);
      target.#empty();
      restrictDataDir(path, note);
      writeFileSync(
        join(path, MARKER),
        "chronik import is writing to this directory, or was interrupted. Run it again.\n",
      );
      nodeDisk.syncFolderNow(path);
      return target;
    } catch (error) {
      await lock.release();
      throw error;
    }
  }

  async finish(meta: MetaProperties): Promise<void> {
    writeMetaProperties(this.path, meta);
    rmSync(join(this.path, MARKER));
    nodeDisk.syncFolderNow(this.path);
    await this.#lock.release();
  }

  /** Deletes the partial import to free its disk space. */
  async discard(): Promise<void> {
    this.#empty();
    await this.#lock.release();
  }

  /** Removes the marker last, because files left without it would look like the user's own. */
  #empty(): void {
    const names = foreignEntries(this.path).filter((name) => name !== MARKER);
    for (const name of [...names, MARKER]) rmSync(join(this.path, name), { recursive: true, force: true });
  }
}

/** @throws ImportRejectedError if the directory is not empty. */
export function requireFree(path: string): void {
  if (!existsSync(path)) return;
  if (!statSync(path).isDirectory())
    throw new ImportRejectedError(`${path} is not a directory; choose another with --data`);
  const meta = readMetaProperties(path);
  if (meta !== null) {
    throw new ImportRejectedError(
      `${path} already contains the data of node ${meta.nodeId}; choose a new directory with --data. Nothing was ` +
        "imported: to repeat an import with other options, first delete its result",
    );
  }
  const names = foreignEntries(path);
  if (names.length === 0 || names.includes(MARKER)) return;
  throw new ImportRejectedError(`${path} is not empty (${names[0]}); choose another directory with --data`);
}

/**
 * Rejects a destination inside one of Kafka's directories, which are never modified.
 *
 * @throws ImportRejectedError
 */
export function requireOutside(path: string, kafkaDirs: readonly { readonly path: string }[]): void {
  const target = realPrefixOf(path);
  const around = kafkaDirs.find((directory) => target.startsWith(realPrefixOf(directory.path)))?.path;
  if (around !== undefined) {
    throw new ImportRejectedError(
      `${path} is inside Kafka's directory ${around}, which must not be modified; choose another with --data`,
    );
  }
}
