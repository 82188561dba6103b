import { SeededRandom as Seeded } from "@chronik/testkit";

/** A deterministic random number generator. */
export interface SeededRandom {
  /** An integer in `[0, bound)`. */
  below(bound: number): number;
  /** True with the given probability. */
  chance(probability: number): boolean;
  /** Returns a random item of a non-empty array. */
  pick<Item>(items: readonly Item[]): Item;
  /** Returns a seed for an independent generator, so that extra draws from one do not affect the other. */
  seed(): number;
}

/** Redeclared here because its source package is not published and is bundled by the build. */
export const SeededRandom: new (seed: number) => SeededRandom = Seeded;
