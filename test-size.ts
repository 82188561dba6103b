/** Set by `npm run verify tests`. */
const isWhole = process.env.CHRONIK_WHOLE_TESTS === "1";

/** Scales a run count: all runs in `npm run verify tests`, and a third of them in `npm test`. */
export const runs = (whole: number): number => (isWhole ? whole : Math.ceil(whole / 3));

/** Returns the scaled number of seeds, starting at 1. */
export const seeds = (whole: number): number[] => Array.from({ length: runs(whole) }, (_, at) => at + 1);
