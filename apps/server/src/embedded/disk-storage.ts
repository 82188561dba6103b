import { mkdirSync } from "node:fs";
import { tmpdir } from "node:os";
import { readClusterId } from "../data-dir/meta-properties.ts";
import { makeTemporaryDir } from "../data-dir/temporary-dir.ts";
import { type Machine, realMachine } from "../node/machine.ts";
import { nodeDirOf } from "./configs.ts";
import { copyDataDir } from "./copy-data-dir.ts";
import type { Storage, StorageLocation } from "./storage.ts";

/** Ignores `journal.dir`, where the journal would outlive its temporary data directory and block the next node. */
const temporaryMachine: Machine = {
  ...realMachine,
  isTemporary: true,
  openDirectory: (options) => realMachine.openDirectory({ ...options, isTemporary: true }),
  openJournal: (dataDir, _wanted, options) => realMachine.openJournal(dataDir, null, options),
};

export class DiskStorage implements Storage {
  readonly #directories: ReadonlyMap<number, string>;
  readonly #machine: Machine;

  /** @param directories The data directory of each node. */
  constructor(directories: ReadonlyMap<number, string>, machine: Machine = realMachine) {
    this.#machine = machine;
    this.#directories = directories;
  }

  /** Creates temporary storage that is deleted when the lifetime ends. */
  static temporary(lifetime: AsyncDisposableStack, nodeIds: Iterable<number>): DiskStorage {
    // Test runners may set a temporary directory that does not exist yet.
    mkdirSync(tmpdir(), { recursive: true });
    const { path } = lifetime.adopt(makeTemporaryDir(), (directory) => directory.remove());
    return new DiskStorage(
      new Map(Array.from(nodeIds, (nodeId) => [nodeId, nodeDirOf(path, nodeId)])),
      temporaryMachine,
    );
  }

  get clusterId(): string | null {
    for (const directory of this.#directories.values()) {
      const clusterId = readClusterId(directory);
      if (clusterId !== null) return clusterId;
    }
    return null;
  }

  locationOf(nodeId: number): StorageLocation {
    return { machine: this.#machine, dataDir: this.#directories.get(nodeId)! };
  }

  copy(lifetime: AsyncDisposableStack): DiskStorage {
    const copy = DiskStorage.temporary(lifetime, this.#directories.keys());
    // Copy within one event loop turn. The nodes run in this process, so none can write meanwhile and the snapshot is
    // consistent.
    for (const [nodeId, directory] of this.#directories) copyDataDir(directory, copy.#directories.get(nodeId)!);
    return copy;
  }
}
