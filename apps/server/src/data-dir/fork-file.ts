/** The files that `chronik fork` writes. Each has one line, with a value and the id of the cluster that it is for. */
import { existsSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { ServerError } from "@chronik/common";
import { FILE_MODE } from "@chronik/wal/internal/node";
import { nodeDisk } from "@chronik/wal/node";

export interface ForkFile {
  readonly name: string;
  /** Captures the value and the cluster id. */
  readonly line: RegExp;
  /** The upper limit of a numeric value. */
  readonly valueMax?: number;
}

/** Returns the value, or undefined if the directory has none for this cluster. */
export function readForkFile(
  { name, line, valueMax }: ForkFile,
  dataDir: string,
  clusterId: string,
): string | undefined {
  const path = join(dataDir, name);
  if (!existsSync(path)) return undefined;
  const [, value, owner] = line.exec(readFileSync(path, "utf8")) ?? [];
  const isValid = value !== undefined && (valueMax === undefined || Number(value) <= valueMax);
  if (isValid) return owner === clusterId ? value : undefined;
  throw new ServerError("FOLDER_DAMAGED", `${path} is corrupt; delete it, and run chronik fork again with the same id`);
}

/** Writes the file atomically and durably. */
export function writeForkFile({ name }: ForkFile, dataDir: string, clusterId: string, value: string | number): void {
  const path = join(dataDir, name);
  writeFileSync(`${path}.tmp`, `${value} ${clusterId}\n`, { flush: true, mode: FILE_MODE });
  nodeDisk.rename(`${path}.tmp`, path);
  nodeDisk.syncFolderNow(dataDir);
}
