const SIZE_UNITS = ["bytes", "KiB", "MiB", "GiB", "TiB", "PiB"];

const SECOND = 1000;
const MINUTE = 60 * SECOND;
const HOUR = 60 * MINUTE;
const DAY = 24 * HOUR;

/** Formats like `512 bytes`, `1.5 KiB` or `20 GiB`. */
export function formatBytes(bytes: number): string {
  const power = Math.min(SIZE_UNITS.length - 1, Math.floor(Math.log2(Math.max(1, bytes)) / 10));
  const value = bytes / 1024 ** power;
  return `${value >= 10 || power === 0 ? Math.round(value) : value.toFixed(1)} ${SIZE_UNITS[power]}`;
}

/** Formats like `250 ms`, `12.3 s`, `4 min`, `2.5 h` or `7 days`. */
export function formatDuration(ms: number): string {
  if (ms < SECOND) return `${Number(ms.toFixed(ms < 10 ? 1 : 0))} ms`;
  if (ms < 2 * MINUTE) return `${Number((ms / SECOND).toFixed(1))} s`;
  if (ms < 2 * HOUR) return `${Math.round(ms / MINUTE)} min`;
  if (ms < 2 * DAY) return `${Number((ms / HOUR).toFixed(1))} h`;
  return `${Math.round(ms / DAY)} days`;
}

const SIZE_PREFIXES = "kmgtp";

/**
 * Parses a size such as `1000`, `500kB` or `1.5 MiB`. `kB` and `k` are 1000 bytes; `KiB` and `Ki` are 1024. Returns null
 * if the text is not a size.
 */
export function parseBytes(text: string): number | null {
  const [, count, prefix, binary] = /^(\d+(?:\.\d+)?) ?(?:([kmgtp])(i)?)?(?:b|bytes?)?$/.exec(text.toLowerCase()) ?? [];
  const power = prefix === undefined ? 0 : SIZE_PREFIXES.indexOf(prefix) + 1;
  const bytes = Math.round(Number(count) * (binary === undefined ? 1000 : 1024) ** power);
  return Number.isSafeInteger(bytes) ? bytes : null;
}

/** Parses bytes per second: a size, optionally followed by `/s`. Returns null if the text is not a rate. */
export function parseByteRate(text: string): number | null {
  return parseBytes(text.replace(/\/s$/i, ""));
}

const DURATION_UNITS = [
  [/^(ms|milliseconds?)$/, 1],
  [/^(s|secs?|seconds?)$/, SECOND],
  [/^(m|mins?|minutes?)$/, MINUTE],
  [/^(h|hours?)$/, HOUR],
  [/^(d|days?)$/, DAY],
  [/^(w|weeks?)$/, 7 * DAY],
] as const;
const DURATION_PART = /(\d+(?:\.\d+)?) ?([a-z]+) ?/gy;

/** Returns the milliseconds of a duration such as `90s`, `1d12h` or `7 days`, or null if the text is not one. */
export function parseDuration(text: string): number | null {
  const parts = [...text.matchAll(DURATION_PART)];
  if (parts.length === 0 || parts.map(([part]) => part).join("") !== text) return null;
  const unitMs = (unit: string) => DURATION_UNITS.find(([names]) => names.test(unit))?.[1] ?? Number.NaN;
  const total = Math.round(parts.reduce((sum, [, count, unit]) => sum + Number(count) * unitMs(unit!), 0));
  return Number.isSafeInteger(total) ? total : null;
}
