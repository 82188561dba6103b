import { readFile, writeFile } from "../file-io.ts";
import type { EpochStart } from "../log/types.ts";
import type { Disk } from "../ports.ts";
import { asciiBytes, asciiJson, asciiText, withChecksum, withoutChecksum } from "../text.ts";

export const MANIFEST_FILE = "retained.manifest";

/** Describes a log at the moment when it was reset. */
export interface Manifest {
  readonly topicId: string;
  readonly partition: number;
  readonly logStartOffset: number;
  readonly logEndOffset: number;
  readonly epochs: readonly EpochStart[];
}

/** Writes the manifest durably, as a line with its CRC-32C followed by JSON. Leaves no file behind if it throws. */
export function writeManifest(disk: Disk, directory: string, manifest: Manifest): void {
  const path = `${directory}/${MANIFEST_FILE}`;
  const json = asciiJson(manifest);
  try {
    writeFile(disk, path, asciiBytes(withChecksum(asciiText(json))));
    disk.syncFolderNow(directory);
  } catch (error) {
    disk.remove(path);
    throw error;
  }
}

/** Returns null if the manifest is missing or corrupt. */
export function readManifest(disk: Disk, directory: string): Manifest | null {
  const path = `${directory}/${MANIFEST_FILE}`;
  if (!disk.exists(path)) return null;
  const json = withoutChecksum(asciiText(readFile(disk, path)));
  return json ? (JSON.parse(json) as Manifest) : null;
}
