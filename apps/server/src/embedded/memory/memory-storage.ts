import type { Storage, StorageLocation } from "../storage.ts";
import { type MemoryMachine, memoryMachine } from "./memory-machine.ts";

export class MemoryStorage implements Storage {
  readonly #machines: ReadonlyMap<number, MemoryMachine>;

  private constructor(machines: ReadonlyMap<number, MemoryMachine>) {
    this.#machines = machines;
  }

  static empty(lifetime: AsyncDisposableStack, nodeIds: readonly number[]): MemoryStorage {
    return MemoryStorage.#open(lifetime, new Map(nodeIds.map((nodeId) => [nodeId, memoryMachine()])));
  }

  /** Frees the memory when the lifetime ends, even if this object is still referenced. */
  static #open(lifetime: AsyncDisposableStack, machines: ReadonlyMap<number, MemoryMachine>): MemoryStorage {
    for (const machine of machines.values()) lifetime.defer(() => machine.clear());
    return new MemoryStorage(machines);
  }

  get clusterId(): string | null {
    const [first] = this.#machines.values();
    return first?.clusterId ?? null;
  }

  locationOf(nodeId: number): StorageLocation {
    return { machine: this.#machines.get(nodeId)!, dataDir: `/memory/node-${nodeId}` };
  }

  copy(lifetime: AsyncDisposableStack): MemoryStorage {
    // Copy within one event loop turn, so that the snapshot is consistent across nodes.
    const copies = [...this.#machines].map(([nodeId, machine]) => [nodeId, machine.copy()] as const);
    return MemoryStorage.#open(lifetime, new Map(copies));
  }
}
