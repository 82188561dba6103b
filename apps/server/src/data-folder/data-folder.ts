import { readdirSync } from "node:fs";
import { drawKafkaUuid } from "@chronik/broker/node";
import { makeDurableFolder } from "@chronik/wal/node";
import { ServerError, systemErrorCode } from "../error.ts";
import { FolderLock, type FolderLockOptions } from "./folder-lock.ts";
import { META_FILE, type MetaProperties, readMetaProperties, writeMetaProperties } from "./meta-properties.ts";

/** A data folder that is this process's until it is released. */
export interface DataFolder extends MetaProperties {
  readonly path: string;
  /** Made, or first used, just now. */
  readonly isNew: boolean;
  /** See {@link FolderLock.requireHeld}. */
  requireHeld(): void;
  release(): Promise<void>;
}

export interface DataFolderOptions extends FolderLockOptions {
  /** Absolute; made where it does not exist. */
  readonly path: string;
  readonly nodeId: number;
  /** Null: whatever the folder says, or a new one. */
  readonly clusterId: string | null;
}

/**
 * Locks the folder and finds out whether it is this node's.
 *
 * @throws ServerError that says in one sentence what to do.
 */
export async function openDataFolder(options: DataFolderOptions): Promise<DataFolder> {
  const lock = await lockFolder(options);
  try {
    const known = readMetaProperties(options.path);
    if (known !== null) checkOwner(known, options);
    const meta = known ?? claim(options);
    const held = { requireHeld: () => lock.requireHeld(), release: () => lock.release() };
    return { ...meta, path: options.path, isNew: known === null, ...held };
  } catch (error) {
    await lock.release();
    throw asServerError(error, options.path);
  }
}

async function lockFolder({ path, ...options }: DataFolderOptions): Promise<FolderLock> {
  try {
    makeDurableFolder(path);
    return await FolderLock.acquire(path, options);
  } catch (error) {
    throw asServerError(error, path);
  }
}

function checkOwner(meta: MetaProperties, { path, nodeId, clusterId }: DataFolderOptions): void {
  if (meta.nodeId !== nodeId) {
    const sentence = `the data folder ${path} belongs to node ${meta.nodeId}, and this is node ${nodeId}; set node.id=${meta.nodeId}, or choose another folder with log.dirs (--data)`;
    throw new ServerError("FOLDER_OF_ANOTHER_NODE", sentence);
  }
  if (clusterId !== null && meta.clusterId !== clusterId) {
    const sentence = `the data folder ${path} belongs to cluster ${meta.clusterId}, and cluster.id is ${clusterId}; correct cluster.id, or choose another folder with log.dirs (--data)`;
    throw new ServerError("FOLDER_OF_ANOTHER_CLUSTER", sentence);
  }
}

/** What a folder that nobody has used may hold: our lock, a meta file that a crash left half made, and what file systems put there. */
const HARMLESS = new RegExp(`^(\\.(lock|owner)\\.\\d+|${META_FILE}\\.tmp|lost\\+found)$`);

/** What is in a folder that makes it somebody's; nothing in one that can become a data folder. */
export function strangeNames(path: string): string[] {
  return readdirSync(path).filter((name) => !HARMLESS.test(name));
}

/** Makes an empty folder this node's. */
function claim({ path, nodeId, clusterId }: DataFolderOptions): MetaProperties {
  const [strange] = strangeNames(path);
  if (strange !== undefined) {
    const sentence = `the folder ${path} is not empty (${strange}) and has no ${META_FILE}, so it is not a data folder; choose another with log.dirs (--data)`;
    throw new ServerError("FOLDER_DAMAGED", sentence);
  }
  const meta = { clusterId: clusterId ?? drawKafkaUuid(), nodeId, directoryId: drawKafkaUuid() };
  writeMetaProperties(path, meta);
  return meta;
}

/**
 * Gives the folder another id, since it has forgotten something that others rely on.
 *
 * @param keepsLogs Whether all logs of partitions are as they were.
 */
export function renewDirectoryId(folder: DataFolder, forgotten: { readonly keepsLogs: boolean }): DataFolder {
  const renewed = withNewDirectoryId(folder, forgotten);
  folder.requireHeld();
  writeMetaProperties(folder.path, renewed);
  return renewed;
}

/** The same, not written anywhere. */
export function withNewDirectoryId(folder: DataFolder, { keepsLogs }: { readonly keepsLogs: boolean }): DataFolder {
  const { earlierDirectoryIds, ...rest } = folder;
  const earlier = keepsLogs && { earlierDirectoryIds: [...(earlierDirectoryIds ?? []), folder.directoryId] };
  return { ...rest, directoryId: drawKafkaUuid(), ...earlier };
}

/** Whatever went wrong with the folder, as a sentence that says what to do. */
export function asServerError(error: unknown, path: string): ServerError {
  if (error instanceof ServerError) return error;
  const sentence = `the data folder ${path} cannot be used: ${reason(error)}; choose another with log.dirs (--data), or fix this`;
  return new ServerError("FOLDER_NOT_USABLE", sentence, { cause: error });
}

function reason(error: unknown): string {
  switch (systemErrorCode(error)) {
    case "EACCES":
    case "EPERM":
      return "this user may not write there";
    case "EROFS":
      return "the file system is read-only";
    case "ENOSPC":
      return "no space is left on the device";
    case "ENOTDIR":
    case "EEXIST":
      return "it, or a parent of it, is a file";
    default:
      return (error as Error).message;
  }
}
