import type { Machine } from "../node/machine.ts";

/** The machine that a node runs on, and its data directory there. */
export interface StorageLocation {
  readonly machine: Machine;
  readonly dataDir: string;
}

/** Holds the data of all nodes of one embedded cluster. */
export interface Storage {
  /** The id of the cluster whose data is stored here, or null if there is no data yet. */
  readonly clusterId: string | null;
  /** Returns the same location on every call. */
  locationOf(nodeId: number): StorageLocation;
  /**
   * Takes a point-in-time copy, equivalent to a crash of all nodes. The nodes may be running. The copy is deleted when
   * `lifetime` ends.
   */
  copy(lifetime: AsyncDisposableStack): Storage;
}
