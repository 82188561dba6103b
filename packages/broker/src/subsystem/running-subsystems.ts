import { assert } from "@chronik/wal/internal";
import type { Finding } from "../finding.ts";
import { imageDelta, type Metadata } from "../metadata/index.ts";
import type { Timers } from "../ports.ts";
import { Lifetime } from "./lifetime.ts";
import type { Subsystem } from "./subsystem.ts";

/** In the order in which the lifetimes of a subsystem end when it stops. */
const LIFETIMES = ["whileServing", "whileController", "whileRegistered", "whileOpen"] as const;

type LifetimeName = (typeof LIFETIMES)[number];

/**
 * Runs the lifetimes of a node's subsystems, and passes metadata changes to them. Subsystems start and react in the
 * order of their list, and stop in the reverse order.
 *
 * Invariant: a subsystem that has been stopped begins no further lifetime.
 */
export class RunningSubsystems {
  readonly #timers: Timers;
  #subsystems: readonly Subsystem[] = [];
  /** The current lifetimes of each subsystem that has not been stopped. */
  readonly #running = new Map<Subsystem, Map<LifetimeName, Lifetime>>();

  constructor(timers: Timers, metadata: Pick<Metadata, "onChange">) {
    this.#timers = timers;
    metadata.onChange((before, after) => {
      const change = { before, after, delta: imageDelta(before, after) };
      for (const subsystem of this.#subsystems) subsystem.onMetadata?.(change);
    });
  }

  /** Takes the subsystems, and begins `whileOpen`. Called once. */
  open(subsystems: readonly Subsystem[]): void {
    this.#subsystems = subsystems;
    for (const subsystem of subsystems) this.#running.set(subsystem, new Map());
    this.begin("whileOpen");
  }

  begin(name: LifetimeName): void {
    for (const [subsystem, lifetimes] of this.#running) {
      if (subsystem[name] === undefined) continue;
      assert(!lifetimes.has(name), "a lifetime ends before it begins again");
      const lifetime = new Lifetime(this.#timers);
      lifetimes.set(name, lifetime);
      subsystem[name](lifetime);
    }
  }

  /** Does nothing if the lifetime has not begun. */
  end(name: LifetimeName): void {
    for (const lifetimes of [...this.#running.values()].reverse()) {
      const lifetime = lifetimes.get(name);
      lifetimes.delete(name);
      lifetime?.close();
    }
  }

  /** Ends all lifetimes of one subsystem, ahead of the others. */
  stop(subsystem: Subsystem): void {
    const lifetimes = this.#running.get(subsystem);
    this.#running.delete(subsystem);
    for (const name of LIFETIMES) lifetimes?.get(name)?.close();
  }

  stopAll(): void {
    for (const subsystem of this.#subsystems.toReversed()) this.stop(subsystem);
  }

  *findings(): Iterable<Finding> {
    for (const subsystem of this.#subsystems) yield* subsystem.findings?.() ?? [];
  }
}
