/** Shows and accepts the sizes, rates and durations of settings in units. The broker takes only plain numbers. */
import { formatBytes, formatDuration, parseByteRate, parseBytes, parseDuration } from "@chronik/diagnostics";
import { plainInteger } from "./format.ts";

interface Quantity {
  /** Matches the names of the settings, which follow Kafka's conventions. */
  readonly names: RegExp;
  readonly format: (value: number) => string;
  readonly parse: (text: string) => number | null;
  readonly expected: string;
}

/** The first match applies. */
const QUANTITIES: readonly Quantity[] = [
  {
    names: /\.(bytes\.per\.second|throttled\.rate|rebalance\.rate)$/,
    format: (value) => `${formatBytes(value)}/s`,
    parse: parseByteRate,
    expected: "a rate such as 10 MiB/s, or a number of bytes per second",
  },
  {
    names: /\.bytes(\.|$)|\.(buffer|receive)\.size$/,
    format: formatBytes,
    parse: parseBytes,
    expected: "a size such as 500 MB or 1 GiB, or a number of bytes",
  },
  duration(/\.ms(\.|$)/, "milliseconds", 1),
  duration(/\.seconds$/, "seconds", 1000),
  duration(/\.minutes$/, "minutes", 60_000),
  duration(/\.hours$/, "hours", 3_600_000),
];

/** The settings for which -1 means no limit. For the others, the meaning of a negative value varies. */
const RETENTION = /^(log\.)?retention\./;
const DAY_MS = 86_400_000;
const LONG_MAX = "9223372036854775807";

function duration(names: RegExp, unit: string, unitMs: number): Quantity {
  return {
    names,
    format: (value) => withRemainder(value * unitMs),
    parse(text) {
      const ms = parseDuration(text);
      return ms !== null && ms % unitMs === 0 ? ms / unitMs : null;
    },
    expected: `a duration such as 12 h or 7 days, or a number of ${unit}`,
  };
}

/** Returns `2 days 12 h` for what `formatDuration` rounds to whole days. */
function withRemainder(ms: number): string {
  const restMs = ms > 2 * DAY_MS ? ms % DAY_MS : 0;
  return restMs === 0 ? formatDuration(ms) : `${formatDuration(ms - restMs)} ${formatDuration(restMs)}`;
}

function quantityOf(name: string): Quantity | undefined {
  return QUANTITIES.find(({ names }) => names.test(name));
}

/** Returns a phrase such as `7 days`, `about 1.0 MiB` or `unlimited`, or null if the value has no unit. */
export function inUnits(name: string, value: string): string | null {
  const quantity = quantityOf(name);
  if (quantity === undefined) return null;
  if (value === LONG_MAX || (value === "-1" && RETENTION.test(name))) return "unlimited";
  if (!/^\d{1,15}$/.test(value)) return null;
  return describe(quantity, Number(value));
}

/** Returns a phrase such as `5 min` or `about 3 min`. */
export function describeDuration(ms: number): string {
  return describe({ format: withRemainder, parse: parseDuration }, ms);
}

function describe({ format, parse }: Pick<Quantity, "format" | "parse">, value: number): string {
  const text = format(value);
  return parse(text) === value ? text : `about ${text}`;
}

/** Returns the text for an input field, which is in units only if those are exact. */
export function editableValue(name: string, value: string): string {
  const text = inUnits(name, value);
  return text !== null && parseSetting(name, text) === value ? text : value;
}

/** Returns the value for the broker, or null if the setting has a unit and the text is not a quantity of it. */
export function parseSetting(name: string, input: string): string | null {
  const quantity = quantityOf(name);
  if (quantity === undefined) return input;
  const text = input.trim();
  if (text === "unlimited" && RETENTION.test(name)) return "-1";
  if (/^-\d+$/.test(text)) return text;
  return plainInteger(text) ?? quantity.parse(text)?.toString() ?? null;
}

/** Returns what {@link parseSetting} accepts for a setting, or null if it accepts any text. */
export function expectedInput(name: string): string | null {
  const expected = quantityOf(name)?.expected ?? null;
  return expected !== null && RETENTION.test(name) ? `${expected}, or unlimited` : expected;
}
