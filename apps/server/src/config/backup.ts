import { join, sep } from "node:path";
import { parseStoreUrl, type StoreLocation } from "@chronik/backup/node";
import type { NodeConfigValues } from "@chronik/broker/internal";
import { realPrefixOf } from "../data-dir/real-path.ts";
import type { SettingsParser } from "./parse-settings.ts";

export interface BackupConfig {
  readonly location: StoreLocation;
  readonly ageMsMax: number;
  readonly retentionMs: number;
  readonly cacheBytes: number;
  readonly shutdownTimeoutMs: number;
}

/** Returns null if backup is off, or if its URL is invalid, which the parser then reports. */
export function resolveBackup(values: NodeConfigValues, parser: SettingsParser, dataDir: string): BackupConfig | null {
  const url = values["remote.storage.url"]?.trim();
  if (!url) return null;
  const location = parseStoreUrl(url);
  if ("problem" in location) {
    parser.problem("remote.storage.url", location.problem);
    return null;
  }
  if (location.kind === "directory" && isInside(location.path, dataDir)) {
    parser.problem(
      "remote.storage.url",
      `${location.path} is inside the data directory ${dataDir}, and would be lost with it; use a directory outside it`,
    );
    return null;
  }
  return {
    location,
    ageMsMax: values["remote.backup.max.age.ms"],
    retentionMs: values["remote.backup.retention.ms"],
    cacheBytes: values["remote.fetch.cache.bytes"],
    shutdownTimeoutMs: values["remote.backup.shutdown.timeout.ms"],
  };
}

/** Does not resolve links in the backup's path, because a node must start even if that file system hangs. */
function isInside(backupPath: string, dataDir: string): boolean {
  return [join(dataDir, sep), realPrefixOf(dataDir)].some((prefix) => join(backupPath, sep).startsWith(prefix));
}
