const PREFIXES = "kmgt";

/**
 * Parses bytes per second, such as `1000`, `500kB`, `1.5MiB` or `10MiB/s`. `kB` and `k` are 1000 bytes; `KiB` and `Ki`
 * are 1024. Returns null if the text is not a rate.
 */
export function parseByteRate(text: string): number | null {
  const [, count, prefix, binary] = /^(\d+(?:\.\d+)?) ?(?:([kmgt])(i)?)?b?(?:\/s)?$/.exec(text.toLowerCase()) ?? [];
  const power = prefix === undefined ? 0 : PREFIXES.indexOf(prefix) + 1;
  const bytes = Math.round(Number(count) * (binary === undefined ? 1000 : 1024) ** power);
  return Number.isSafeInteger(bytes) ? bytes : null;
}
