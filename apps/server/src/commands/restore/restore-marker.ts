import { existsSync, readFileSync, rmSync, statSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { foreignEntries, type MetaProperties, writeMetaProperties } from "@chronik/broker/internal";
import { note } from "@chronik/cli";
import { parseClusterId, UsageError } from "@chronik/common";
import { createDurableDirectory, nodeDisk } from "@chronik/wal/node";
import { RESTORE_MARKER } from "../../data-dir/data-dir.ts";
import { DirectoryLock } from "../../data-dir/directory-lock.ts";
import { readMetaProperties } from "../../data-dir/meta-properties.ts";
import { restrictDataDir } from "../../data-dir/modes.ts";
import { requireMounted } from "../../data-dir/mounts.ts";

/** The fourth line of the marker. Earlier versions wrote none, and downloaded everything. */
const BORROWS = "borrows";

/** The contents of the marker. */
export interface RestoreSource {
  readonly backup: string;
  readonly point: string;
  /** The excluded topics, separated by commas. */
  readonly excluded: string;
  readonly downloadsTiered: boolean;
  /** The id of the new cluster, which names its holds. Earlier versions chose it last. */
  readonly clusterId?: string | undefined;
  /** The time of the deletion that has selected the point, if one has. */
  readonly deletedMs?: number | undefined;
}

/** The destination of a restore. A marker file names the restore point until the directory is complete. */
export class RestoreDirectory {
  readonly #path: string;
  readonly #marker: string;
  #lock: DirectoryLock | undefined;

  constructor(path: string) {
    this.#path = path;
    this.#marker = join(path, RESTORE_MARKER);
  }

  /**
   * Returns the source of an interrupted restore, or null if the directory is empty.
   *
   * @throws UsageError if it holds anything else.
   */
  interrupted(): RestoreSource | null {
    const path = this.#path;
    if (!existsSync(path)) return null;
    const reject = (problem: string) => new UsageError(`${path} ${problem}; choose another directory with --data`);
    if (!statSync(path).isDirectory()) throw reject("is not a directory");
    const meta = readMetaProperties(path);
    if (meta !== null) throw reject(`already contains the data of node ${meta.nodeId}`);
    const [backup, point, excluded = "", mode, id = "", deleted] = existsSync(this.#marker)
      ? readFileSync(this.#marker, "utf8").split("\n")
      : [];
    const clusterId = parseClusterId(id).ok ? id : undefined;
    const deletedMs = deleted ? Number(deleted) : undefined;
    if (backup && point) return { backup, point, excluded, downloadsTiered: mode !== BORROWS, clusterId, deletedMs };
    // The marker is synced before anything else is written, so a torn one is alone.
    const foreign = foreignEntries(path).find((name) => name !== RESTORE_MARKER);
    if (foreign !== undefined) throw reject(`is not empty (${foreign})`);
    return null;
  }

  /** @throws UsageError unless the directory is empty or holds a part of this source. */
  requireFor({ backup, point, excluded, downloadsTiered, deletedMs }: RestoreSource): void {
    const known = this.interrupted();
    if (known !== null && known.downloadsTiered !== downloadsTiered) {
      const advice = "to resume it, omit that option; to start over, remove the directory";
      throw new UsageError(`${this.#path} holds an interrupted restore without --download-tiered; ${advice}`);
    }
    if (known !== null && known.excluded !== excluded) {
      const flags =
        known.excluded === "" ? "no --exclude" : `--exclude ${known.excluded.replaceAll(",", " --exclude ")}`;
      const advice = `to resume it, specify ${flags}; to start over, remove the directory`;
      throw new UsageError(`${this.#path} holds an interrupted restore with another --exclude; ${advice}`);
    }
    if (known === null || (known.backup === backup && known.point === point && known.deletedMs === deletedMs)) return;
    // The marker lacks the parameters of the URL, so it must not suggest a --from.
    const other =
      known.backup === backup ? "another restore point; to resume it, omit --at" : `the backup ${known.backup}`;
    throw new UsageError(`${this.#path} holds an interrupted restore of ${other}; to start over, remove the directory`);
  }

  async begin(source: RestoreSource): Promise<void> {
    requireMounted(this.#path);
    createDurableDirectory(this.#path, { isPrivate: true });
    this.#lock = await DirectoryLock.acquire(this.#path);
    this.requireFor(source);
    restrictDataDir(this.#path, note);
    if (this.interrupted() !== null) return;
    const mode = source.downloadsTiered ? "downloads" : BORROWS;
    const lines = [
      source.backup,
      source.point,
      source.excluded,
      mode,
      source.clusterId ?? "",
      source.deletedMs ?? "",
      "",
    ];
    writeFileSync(this.#marker, lines.join("\n"), { flush: true });
    nodeDisk.syncFolderNow(this.#path);
  }

  async finish(meta: MetaProperties): Promise<void> {
    writeMetaProperties(this.#path, meta);
    rmSync(this.#marker);
    nodeDisk.syncFolderNow(this.#path);
    await this.#lock!.release();
  }
}
