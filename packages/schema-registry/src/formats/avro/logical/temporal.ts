/** Converts between ISO 8601 text and the integers of the logical types for dates, times and timestamps. */
import type { Problem, TemporalType } from "./logical-type.ts";

const DAY_SECONDS = 86_400;
/** Maximum number of seconds before or after 1970 that a `Date` can represent. */
const SECONDS_MAX = 8_640_000_000_000n;

const DATE = String.raw`(?<date>(?:\d{4}|[+-]\d{6})-\d\d-\d\d)`;
const TIME = String.raw`(?<time>\d\d:\d\d)(?::(?<second>\d\d)(?:\.(?<fraction>\d+))?)?`;
const ZONE = String.raw`(?<zone>Z|(?<sign>[+-])(?<hours>[01]\d|2[0-3])(?::?(?<minutes>[0-5]\d))?)?`;
const DATE_TIME = new RegExp(`^${DATE}[T ]${TIME}${ZONE}$`, "i");

const SYNTAX: Record<TemporalType["name"], { readonly pattern: RegExp; readonly example: string }> = {
  date: { pattern: new RegExp(`^${DATE}$`), example: 'a date such as "2024-05-31"' },
  time: { pattern: new RegExp(`^${TIME}$`), example: 'a time such as "14:30:00.250"' },
  timestamp: { pattern: DATE_TIME, example: 'a timestamp such as "2024-05-31T14:30:00.250Z"' },
  "local-timestamp": { pattern: DATE_TIME, example: 'a local timestamp such as "2024-05-31T14:30:00.250"' },
};

export function encodeTemporal(text: string, { name, digits }: TemporalType): bigint | Problem {
  const { pattern, example } = SYNTAX[name];
  const groups = pattern.exec(text)?.groups;
  if (groups === undefined) return { problem: `is not ${example}, or an integer without quotes` };
  const { date = "1970-01-01", time = "00:00", second = "00", fraction = "", zone, sign, hours, minutes } = groups;
  if (name === "timestamp" && zone === undefined)
    return { problem: "has no time zone; add Z or an offset like +02:00" };
  if (name === "local-timestamp" && zone !== undefined) {
    return { problem: "has a time zone, which a local timestamp cannot store; remove it" };
  }
  if (/[^0]/.test(fraction.slice(digits))) {
    return { problem: `is more precise than its type; round it to ${digits} digits after the point` };
  }
  const iso = `${date}T${time}:${second}.000Z`;
  const utc = new Date(iso);
  // Date accepts February 30 and 24:00, and moves them to a later day.
  if (utc.toJSON() !== iso) return { problem: "is not a date or time that exists" };
  const offset = (sign === "-" ? -60 : 60) * (60 * Number(hours ?? 0) + Number(minutes ?? 0));
  const seconds = utc.getTime() / 1000 - offset;
  if (name === "date") return BigInt(seconds / DAY_SECONDS);
  const value = BigInt(seconds) * 10n ** BigInt(digits) + BigInt(fraction.slice(0, digits).padEnd(digits, "0"));
  if (BigInt.asIntN(64, value) === value) return value;
  return { problem: "is outside the range of nanosecond timestamps, 1677-09-21 to 2262-04-11" };
}

/** Returns undefined for a time outside of a day, and for a year that `Date` cannot represent. */
export function decodeTemporal(value: bigint, { name, digits }: TemporalType): string | undefined {
  const unit = 10n ** BigInt(digits);
  const fraction = ((value % unit) + unit) % unit;
  const seconds = name === "date" ? value * BigInt(DAY_SECONDS) : (value - fraction) / unit;
  const [first, end] = name === "time" ? [0n, BigInt(DAY_SECONDS)] : [-SECONDS_MAX, SECONDS_MAX];
  if (seconds < first || seconds >= end) return undefined;
  const [date, time] = new Date(Number(seconds) * 1000).toISOString().split(/[T.]/);
  if (name === "date") return date;
  const text = `${name === "time" ? time : `${date}T${time}`}.${String(fraction).padStart(digits, "0")}`;
  return name === "timestamp" ? `${text}Z` : text;
}
