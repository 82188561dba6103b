/** The file by which `chronik fork` tells the schema registry of the copy where its ids continue. */
import { existsSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { ServerError } from "@chronik/common";
import { nodeDisk } from "@chronik/wal/node";

const FILE = "fork-schema-ids";
const ID_MAX = 2 ** 31 - 1;

/** Returns the id after which the cluster continues, or undefined if the directory has none for this cluster. */
export function readForkSchemaId(dataDir: string, clusterId: string): number | undefined {
  const path = join(dataDir, FILE);
  if (!existsSync(path)) return undefined;
  const [, id, owner] = /^(\d+) (.+)\n$/.exec(readFileSync(path, "utf8")) ?? [];
  if (Number(id) <= ID_MAX) return owner === clusterId ? Number(id) : undefined;
  throw new ServerError("FOLDER_DAMAGED", `${path} is corrupt; delete it, and run chronik fork again with the same id`);
}

/** Writes the file atomically and durably. */
export function writeForkSchemaId(dataDir: string, clusterId: string, id: number): void {
  const path = join(dataDir, FILE);
  writeFileSync(`${path}.tmp`, `${id} ${clusterId}\n`, { flush: true });
  nodeDisk.rename(`${path}.tmp`, path);
  nodeDisk.syncFolderNow(dataDir);
}
