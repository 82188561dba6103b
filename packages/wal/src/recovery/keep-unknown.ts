import { isOwnFileName, SEGMENT_FILE_KINDS } from "../log/kafka-files.ts";
import { unusedStrayDirectory } from "../log/log-directories.ts";
import { copyFile, moveFile } from "../move.ts";
import { parentOf } from "../paths.ts";
import type { Disk } from "../ports.ts";
import type { SurplusPart } from "./unknown-bytes.ts";

/** A log directory, and the stream number used to name its stray directory. */
export interface KeptFrom {
  readonly disk: Disk;
  readonly directory: string;
  readonly stream: number;
}

/**
 * Durably preserves unknown data from a log directory in a sibling directory with the same layout. Keeps whole files,
 * because a segment can be read only from its start.
 *
 * @returns The new directory, or null if there was nothing to keep.
 */
export function keepUnknown(from: KeptFrom, parts: readonly SurplusPart[]): string | null {
  if (parts.length === 0) return null;
  const { disk, directory, stream } = from;
  const aside = unusedStrayDirectory(disk, directory, stream);
  disk.makeFolder(aside);
  for (const { name, position } of parts) {
    if (position > 0) copyFile(disk, { from: `${directory}/${name}`, position: 0 }, `${aside}/${name}`);
    else
      for (const each of withIndexes(name))
        if (disk.exists(`${directory}/${each}`)) moveFile(disk, `${directory}/${each}`, `${aside}/${each}`);
  }
  for (const each of [aside, directory, parentOf(directory)]) disk.syncFolderNow(each);
  return aside;
}

/** Lists files with names that no log uses, which would be lost if the directory were removed. */
export function foreignFiles({ disk, directory }: KeptFrom): SurplusPart[] {
  const names = disk.list(directory).filter((name) => !isOwnFileName(name));
  return names.map((name) => ({ name, position: 0 }));
}

function withIndexes(name: string): readonly string[] {
  if (!name.endsWith(".log")) return [name];
  return SEGMENT_FILE_KINDS.map((kind) => name.replace(/log$/, kind));
}
