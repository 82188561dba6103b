import type { Bounds } from "./bounds.ts";
import { verify, Walk } from "./walk.ts";
import { World } from "./world.ts";

export interface Exploration {
  readonly states: number;
  readonly transitions: number;
  /** Number of choices in the longest of the shortest paths to a state. */
  readonly depth: number;
  /** False if a limit stopped the exploration before it covered the bounds. */
  readonly complete: boolean;
  readonly elapsedMs: number;
  readonly violation: Counterexample | null;
}

export interface Counterexample {
  readonly rule: string;
  /** The steps of the shortest run that leads to the violation. */
  readonly trace: readonly string[];
}

export interface Limits {
  readonly statesMax: number;
  readonly elapsedMsMax: number;
}

/** The first path on which a state was reached, which is a shortest one. */
interface Reached {
  readonly from: Reached | null;
  /** Index among the predecessor's choices. */
  readonly choice: number;
}

/** One in this many states is replayed from scratch, to verify that restoring a snapshot is complete. */
const CHECK_EVERY = 100;

/**
 * Explores all states within the bounds, breadth first. Worlds with the same fingerprint count as one state.
 *
 * A state is stored as the sequence of choices that leads to it. Consecutive states usually share a long prefix, so the
 * world is restored to their common ancestor and replayed from there.
 */
export function explore(bounds: Bounds, limits: Limits, nowMs: () => number): Exploration {
  const startedMs = nowMs();
  const seen = new Set<string>();
  let transitions = 0;
  let depth = 0;
  const report = (complete: boolean, violation: Counterexample | null): Exploration => ({
    states: seen.size,
    transitions,
    depth,
    complete,
    elapsedMs: nowMs() - startedMs,
    violation,
  });
  const walk = begin(bounds);
  if (walk === null) return report(false, counterexample(bounds, []));
  seen.add(walk.key);
  const isNew = (key: string) => !seen.has(key);
  let frontier: Reached[] = [{ from: null, choice: -1 }];
  while (frontier.length > 0) {
    const next: Reached[] = [];
    for (const reached of frontier) {
      if (seen.size >= limits.statesMax || nowMs() - startedMs >= limits.elapsedMsMax) return report(false, null);
      const path = pathOf(reached);
      walk.goTo(path);
      for (let choice = 0; choice < walk.choiceCount; choice++) {
        transitions++;
        const outcome = walk.try(choice, isNew);
        if (outcome instanceof Error) {
          depth = path.length + 1;
          return report(false, counterexample(bounds, [...path, choice]));
        }
        if (seen.has(outcome)) continue;
        if (seen.size % CHECK_EVERY === 0) verify(bounds, [...path, choice], outcome);
        seen.add(outcome);
        next.push({ from: reached, choice });
      }
    }
    frontier = next;
    if (next.length > 0) depth++;
  }
  return report(true, null);
}

/** Returns null if an invariant is violated before the first choice. */
function begin(bounds: Bounds): Walk | null {
  try {
    return new Walk(bounds);
  } catch {
    return null;
  }
}

function pathOf(reached: Reached): number[] {
  const path: number[] = [];
  for (let at: Reached | null = reached; at?.from != null; at = at.from) path.push(at.choice);
  return path.reverse();
}

function counterexample(bounds: Bounds, path: readonly number[]): Counterexample {
  const trace: string[] = [];
  try {
    const world = new World(bounds, (line) => trace.push(line));
    for (const choice of path) world.take(world.choices()[choice]!);
    world.heal();
  } catch (error) {
    return { rule: (error as Error).message, trace };
  }
  throw new Error("a violation did not reproduce from scratch: the snapshot restore is incomplete");
}
