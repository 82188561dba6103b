/**
 * Finds the fields that hold values of a database sequence, which any rollback shifts.
 *
 * The final rows cannot show this: an outbox may be empty, and the ids 1, 2, 3 may equally come from the input. So one
 * run has all sequences advanced before its input, and the fields that follow them are generated.
 */
import type { Engine } from "../service/postgres/engine.ts";
import type { Snapshot } from "./snapshot.ts";

/** Fits a smallint and four digits, and is unlikely to be the difference between two amounts. */
const SHIFT = 7919;

const ADVANCE = `
  SELECT setval(name, next::bigint, last_value IS NOT NULL)
  FROM pg_sequences, format('%I.%I', schemaname, sequencename) AS name,
    LATERAL (SELECT coalesce(last_value, start_value) + sign(increment_by::numeric) * ${SHIFT} AS next) AS shifted
  WHERE next BETWEEN min_value AND max_value`;

export function advanceSequences(engine: Engine): void {
  engine.query(ADVANCE);
}

/**
 * Whether a field holds values of a sequence: alone, within a text such as `invoice-17`, or encoded.
 *
 * @param plain Its values in the ordinary runs.
 * @param shifted Its values in the run with advanced sequences.
 */
export function followsSequence(plain: ReadonlySet<string>, shifted: ReadonlySet<string>): boolean {
  const fresh = [...shifted].filter((value) => !plain.has(value));
  const numbers = new Set([...plain].flatMap(numbersOf));
  if (fresh.flatMap(numbersOf).some((number) => numbers.has(number - BigInt(SHIFT)))) return true;
  // Amounts can differ for another reason: an input that refers to a generated id finds no row in that run.
  return plain.size > 1 && fresh.length === plain.size && fresh.some((value) => Number.isNaN(Number(value)));
}

/** Whether two results have the same values in each serial column. */
export function haveSameSerials(one: Snapshot, other: Snapshot): boolean {
  const textOf = ({ collections }: Snapshot) =>
    [...collections]
      .flatMap(([title, { serials, items }]) =>
        serials.flatMap((column) => items.map(({ source }) => `${title} ${column} ${Reflect.get(source, column)}`)),
      )
      .sort()
      .join("\n");
  return textOf(one) === textOf(other);
}

function numbersOf(value: string): bigint[] {
  return (value.match(/\d+/g) ?? []).map(BigInt);
}
