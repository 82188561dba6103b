/**
 * The underlying form of an Avro logical type means something else in a schema with another scale or time unit. The
 * units of the source therefore accompany the JSON, and a conversion compares them with those of its result.
 */
import { type DecodeOptions, InvalidDataError } from "../formats/format.ts";

/** The units of the values that JSON has in their underlying form, by field path. Only a union has more than one. */
export type Units = ReadonlyMap<string, ReadonlySet<string>>;

/** Returns empty units, and the decode option that fills them. */
export function collectUnits(): { readonly units: Units; readonly onUnit: NonNullable<DecodeOptions["onUnit"]> } {
  const units = new Map<string, Set<string>>();
  return { units, onUnit: (path, unit) => void units.getOrInsert(path, new Set()).add(unit) };
}

/** @throws InvalidDataError if a field of `result` has another unit than the same field of `source`. */
export function requireSameUnits(source: Units, result: Units): void {
  for (const [path, expected] of source) {
    const other = [...(result.get(path) ?? [])].find((unit) => !expected.has(unit));
    if (other === undefined) continue;
    throw new InvalidDataError(
      `${path} was decoded as ${[...expected].join(" or ")}, and would change its value as ${other}`,
    );
  }
}
