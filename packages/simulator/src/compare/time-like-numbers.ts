/** Finds the numbers that are masked as the current time but are none, such as a balance of 1,700,000,450. */
import { WALL_START_MS } from "../machine/sim-clock.ts";
import type { Item } from "./items.ts";
import { NULL, plainOf, unmaskedOf } from "./values.ts";
import { hasIdOrTimeName } from "./varying-fields.ts";

const MINUTE_SECONDS = 60;

/**
 * Returns the fields that are masked as times, but may be ordinary numbers. The runs without faults have different
 * clocks, so such a field is not a time if it has the same values in all of them.
 */
export function timeLikeNumbersOf(items: readonly Item[]): string[] {
  const masked = items.flatMap(({ fields }) =>
    [...fields].filter(([, values]) => values.some((value) => /^"?-?<time>"?$/.test(value))).map(([path]) => path),
  );
  return [...new Set(masked)].filter((path) => {
    if (hasIdOrTimeName(path) || /expir|\b(exp|iat|nbf|ts)$/i.test(path)) return false;
    const values = items.flatMap((item) => unmaskedOf(item, path)).filter((value) => value !== NULL);
    const numbers = values.map(plainOf);
    return numbers.every((each) => /^-?\d+(\.\d+)?$/.test(each)) && !numbers.every(mayBeStableTime);
  });
}

/** The time at which a process starts, or a window begins, is the same in all those runs too. A fault can change it. */
function mayBeStableTime(number: string): boolean {
  const seconds = Number(number.slice(0, 10));
  const sinceStart = seconds - WALL_START_MS / 1000;
  return seconds % MINUTE_SECONDS === 0 || (sinceStart >= 0 && sinceStart < MINUTE_SECONDS);
}
