const integers = new Intl.NumberFormat("en", { maximumFractionDigits: 0 });
const short = new Intl.NumberFormat("en", { maximumSignificantDigits: 3 });
const UNITS = ["B", "kB", "MB", "GB", "TB", "PB"];

/** Formats like `12,480`. Offsets arrive as decimal strings, because they can exceed a JavaScript number. */
export function count(value: number | bigint | string): string {
  return integers.format(typeof value === "string" ? BigInt(value) : value);
}

/** Reverses {@link count}: returns the digits of `12,480` or `12480`, or null if the text is neither. */
export function plainInteger(text: string): string | null {
  return /^(\d+|[1-9]\d{0,2}(,\d{3})+)$/.test(text.trim()) ? text.trim().replaceAll(",", "") : null;
}

/** `counted(3, "topic")` returns `3 topics`. */
export function counted(value: number, noun: string, plural = `${noun}s`): string {
  return `${count(value)} ${value === 1 ? noun : plural}`;
}

/** `3.14 MB` */
export function bytes(value: number): string {
  let unit = 0;
  while (value >= 999.5 && unit < UNITS.length - 1) {
    value /= 1000;
    unit++;
  }
  return `${unit === 0 ? integers.format(value) : short.format(value)} ${UNITS[unit]}`;
}

/** `2026-12-24 08:21:34.123`, in the viewer's time zone. */
export function time(ms: number): string {
  return `${day(ms)} ${clock(ms)}`;
}

const SPANS = [
  ["day", 86_400_000],
  ["hour", 3_600_000],
  ["minute", 60_000],
] as const;
const relative = new Intl.RelativeTimeFormat("en", { style: "short" });

/** `in 3 hr.` or `5 min. ago` */
export function fromNow(ms: number, nowMs = Date.now()): string {
  const [unit, unitMs] = SPANS.find(([, each]) => Math.abs(ms - nowMs) >= each) ?? (["second", 1000] as const);
  return relative.format(Math.round((ms - nowMs) / unitMs), unit);
}

/** `2026-12-24 08:21:34 GMT+1` */
export function zonedTime(ms: number): string {
  return `${day(ms)} ${clock(ms).slice(0, 8)} ${localZoneAt(ms)}`;
}

/** `GMT+1`: the offset of the viewer's time zone at that time. */
export function localZoneAt(ms: number): string {
  const date = new Date(ms);
  if (Number.isNaN(date.getTime())) return "";
  const parts = new Intl.DateTimeFormat("en", { timeZoneName: "shortOffset" }).formatToParts(date);
  return parts.find(({ type }) => type === "timeZoneName")!.value;
}

export function day(ms: number): string {
  const date = new Date(ms);
  if (Number.isNaN(date.getTime())) return "invalid time";
  return `${date.getFullYear()}-${padded(date.getMonth() + 1)}-${padded(date.getDate())}`;
}

export function clock(ms: number): string {
  const date = new Date(ms);
  if (Number.isNaN(date.getTime())) return "";
  const time = `${padded(date.getHours())}:${padded(date.getMinutes())}:${padded(date.getSeconds())}`;
  return `${time}.${padded(date.getMilliseconds(), 3)}`;
}

function padded(value: number, length = 2): string {
  return String(value).padStart(length, "0");
}

/** Sums the values, treating null as 0. */
export function sum(values: Iterable<bigint | string | null>): bigint {
  let total = 0n;
  for (const value of values) total += BigInt(value ?? 0);
  return total;
}
