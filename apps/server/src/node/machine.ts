import type { BrokerNode, BrokerNodeInit, Clock, Random, Timers } from "@chronik/broker";
import { nodeRandom } from "@chronik/broker/node";
import { nodeClock } from "@chronik/common";
import type { Sockets } from "@chronik/transport-tcp";
import type { Disk } from "@chronik/wal";
import { makeNodeDisk } from "@chronik/wal/internal/node";
import { nodeTimers } from "@chronik/wal/node";
import { type DataDir, type DataDirOptions, openDataDir, renewDirectoryId } from "../data-dir/data-dir.ts";
import { openJournalDir } from "../data-dir/journal-dir.ts";
import { journalPathOf } from "../data-dir/journal-pairing.ts";
import { areOnDifferentDevices } from "../data-dir/mounts.ts";

/** The environment that a node runs in: the real machine or a test substitute. */
export interface Machine {
  readonly clock: Clock;
  readonly timers: Timers;
  readonly random: Random;
  /** @throws ServerError if the directory cannot be used. */
  openDirectory(options: DataDirOptions): Promise<DataDir>;
  readonly openJournal: typeof openJournalDir;
  /** Whether the opened journal is on another file system than the data directory. Default: false. */
  hasJournalDevice?(dataDir: string): boolean;
  /** See `renewDirectoryId`. */
  renewDirectory(directory: DataDir, forgotten: { readonly keepsLogs: boolean }): DataDir;
  /**
   * Returns the file system of a locked data directory.
   *
   * @param onSynced Called with the duration of each sync.
   */
  diskOf(directory: Pick<DataDir, "requireHeld">, onSynced?: (tookMs: number) => void): Disk;
  /** Whether the data directory is deleted when the node closes. Default: false. */
  readonly isTemporary?: boolean;
  /** Storage options for disks that need other than the defaults. */
  readonly storage?: BrokerNodeInit["storage"];
  /** The network to the other nodes. Default: TCP, to any node with the same cluster id. */
  readonly privateNetwork?: PrivateNetwork;
}

/** A private network that connects one set of nodes. */
export interface PrivateNetwork {
  /** Distinguishes these nodes from others with the same cluster id. */
  readonly id: string;
  /** @param isSecure Whether the nodes authenticate each other, with a key that only this network has. */
  sockets(isSecure: boolean): Sockets;
  /** Called when a node can vote and starts waiting for a leader. */
  awaitsLeader(nodeId: number, broker: BrokerNode): void;
}

export const realMachine: Machine = {
  clock: nodeClock,
  timers: nodeTimers,
  random: nodeRandom,
  openDirectory: openDataDir,
  openJournal: openJournalDir,
  hasJournalDevice: (dataDir) => areOnDifferentDevices(dataDir, journalPathOf(dataDir)),
  renewDirectory: renewDirectoryId,
  diskOf: ({ requireHeld }, onSynced) => makeNodeDisk(requireHeld, onSynced),
};
