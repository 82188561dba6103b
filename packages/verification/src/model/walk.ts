import { createHash } from "node:crypto";
import type { Bounds } from "./bounds.ts";
import { Snapshot } from "./snapshot.ts";
import { type Choice, World } from "./world.ts";

interface Frame {
  /** The choice that led here from the previous frame. */
  readonly choice: number;
  readonly snapshot: Snapshot;
  readonly choices: readonly Choice[];
}

/** Moves a single world forward and backward between states. */
export class Walk {
  readonly #world: World;
  /** The path from the initial state to the current one. */
  readonly #frames: Frame[] = [];

  constructor(bounds: Bounds) {
    this.#world = new World(bounds);
    this.#arrive(-1);
  }

  /** Identifies the current state. */
  get key(): string {
    return keyOf(this.#world);
  }

  get choiceCount(): number {
    return this.#frames.at(-1)!.choices.length;
  }

  /** Moves to the state that this sequence of choices reaches from the initial state. */
  goTo(path: readonly number[]): void {
    let shared = 0;
    while (shared < path.length && this.#frames[shared + 1]?.choice === path[shared]) shared++;
    this.#frames.length = shared + 1;
    this.#frames[shared]!.snapshot.restore();
    for (const choice of path.slice(shared)) {
      this.#world.take(this.#frames.at(-1)!.choices[choice]!);
      this.#arrive(choice);
    }
  }

  /**
   * Tries a choice and then restores the current state. Returns the key of the resulting state, or the error thrown. If
   * `isNew` accepts the key, also checks that the world heals from there.
   */
  try(choice: number, isNew: (key: string) => boolean): string | Error {
    const { choices, snapshot } = this.#frames.at(-1)!;
    try {
      this.#world.take(choices[choice]!);
      const { key } = this;
      if (isNew(key)) this.#world.heal();
      return key;
    } catch (error) {
      return error as Error;
    } finally {
      snapshot.restore();
    }
  }

  #arrive(choice: number): void {
    this.#frames.push({ choice, snapshot: new Snapshot(this.#world), choices: this.#world.choices() });
  }
}

/** @throws {Error} if replaying the choices in a new world reaches a different state. */
export function verify(bounds: Bounds, path: readonly number[], key: string): void {
  const world = new World(bounds);
  for (const choice of path) world.take(world.choices()[choice]!);
  if (keyOf(world) !== key) throw new Error("replaying from scratch reached a different state");
}

function keyOf(world: World): string {
  return createHash("md5").update(world.fingerprint()).digest("binary");
}
