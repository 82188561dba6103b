/** The rules that decide when a measurement can be trusted. */
import { median } from "../../shared/statistics.ts";

/** Above this steal time, a result reflects the host more than the broker. */
export const STOLEN_MAX = 0.1;
export const REPEATS_MAX = 2;
const SETTLED_DIFFERENCE = 0.1;
const COMPILER_SHARE_MAX = 0.05;
const WINDOW_TURNS_MIN = { node: 2, jvm: 3 } as const;

/** One turn of a warm-up. */
export interface WarmUpTurn {
  /** The figures that must stop changing. */
  readonly figures: readonly number[];
  /** The fraction of a JVM's CPU time that its JIT compiler threads used. */
  readonly compilerShare?: number;
}

/**
 * Returns whether each figure's median over the last third of the turns is within 10% of that over the third before.
 * The windows grow with the warm-up, so that noise averages out while a slow drift adds up. A JVM can stay on a plateau
 * while its compiler works through a queue, so its compiler threads must also be quiet in the last few turns.
 */
export function hasSettled(turns: readonly WarmUpTurn[]): boolean {
  const isJvm = turns[0]?.compilerShare !== undefined;
  const windowMin = isJvm ? WINDOW_TURNS_MIN.jvm : WINDOW_TURNS_MIN.node;
  const window = Math.max(windowMin, Math.floor(turns.length / 3));
  if (turns.length < 2 * window) return false;
  const shares = turns.slice(-windowMin).map(({ compilerShare = 0 }) => compilerShare);
  if (shares.reduce((sum, share) => sum + share) / windowMin > COMPILER_SHARE_MAX) return false;
  return turns[0]!.figures.every((_, index) => {
    const values = turns.map(({ figures }) => figures[index]!);
    const earlier = median(values.slice(-2 * window, -window));
    const later = median(values.slice(-window));
    return Math.abs(later - earlier) <= SETTLED_DIFFERENCE * Math.min(earlier, later);
  });
}

/** Repeats a turn while the host steals too much CPU time, at most {@link REPEATS_MAX} times. Returns the last one. */
export async function repeatIfStolen<Turn extends { readonly stolen: number }>(
  take: (repeat: number) => Promise<Turn>,
): Promise<Turn> {
  let turn = await take(0);
  for (let repeat = 1; repeat <= REPEATS_MAX && turn.stolen > STOLEN_MAX; repeat++) turn = await take(repeat);
  return turn;
}
