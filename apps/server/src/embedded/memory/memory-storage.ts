import type { Lifetime } from "../../node/lifetime.ts";
import type { Storage, StorageLocation } from "../storage.ts";
import { type MemoryMachine, memoryMachine } from "./memory-machine.ts";

export class MemoryStorage implements Storage {
  readonly #machines: ReadonlyMap<number, MemoryMachine>;

  private constructor(machines: ReadonlyMap<number, MemoryMachine>) {
    this.#machines = machines;
  }

  static empty(lifetime: Lifetime, nodeIds: readonly number[]): Promise<MemoryStorage> {
    return MemoryStorage.#open(lifetime, new Map(nodeIds.map((nodeId) => [nodeId, memoryMachine()])));
  }

  /** Frees the memory when the lifetime ends, even if this object is still referenced. */
  static #open(lifetime: Lifetime, machines: ReadonlyMap<number, MemoryMachine>): Promise<MemoryStorage> {
    return lifetime.start(
      () => new MemoryStorage(machines),
      () => {
        for (const machine of machines.values()) machine.clear();
      },
    );
  }

  get clusterId(): string | null {
    const [first] = this.#machines.values();
    return first?.clusterId ?? null;
  }

  locationOf(nodeId: number): StorageLocation {
    return { machine: this.#machines.get(nodeId)!, dataDir: `/memory/node-${nodeId}` };
  }

  copy(lifetime: Lifetime): Promise<MemoryStorage> {
    // Copy within one event loop turn, so that the snapshot is consistent across nodes.
    const copies = [...this.#machines].map(([nodeId, machine]) => [nodeId, machine.copy()] as const);
    return MemoryStorage.#open(lifetime, new Map(copies));
  }
}
