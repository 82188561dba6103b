import type { Random } from "@chronik/broker";
import type { Disk } from "@chronik/wal";

const META_FILE = "meta.properties";
/** The only file that an unused directory may contain. */
const META_TEMP_FILE = `${META_FILE}.tmp`;
/** A UUID without dashes. */
const ID = /^[0-9a-f]{32}$/;

interface DirectoryIds {
  readonly directoryId: string;
  readonly earlierDirectoryIds: readonly string[];
}

/**
 * Initializes the data directory, as the server does first at startup. Returns the directory id, which is generated on
 * first use, and any ids that the directory had before it lost data.
 *
 * @throws {Error} if the directory is not in a state that this node could have left.
 */
export function openDataDir(disk: Disk, directory: string, random: Random): DirectoryIds {
  disk.makeFolder(directory);
  disk.syncFolderNow("/");
  const path = `${directory}/${META_FILE}`;
  if (disk.exists(path)) {
    const [directoryId = "", ...earlierDirectoryIds] = readText(disk, path).split(",");
    if (![directoryId, ...earlierDirectoryIds].every((id) => ID.test(id)))
      throw new Error(`${path} was not written by a node`);
    return { directoryId, earlierDirectoryIds };
  }
  const unexpected = disk.list(directory).find((name) => name !== META_TEMP_FILE);
  if (unexpected !== undefined) throw new Error(`${directory} is not empty (${unexpected}) and has no ${META_FILE}`);
  const ids = { directoryId: random.uuid(), earlierDirectoryIds: [] };
  writeIds(disk, directory, ids);
  return ids;
}

/** Assigns a new directory id, as the server does after data loss. With `keepsLogs`, the previous ids are retained. */
export function renewDirectoryId(
  disk: Disk,
  directory: string,
  random: Random,
  { keepsLogs }: { keepsLogs: boolean },
): void {
  const { directoryId, earlierDirectoryIds } = openDataDir(disk, directory, random);
  const earlier = keepsLogs ? [...earlierDirectoryIds, directoryId] : [];
  writeIds(disk, directory, { directoryId: random.uuid(), earlierDirectoryIds: earlier });
}

function writeIds(disk: Disk, directory: string, { directoryId, earlierDirectoryIds }: DirectoryIds): void {
  const temporary = `${directory}/${META_TEMP_FILE}`;
  disk.remove(temporary);
  const file = disk.open(temporary, "create");
  file.write([new TextEncoder().encode([directoryId, ...earlierDirectoryIds].join())], 0);
  file.datasyncNow();
  file.close();
  disk.rename(temporary, `${directory}/${META_FILE}`);
  disk.syncFolderNow(directory);
}

function readText(disk: Disk, path: string): string {
  const file = disk.open(path, "read");
  const bytes = new Uint8Array(file.size());
  file.read(bytes, 0);
  file.close();
  return new TextDecoder().decode(bytes);
}
