/** The rules that decide when a measurement can be trusted. */
import { median } from "../../shared/statistics.ts";

/** Above this steal time, a result reflects the host more than the broker. */
export const STOLEN_MAX = 0.1;
export const REPEATS_MAX = 2;
const SETTLED_DIFFERENCE = 0.1;
const COMPILER_SHARE_MAX = 0.05;
const WINDOW_TURNS_MIN = { node: 2, jvm: 3 } as const;
const JVM_CONSECUTIVE_TURNS = 3;
const JVM_LOAD_S_MIN = 150;
const BACKLOG_MS = 100;
/** A process that uses fewer cores than this has no thread that is always busy. */
export const BUSY_CORES = 0.9;

/** One turn of a warm-up. */
export interface WarmUpTurn {
  /** The figures that must stop changing. */
  readonly figures: readonly number[];
  /** The fraction of a JVM's CPU time that its JIT compiler threads used, or NaN if it is unavailable. */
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

/** Seconds of load that a cluster has received. */
export interface LoadTime {
  readonly totalS: number;
  readonly inCaseS: number;
}

/**
 * Returns whether a warm-up can end. {@link hasSettled} is retested after each turn, so a JVM that is still getting
 * faster would eventually pass it by noise. A JVM must therefore pass after three consecutive turns, and needs 150 s of
 * load in total. If its compiler share is unavailable, nothing shows whether the code for this case is compiled yet, so
 * only the load in this case counts.
 */
export function isWarm(turns: readonly WarmUpTurn[], { totalS, inCaseS }: LoadTime): boolean {
  if (turns[0]?.compilerShare === undefined) return hasSettled(turns);
  const lacksShare = turns.some(({ compilerShare }) => Number.isNaN(compilerShare));
  if ((lacksShare ? inCaseS : totalS) < JVM_LOAD_S_MIN) return false;
  for (let back = 0; back < JVM_CONSECUTIVE_TURNS; back++) {
    if (!hasSettled(turns.slice(0, turns.length - back))) return false;
  }
  return true;
}

/** Consumers with a backlog fetch many batches at once, which costs less CPU per byte than following the log's end. */
export function hasBacklog(medianLatencyMs: number): boolean {
  return medianLatencyMs > BACKLOG_MS;
}

/** Repeats a turn while the host steals too much CPU time, at most {@link REPEATS_MAX} times. Returns the last one. */
export async function repeatIfStolen<Turn extends { readonly stolen: number }>(
  take: (repeat: number) => Promise<Turn>,
): Promise<Turn> {
  let turn = await take(0);
  for (let repeat = 1; repeat <= REPEATS_MAX && turn.stolen > STOLEN_MAX; repeat++) turn = await take(repeat);
  return turn;
}
