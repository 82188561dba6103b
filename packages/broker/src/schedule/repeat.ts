/** Computes the occurrences of a repeating job. */
import { Cron } from "croner";

/** Either `cron` and `timezone`, or `everyMs`, are set. */
export interface Repeat {
  readonly cron: string | null;
  readonly timezone: string | null;
  readonly everyMs: number | null;
}

export function isSameRepeat(one: Repeat, other: Repeat): boolean {
  return one.cron === other.cron && one.timezone === other.timezone && one.everyMs === other.everyMs;
}

/**
 * Returns the first occurrence after `afterMs`, or null if there is none. Throws if the expression or the time zone is
 * invalid.
 *
 * @param anchorMs An occurrence, not after `afterMs`, from which an interval is counted.
 */
export function nextOccurrence({ cron, timezone, everyMs }: Repeat, afterMs: number, anchorMs: number): number | null {
  if (everyMs !== null) return anchorMs + (Math.floor((afterMs - anchorMs) / everyMs) + 1) * everyMs;
  // Without a callback, the library starts no timer and reads no clock.
  const next = new Cron(cron!, { timezone: timezone! }).nextRun(new Date(afterMs))?.getTime() ?? null;
  if (next !== null && next <= afterMs) throw new Error(`the occurrence after ${afterMs} is at ${next}`);
  return next;
}
