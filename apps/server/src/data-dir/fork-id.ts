/** The file by which `chronik fork` distinguishes a copy from others that have the same cluster id. */
import { type ForkFile, readForkFile, writeForkFile } from "./fork-file.ts";

const FILE: ForkFile = { name: "fork-id", line: /^([0-9a-f]{8}) ([\w-]+)\n$/ };
export const FORK_ID_LENGTH = 8;

/** Returns undefined if the directory has no fork id for this cluster. */
export function readForkId(dataDir: string, clusterId: string): string | undefined {
  return readForkFile(FILE, dataDir, clusterId);
}

export function writeForkId(dataDir: string, clusterId: string, id: string): void {
  writeForkFile(FILE, dataDir, clusterId, id);
}
