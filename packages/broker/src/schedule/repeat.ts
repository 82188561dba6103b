/** Computes the occurrences of a repeating job. */
import { Cron } from "croner";

/** Either `cron` and `timezone`, or `everyMs`, are set. */
export interface Repeat {
  readonly cron: string | null;
  readonly timezone: string | null;
  readonly everyMs: number | null;
}

interface CronRule {
  readonly cron: Cron;
  /** Formats the zone's offset. Null if the rule also applies in a local hour that occurs twice. */
  readonly offsets: Intl.DateTimeFormat | null;
  /** The last result, which holds for any time in `[afterMs, nextMs)`. */
  last: { readonly afterMs: number; readonly nextMs: number | null } | null;
}

const MINUTE_MS = 60_000;
const DAY_MS = 86_400_000;
const RULES_MAX = 1000;

/** An evaluation takes up to a millisecond, and many jobs usually share a rule. */
const rules = new Map<string, CronRule>();

export function isSameRepeat(one: Repeat, other: Repeat): boolean {
  return one.cron === other.cron && one.timezone === other.timezone && one.everyMs === other.everyMs;
}

/**
 * Returns the first occurrence after `afterMs`, or null if there is none. Throws if the expression or the time zone is
 * invalid.
 *
 * @param anchorMs An occurrence from which an interval is counted, at most one interval after `afterMs`.
 */
export function nextOccurrence({ cron, timezone, everyMs }: Repeat, afterMs: number, anchorMs: number): number | null {
  if (everyMs !== null) return anchorMs + (Math.floor((afterMs - anchorMs) / everyMs) + 1) * everyMs;
  const rule = ruleOf(cron!, timezone!);
  const { last } = rule;
  if (last !== null && last.afterMs <= afterMs && afterMs < (last.nextMs ?? Number.POSITIVE_INFINITY))
    return last.nextMs;
  let nextMs = evaluate(rule.cron, afterMs);
  while (nextMs !== null && isRepeatedTime(rule, nextMs)) {
    let endMs = nextMs - (nextMs % MINUTE_MS);
    while (isRepeatedTime(rule, endMs)) endMs += MINUTE_MS;
    nextMs = evaluate(rule.cron, endMs - 1);
  }
  rule.last = { afterMs, nextMs };
  return nextMs;
}

function ruleOf(pattern: string, timeZone: string): CronRule {
  const key = `${timeZone}\n${pattern}`;
  let rule = rules.get(key);
  if (rule !== undefined) return rule;
  // Without a callback, the library starts no timer and reads no clock.
  const cron = new Cron(pattern, { timezone: timeZone });
  // As in Vixie cron, only a rule with fixed hours runs once when the clocks go back.
  const hasFixedHours = pattern !== "@hourly" && !/^[*?]/.test(pattern.split(/\s+/).at(-4) ?? "");
  const offsets = hasFixedHours ? new Intl.DateTimeFormat("en-US", { timeZone, timeZoneName: "longOffset" }) : null;
  rule = { cron, offsets, last: null };
  if (rules.size >= RULES_MAX) rules.delete(rules.keys().next().value!);
  rules.set(key, rule);
  return rule;
}

function evaluate(cron: Cron, afterMs: number): number | null {
  const nextMs = cron.nextRun(new Date(afterMs))?.getTime() ?? null;
  if (nextMs !== null && nextMs <= afterMs) throw new Error(`the occurrence after ${afterMs} is at ${nextMs}`);
  return nextMs;
}

/** Whether the local time has already occurred once, before the clocks went back. */
function isRepeatedTime({ offsets }: CronRule, atMs: number): boolean {
  if (offsets === null) return false;
  const offsetMs = (timeMs: number) => {
    const [, sign, hours = 0, minutes = 0] = /GMT(?:([+-])(\d+):(\d+))?/.exec(offsets.format(timeMs))!;
    return (sign === "-" ? -1 : 1) * (Number(hours) * 60 + Number(minutes)) * MINUTE_MS;
  };
  const beforeMs = offsetMs(atMs - DAY_MS);
  const shiftMs = beforeMs - offsetMs(atMs);
  return shiftMs > 0 && offsetMs(atMs - shiftMs) === beforeMs;
}
