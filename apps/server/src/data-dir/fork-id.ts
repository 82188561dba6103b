/** The file by which `chronik fork` distinguishes a copy from others that have the same cluster id. */
import { existsSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { ServerError } from "@chronik/common";
import { nodeDisk } from "@chronik/wal/node";

const FILE = "fork-id";
export const FORK_ID_LENGTH = 8;

/** Returns undefined if the directory has no fork id for this cluster. */
export function readForkId(dataDir: string, clusterId: string): string | undefined {
  const path = join(dataDir, FILE);
  if (!existsSync(path)) return undefined;
  const [, id, owner] = /^([0-9a-f]{8}) ([\w-]+)\n$/.exec(readFileSync(path, "utf8")) ?? [];
  if (id !== undefined) return owner === clusterId ? id : undefined;
  throw new ServerError("FOLDER_DAMAGED", `${path} is corrupt; delete it, and run chronik fork again with the same id`);
}

/** Writes the file atomically and durably. */
export function writeForkId(dataDir: string, clusterId: string, id: string): void {
  const path = join(dataDir, FILE);
  writeFileSync(`${path}.tmp`, `${id} ${clusterId}\n`, { flush: true });
  nodeDisk.rename(`${path}.tmp`, path);
  nodeDisk.syncFolderNow(dataDir);
}
