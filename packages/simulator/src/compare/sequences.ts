/**
 * Finds the fields that hold values of a database sequence, which any rollback shifts.
 *
 * The final rows cannot show this: an outbox may be empty, and the ids 1, 2, 3 may equally come from the input. So one
 * run has all sequences advanced before its input, and the fields that follow them are generated.
 */
import type { Engine } from "../service/postgres/engine.ts";
import type { Snapshot } from "./items.ts";
import { plainOf } from "./values.ts";

/**
 * The amounts by which the sequences advance. They differ, to show from which sequence a value comes. Each fits a
 * smallint and four digits, and is unlikely to be the difference between two amounts.
 */
const SHIFTS = Array.from({ length: 32 }, (_, at) => 7919 - 211 * at);

const ADVANCE = `
  SELECT setval(name, next::bigint, last_value IS NOT NULL)
  FROM (SELECT *, row_number() OVER (ORDER BY schemaname, sequencename) - 1 AS rank FROM pg_sequences) AS sequences,
    format('%I.%I', schemaname, sequencename) AS name,
    LATERAL (SELECT (ARRAY[${SHIFTS}])[1 + rank % ${SHIFTS.length}] AS shift) AS shifts,
    LATERAL (SELECT coalesce(last_value, start_value) + sign(increment_by::numeric) * shift AS next) AS shifted
  WHERE next BETWEEN min_value AND max_value`;

/** The templates of a column that holds only values of a sequence. The driver returns a bigint as a string. */
export const SERIAL_TEMPLATES: ReadonlySet<string> = new Set(["*", "-*", '"*"', '"-*"']);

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
  const isShifted = (number: bigint) => SHIFTS.some((shift) => numbers.has(number - BigInt(shift)));
  if (2 * fresh.filter((value) => numbersOf(value).some(isShifted)).length > fresh.length) return true;
  // Amounts can differ for another reason: an input that refers to a generated id finds no row in that run.
  return plain.size > 1 && fresh.length === plain.size && fresh.some((value) => Number.isNaN(Number(plainOf(value))));
}

/**
 * Returns the texts around the values of a sequence, such as `invoice * for 450`, so that the rest is still compared.
 * Returns undefined if the values cannot be isolated, because they are encoded or are mixed with other numbers.
 */
export function templatesOf(plain: ReadonlySet<string>, shifted: ReadonlySet<string>): Set<string> | undefined {
  const allOf = (values: Iterable<string>) => new Set([...values].flatMap(splitsOf).map(({ template }) => template));
  const templates = allOf(shifted.difference(plain)).intersection(allOf(plain));
  const isExact = [...shifted].every((value) => plain.has(value) === (matchTemplate(value, templates) === undefined));
  return isExact ? templates : undefined;
}

interface Split {
  readonly template: string;
  /** The digits for which the template has a `*`. */
  readonly number: string;
}

export function matchTemplate(value: string, templates: ReadonlySet<string>): Split | undefined {
  return splitsOf(value).find(({ template }) => templates.has(template));
}

function splitsOf(value: string): Split[] {
  return [...value.matchAll(/\d+/g)].map(({ 0: digits, index }) => ({
    template: `${value.slice(0, index)}*${value.slice(index + digits.length)}`,
    number: String(BigInt(digits)),
  }));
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
