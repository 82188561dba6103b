import { Scope } from "@chronik/wal/internal";

/**
 * A period in the life of a node, as one subsystem sees it. When it ends, the tasks that were started with `run` are
 * canceled, and the components are stopped in the order in which they were added.
 */
export class Lifetime extends Scope {
  /**
   * Starts each component that has a `start` method, and stops all of them when the lifetime ends. After the end, it
   * starts nothing: a callback may arrive when the node is no longer the controller.
   */
  keep(...components: readonly { start?(): void; stop(): void }[]): void {
    for (const component of components) {
      if (this.isClosed) return;
      this.onEnd(() => component.stop());
      component.start?.();
    }
  }
}
