import type { MetaProperties } from "@chronik/broker/internal";
import { drawKafkaUuid } from "@chronik/broker/node";
import { type DataDir, type DataDirOptions, withNewDirectoryId } from "../../data-dir/data-dir.ts";
import { inUse } from "../../data-dir/in-use.ts";
import { type Machine, realMachine } from "../../node/machine.ts";
import { MemoryDisk } from "./memory-disk.ts";

const MiB = 1024 * 1024;

/** Use small files, because crash recovery reads them to the end, and every fork starts like a crashed node. */
const JOURNAL = { firstFileBytes: 256 * 1024, nextFileBytesMin: 256 * 1024, readyFilesMax: 1 };

const STORAGE: Machine["storage"] = {
  journal: JOURNAL,
  raftJournal: JOURNAL,
  // Recent appends are held twice until a checkpoint releases the journal's copy.
  wal: { checkpointBytes: 4 * MiB, recentBytes: Number.POSITIVE_INFINITY },
};

/**
 * A machine for one node with an in-memory data directory. The data survives restarts and lives as long as this object.
 */
export interface MemoryMachine extends Machine {
  /** The id of the node's cluster, or null before its first start. */
  readonly clusterId: string | null;
  /** Returns a new machine with a snapshot of the data. */
  copy(): MemoryMachine;
  /** Deletes all data. */
  clear(): void;
}

export function memoryMachine(disk = new MemoryDisk(), known: MetaProperties | null = null): MemoryMachine {
  let meta = known;
  let isHeld = false;

  async function openDirectory({ path, nodeId, clusterId }: DataDirOptions): Promise<DataDir> {
    if (isHeld) throw inUse(path, "this node");
    isHeld = true;
    const isNew = meta === null;
    meta ??= { clusterId: clusterId ?? drawKafkaUuid(), nodeId, directoryId: drawKafkaUuid() };
    const release = async () => {
      isHeld = false;
    };
    // No other process can take the directory, so there is no lock to check.
    return { ...meta, path, isNew, requireHeld: () => {}, release };
  }

  return {
    ...realMachine,
    isTemporary: true,
    openJournal: () => Promise.resolve(null),
    storage: STORAGE,
    openDirectory,
    renewDirectory(directory, forgotten) {
      const renewed = withNewDirectoryId(directory, forgotten);
      const { clusterId, nodeId, directoryId, earlierDirectoryIds } = renewed;
      meta = { clusterId, nodeId, directoryId, ...(earlierDirectoryIds && { earlierDirectoryIds }) };
      return renewed;
    },
    diskOf: () => disk,
    get clusterId() {
      return meta?.clusterId ?? null;
    },
    copy: () => memoryMachine(disk.copy(), meta),
    clear() {
      disk.clear();
      meta = null;
    },
  };
}
