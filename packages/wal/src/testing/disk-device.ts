/** An asynchronous disk operation. */
export interface DiskRequest {
  readonly on: "datasync" | "syncFolder" | "read" | "write";
  readonly path: string;
}

/** Decides when a simulated disk completes asynchronous operations. `SimScheduler` implements it. */
export interface DiskDevice {
  /**
   * Runs `callback` once, asynchronously, in any order relative to others. May drop the callbacks of an exited process.
   */
  complete(callback: () => void, request: DiskRequest): void;
}
