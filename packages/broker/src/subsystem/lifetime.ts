import { Scope, wait } from "@chronik/wal/internal";

/**
 * A period in the life of a node, as one subsystem sees it. When it ends, the tasks that were started with `run` are
 * canceled, and the components are stopped in the order in which they were added.
 */
export class Lifetime extends Scope {
  /** Starts each component that has a `start` method, and stops all of them when the lifetime ends. */
  keep(...components: readonly { start?(): void; stop(): void }[]): void {
    for (const component of components) {
      this.onEnd(() => component.stop());
      component.start?.();
    }
  }

  onEnd(stop: () => void): void {
    // The step never completes, so the scope cancels it.
    this.run(wait(() => stop));
  }
}
