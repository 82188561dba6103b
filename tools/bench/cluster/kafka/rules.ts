/** The rules that decide when a measurement can be trusted. */

/** Above this steal time, a result reflects the host more than the broker. */
export const STOLEN_MAX = 0.1;
export const REPEATS_MAX = 2;
export const WARM_UP_ROUNDS_MAX = 6;
const SETTLED_DIFFERENCE = 0.15;

/** Returns whether the last `count` results differ by less than 15% of the smallest one. */
export function hasSettled(results: readonly number[], count = 2): boolean {
  if (results.length < count) return false;
  const last = results.slice(-count);
  return Math.max(...last) - Math.min(...last) < SETTLED_DIFFERENCE * Math.min(...last);
}

/** Repeats a turn while the host steals too much CPU time, at most {@link REPEATS_MAX} times. Returns the last one. */
export async function repeatIfStolen<Turn extends { readonly stolen: number }>(
  take: (repeat: number) => Promise<Turn>,
): Promise<Turn> {
  let turn = await take(0);
  for (let repeat = 1; repeat <= REPEATS_MAX && turn.stolen > STOLEN_MAX; repeat++) turn = await take(repeat);
  return turn;
}
