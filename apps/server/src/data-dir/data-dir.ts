import { existsSync, statSync } from "node:fs";
import { dirname } from "node:path";
import { entriesInTheWay, META_FILE, type MetaProperties, writeMetaProperties } from "@chronik/broker/internal";
import { drawKafkaUuid } from "@chronik/broker/node";
import { ServerError, systemErrorCode } from "@chronik/common";
import { createDurableDirectory } from "@chronik/wal/node";
import { DirectoryLock, type DirectoryLockOptions } from "./directory-lock.ts";
import { formattedByKafka, takeOverFormatted } from "./kafka-directory.ts";
import { hasOnlyLogs, readMetaProperties, repairMetaProperties } from "./meta-properties.ts";
import { restrictDataDir } from "./modes.ts";
import { requireMounted } from "./mounts.ts";

/** A data directory that this process has locked. */
export interface DataDir extends MetaProperties {
  readonly path: string;
  /** Whether the directory was formatted by this call. */
  readonly isNew: boolean;
  /** See {@link DirectoryLock.requireHeld}. */
  requireHeld(): void;
  release(): Promise<void>;
}

export interface DataDirOptions extends DirectoryLockOptions {
  /** An absolute path. Created if it does not exist. */
  readonly path: string;
  readonly nodeId: number;
  /** Null means the id stored in the directory, or a new one. */
  readonly clusterId: string | null;
  /** Whether the directory is deleted when the node stops, so that its device does not matter. Default: false. */
  readonly isTemporary?: boolean;
  /** Whether the configuration names other nodes. Default: false. */
  readonly hasPeers?: boolean;
}

/**
 * Locks the directory and checks that it belongs to this node. Formats it if it is empty, and repairs its
 * `meta.properties` if that is lost or corrupt.
 *
 * @throws ServerError if the directory cannot be used.
 */
export async function openDataDir(options: DataDirOptions): Promise<DataDir> {
  const lock = await lockDirectory(options);
  try {
    const { path, nodeId, clusterId, hasPeers = false } = options;
    const formatted = formattedByKafka(path);
    if (formatted !== null) checkOwner(formatted, options);
    const warning =
      formatted === null
        ? repairMetaProperties(path, { nodeId, clusterId, hasPeers })
        : takeOverFormatted(path, formatted);
    if (warning !== null) options.onWait?.(warning);
    const known = readMetaProperties(path);
    if (known !== null) checkOwner(known, options);
    const meta = known ?? claim(options);
    // Only now is it certain that the path is not a mistake, such as a home directory.
    restrictDataDir(path, (message) => options.onWait?.(message));
    const held = { requireHeld: () => lock.requireHeld(), release: () => lock.release() };
    return { ...meta, path, isNew: known === null || formatted !== null, ...held };
  } catch (error) {
    await lock.release();
    throw asServerError(error, options.path);
  }
}

async function lockDirectory({ path, isTemporary, ...options }: DataDirOptions): Promise<DirectoryLock> {
  try {
    if (!isTemporary && (!existsSync(path) || entriesInTheWay(path).length === 0)) requireMounted(path);
    createDurableDirectory(path, { isPrivate: true });
    return await DirectoryLock.acquire(path, options);
  } catch (error) {
    throw asServerError(error, path);
  }
}

function checkOwner(
  meta: Pick<MetaProperties, "nodeId" | "clusterId">,
  { path, nodeId, clusterId }: DataDirOptions,
): void {
  if (meta.nodeId !== nodeId) {
    const message =
      `the data directory ${path} belongs to node ${meta.nodeId}, but this is node ${nodeId}; set ` +
      `node.id=${meta.nodeId}, or choose another directory with log.dirs (--data)`;
    throw new ServerError("FOLDER_OF_ANOTHER_NODE", message);
  }
  if (clusterId !== null && meta.clusterId !== clusterId) {
    const message =
      `the data directory ${path} belongs to cluster ${meta.clusterId}, but cluster.id is ${clusterId}; correct ` +
      `cluster.id, or choose another directory with log.dirs (--data). If the id in ${META_FILE} is corrupt, ` +
      "correct it there";
    throw new ServerError("FOLDER_OF_ANOTHER_CLUSTER", message);
  }
}

/** Marks a directory that `chronik restore` has not completed. */
export const RESTORE_MARKER = "restore.unfinished";

/** Formats an empty directory for this node. */
function claim({ path, nodeId, clusterId }: DataDirOptions): MetaProperties {
  const entries = entriesInTheWay(path);
  if (entries.includes(RESTORE_MARKER)) {
    throw new ServerError("FOLDER_DAMAGED", `the restore into ${path} has not finished; run chronik restore again`);
  }
  if (hasOnlyLogs(path)) {
    const message =
      `${path} has partition logs, but has lost its ${META_FILE} and its metadata log. Restore the files, or start ` +
      `with an empty directory if other nodes have the data. If this is the only node, run chronik journal reset ` +
      `${path} --raft, which rebuilds the metadata and keeps the records`;
    throw new ServerError("FOLDER_DAMAGED", message);
  }
  const [foreign] = entries;
  if (foreign !== undefined) {
    const message =
      `${path} is not a data directory: it is not empty (${foreign}) and has no ${META_FILE}; choose ` +
      "another with log.dirs (--data)";
    throw new ServerError("FOLDER_DAMAGED", message);
  }
  const meta = { clusterId: clusterId ?? drawKafkaUuid(), nodeId, directoryId: drawKafkaUuid() };
  writeMetaProperties(path, meta);
  return meta;
}

/**
 * Assigns a new directory id after the node lost state that other nodes rely on.
 *
 * @param keepsLogs Whether all partition logs are intact.
 */
export function renewDirectoryId(directory: DataDir, forgotten: { readonly keepsLogs: boolean }): DataDir {
  const renewed = withNewDirectoryId(directory, forgotten);
  directory.requireHeld();
  writeMetaProperties(directory.path, renewed);
  return renewed;
}

/** Like {@link renewDirectoryId}, but does not write to disk. */
export function withNewDirectoryId(directory: DataDir, { keepsLogs }: { readonly keepsLogs: boolean }): DataDir {
  const { earlierDirectoryIds, ...rest } = directory;
  const earlier = keepsLogs && { earlierDirectoryIds: [...(earlierDirectoryIds ?? []), directory.directoryId] };
  return { ...rest, directoryId: drawKafkaUuid(), ...earlier };
}

/** Converts a file system error into a message that names the directory and the remedy. */
export function asServerError(error: unknown, path: string): ServerError {
  if (error instanceof ServerError) return error;
  const message =
    `the data directory ${path} cannot be used: ${reason(error, path)}; fix this or choose ` +
    "another with log.dirs (--data)";
  return new ServerError("FOLDER_NOT_USABLE", message, { cause: error });
}

function reason(error: unknown, directory: string): string {
  const { path } = error as NodeJS.ErrnoException;
  switch (systemErrorCode(error)) {
    case "EACCES":
    case "EPERM":
      return `permission denied${path === undefined || path === directory ? "" : ` for ${path}`}${owners(path ?? directory)}`;
    case "EROFS":
      return "the file system is read-only";
    case "ENOSPC":
      return "no space is left on the device";
    case "ENOTDIR":
    case "EEXIST":
      return "it or one of its parents is a file";
    default:
      return (error as Error).message;
  }
}

/** Names the users, if they differ. A directory that was prepared for Bitnami's image belongs to user 1001. */
function owners(path: string): string {
  if (!existsSync(path)) return dirname(path) === path ? "" : owners(dirname(path));
  const [owner, user] = [statSync(path).uid, process.getuid?.()];
  if (user === undefined || user === 0 || owner === user) return "";
  return (
    ` (${path} belongs to user ${owner}, but the node runs as user ${user}: change the owner, or set ` +
    `user: "${owner}" for the container)`
  );
}
