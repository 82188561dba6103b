import type { Spend } from "./budget.ts";
import type { Matches } from "./pattern.ts";
import type { Schema } from "./schema.ts";

/** `EXACT` makes no exception to the rules. It applies under a negation, which would invert their meaning. */
export type Rules = "STRICT" | "LENIENT" | "EXACT";

/** The comparison in progress, to which subschemas are passed. */
export interface Comparison {
  readonly rules: Rules;
  readonly spend: Spend;
  readonly matches: Matches;
  readonly exact: Comparison;
  compare(reader: Schema, writer: readonly Schema[]): readonly string[];
  accepts(reader: Schema, writer: readonly Schema[]): boolean;
  equal(a: Schema, b: Schema): boolean;
  acceptsAll(reader: Schema): boolean;
}
