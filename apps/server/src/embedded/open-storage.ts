import { resolve } from "node:path";
import { ServerError } from "@chronik/common";
import { nodeDirOf } from "./configs.ts";
import { DiskStorage } from "./disk-storage.ts";
import { MemoryStorage } from "./memory/memory-storage.ts";
import type { Storage } from "./storage.ts";
import type { StorageOptions } from "./types.ts";

/**
 * @param nodeIds The nodes of a cluster, each with a subdirectory of `dataDir`. Omit for a single node, which uses
 * `dataDir` itself.
 */
export function openStorage(
  options: StorageOptions,
  lifetime: AsyncDisposableStack,
  nodeIds?: readonly number[],
): Storage {
  const { memory = false } = options;
  const { dataDir } = options;
  if (memory && dataDir !== undefined) {
    const message = `memory: true cannot be combined with dataDir (${dataDir}); remove one of them`;
    throw new ServerError("INVALID_CONFIGURATION", message);
  }
  if (memory) return MemoryStorage.empty(lifetime, nodeIds ?? [1]);
  if (dataDir === undefined) return DiskStorage.temporary(lifetime, nodeIds ?? [1]);
  const path = resolve(dataDir);
  return new DiskStorage(new Map(nodeIds?.map((nodeId) => [nodeId, nodeDirOf(path, nodeId)]) ?? [[1, path]]));
}
