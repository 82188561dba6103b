/** The file by which `chronik fork` tells the schema registry of the copy where its ids continue. */
import { type ForkFile, readForkFile, writeForkFile } from "./fork-file.ts";

const FILE: ForkFile = { name: "fork-schema-ids", line: /^(\d+) (.+)\n$/, valueMax: 2 ** 31 - 1 };

/** Returns the id after which the cluster continues, or undefined if the directory has none for this cluster. */
export function readForkSchemaId(dataDir: string, clusterId: string): number | undefined {
  const id = readForkFile(FILE, dataDir, clusterId);
  return id === undefined ? undefined : Number(id);
}

export function writeForkSchemaId(dataDir: string, clusterId: string, id: number): void {
  writeForkFile(FILE, dataDir, clusterId, id);
}
