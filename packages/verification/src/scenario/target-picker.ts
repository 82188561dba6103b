import type { SeededRandom } from "@chronik/wal/testing";
import type { Target } from "./fault-plan.ts";
import type { Knobs } from "./plan.ts";

/** Picks the targets of faults. A plan may have a favorite node or role that is hit repeatedly. */
export class TargetPicker {
  readonly #random: SeededRandom;
  readonly #favorite: Target | null;
  readonly #knobs: Knobs;

  constructor(random: SeededRandom, knobs: Knobs) {
    this.#random = random;
    this.#knobs = knobs;
    this.#favorite = random.chance(0.4) ? this.#any() : null;
  }

  one(): Target {
    if (this.#favorite !== null && this.#random.chance(0.7)) return this.#favorite;
    return this.#any();
  }

  partition(): number {
    return this.#random.below(this.#knobs.partitionCount);
  }

  /** Returns an initial voter as a second target, or null. It may equal the first target. */
  another(): Target | null {
    return this.#random.chance(0.5) ? 1 + this.#random.below(this.#knobs.nodeCount) : null;
  }

  /** Returns a node that may have joined by the time of the fault. */
  joined(): Target {
    return this.#knobs.nodeCount + 1 + this.#random.below(2);
  }

  some(): Target[] {
    const count = 1 + this.#random.below(Math.max(1, this.#knobs.nodeCount - 1));
    return [...new Set(Array.from({ length: count }, () => this.one()))];
  }

  #any(): Target {
    const random = this.#random;
    if (random.chance(0.4)) return 1 + random.below(this.#knobs.nodeCount);
    return random.pick<Target>([
      "raftLeader",
      `leaderOf${random.below(this.#knobs.partitionCount)}`,
      "coordinator",
      "recovering",
      "newLeader",
    ]);
  }
}

/** Draws a fault duration: usually shorter than the session timeout, sometimes much longer. */
export function duration(random: SeededRandom): number {
  return random.pick([20, 100, 300, 700, 1500, 4000]) + random.below(100);
}
