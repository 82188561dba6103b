/**
 * Decides whether every value that is valid for the writer is valid for the reader. If the rules cannot prove it, the
 * schemas are incompatible. There are deliberate exceptions, which users of Confluent Schema Registry rely on:
 *
 * - The reader may require a property that the writer omits, if the property has a default.
 * - The reader's `oneOf` is treated as `anyOf`, so that alternatives can be added although they might overlap.
 * - The reader may add the `type` that the writer's `properties` or `items` suggest.
 * - With the LENIENT policy, it does not matter whether an object is open or closed, or which names it allows.
 */
import { InvalidSchemaError } from "../format.ts";
import type { Json } from "../json-text.ts";
import { LIMITS } from "../limits.ts";
import { createBudget, type Spend } from "./budget.ts";
import { compareAssertions } from "./compare-assertions.ts";
import { compareArrays, compareObjects } from "./compare-members.ts";
import { acceptsUnevaluated } from "./compare-unevaluated.ts";
import type { Comparison, Rules } from "./comparison.ts";
import { Equality } from "./equality.ts";
import { createMatcher, type Matches } from "./pattern.ts";
import { createSchema, flatten, inPlaceSubschemas, propertySchemas, reachableSchemas, type Schema } from "./schema.ts";
import { BrokenReferenceError, Validator, type Violation } from "./validate.ts";
import { KINDS, type Kind, quote } from "./values.ts";

const MAX_REASONS = 50;
/** A level of nesting takes two comparisons if it passes through a reference. */
const MAX_DEPTH = 2 * LIMITS.depth;
const SCHEMA_OF_KIND = new Map(KINDS.map((kind) => [kind, createSchema("#", { kinds: [kind] })]));

export function findIncompatibilities(reader: Schema, writer: Schema, policy: "STRICT" | "LENIENT"): string[] {
  const spend = createBudget(
    LIMITS.comparisons,
    () => new InvalidSchemaError(`the schemas are too complex to compare in ${LIMITS.comparisons} steps`),
  );
  return [...new CachedComparison(policy, reachableSchemas(writer), spend).compare(reader, [writer])];
}

class CachedComparison implements Comparison {
  readonly rules: Rules;
  readonly spend: Spend;
  readonly matches: Matches;
  readonly exact: CachedComparison;
  /** The writer's own subschemas. A comparison also narrows the writer with the reader's conditions. */
  readonly #written: ReadonlySet<Schema>;
  readonly #validator: Validator;
  readonly #equality: Equality;
  readonly #results = new Map<string, readonly string[]>();
  readonly #loops = new Map<Schema, boolean>();
  /** The comparisons in progress, and whether a recursive schema has led back to them. */
  readonly #active = new Map<string, boolean>();
  /** The keys of the compatible results, in order of completion. */
  readonly #compatible: string[] = [];

  constructor(
    rules: Rules,
    written: ReadonlySet<Schema>,
    spend: Spend,
    matches: Matches = createMatcher(spend),
    equality: Equality = new Equality(spend),
  ) {
    this.rules = rules;
    this.#written = written;
    this.spend = spend;
    this.matches = matches;
    this.#validator = new Validator(spend, matches);
    this.#equality = equality;
    this.exact = rules === "EXACT" ? this : new CachedComparison("EXACT", written, spend, matches, equality);
  }

  accepts(reader: Schema, writer: readonly Schema[]): boolean {
    return this.compare(reader, writer).length === 0;
  }

  equal(a: Schema, b: Schema): boolean {
    return this.#equality.equal(a, b);
  }

  acceptsAll(reader: Schema): boolean {
    return this.exact.accepts(reader, []);
  }

  /** Returns the reasons why `reader` may reject a value that is valid for all of `schemas`. */
  compare(reader: Schema, schemas: readonly Schema[]): readonly string[] {
    const writer = flatten(schemas, this.spend);
    this.spend(1 + writer.length);
    const key = `${reader.id}:${writer.map(({ id }) => id).sort()}`;
    const known = this.#results.get(key);
    if (known) return known;
    // Values are finite, so by induction a comparison may assume its own result for the values nested in them.
    if (this.#active.has(key)) {
      if (this.#isLoop(reader)) return [`${reader.path}: the reader refers to itself outside of any property or item`];
      this.#active.set(key, true);
      return [];
    }
    if (this.#active.size >= MAX_DEPTH) {
      throw new InvalidSchemaError(`the schemas are too complex to compare: nested more than ${MAX_DEPTH} levels deep`);
    }

    this.#active.set(key, false);
    const start = this.#compatible.length;
    const reasons = this.#decide(reader, writer);
    if (reasons.length === 0) {
      this.#compatible.push(key);
    } else if (this.#active.get(key)) {
      // The assumption was wrong, so the results that may rest on it are void.
      for (const dependent of this.#compatible.splice(start)) this.#results.delete(dependent);
    }
    this.#active.delete(key);
    this.#results.set(key, reasons);
    return reasons;
  }

  #isLoop(schema: Schema): boolean {
    return this.#loops.getOrInsertComputed(schema, () => inPlaceSubschemas(schema, this.spend).has(schema));
  }

  #decide(reader: Schema, writer: readonly Schema[]): readonly string[] {
    const kinds = (this.rules !== "EXACT" && suggestedKinds(reader, writer, this.#written)) || kindsOf(writer);
    if (kinds.length === 0 || writer.some((part) => this.#equality.equal(reader, part))) return [];

    // Nothing is known about the target of an unresolved `$ref`, and it must not block the subject.
    if (writer.some(({ unresolved }) => unresolved !== undefined)) return [];

    const values = enumerate(writer, kinds);
    const reasons = new Set<string>();
    for (const reason of values ? this.#checkValues(reader, writer, values) : this.#check(reader, writer, kinds)) {
      if (reasons.add(reason).size === MAX_REASONS) break;
    }
    if (reasons.size === 0 || values) return [...reasons];

    // The writer's cases may be accepted one by one, for example by different alternatives of the reader.
    const cases = this.#split(reader, writer, kinds);
    if (!cases) return [...reasons];
    for (const branch of cases) {
      const failures = this.compare(reader, [...writer, branch]);
      if (failures.length > 0) return failures;
    }
    return [];
  }

  /** Returns schemas of which each of the writer's values matches at least one, if that can tell more about them. */
  #split(reader: Schema, writer: readonly Schema[], kinds: readonly Kind[]): readonly Schema[] | undefined {
    const union =
      this.#lenientCases(reader, writer) ??
      this.#findUndecided(
        writer,
        writer.flatMap(({ anyOf, oneOf }) => [anyOf, oneOf]),
      );
    if (union) return union;
    if (kinds.length > 1 && (reader.anyOf || reader.oneOf)) return kinds.map((kind) => SCHEMA_OF_KIND.get(kind)!);
    return undefined;
  }

  /** LENIENT would take the properties in the writer's alternatives for undeclared ones, so it compares case by case. */
  #lenientCases(reader: Schema, writer: readonly Schema[]): readonly Schema[] | undefined {
    if (this.rules !== "LENIENT" || !reader.oneOf) return undefined;
    // Combining the cases of all unions takes exponential time.
    const counterpart = writer.find(({ oneOf, path }) => oneOf && path === reader.path);
    return this.#findUndecided(writer, counterpart ? [counterpart.oneOf] : writer.map(({ oneOf }) => oneOf));
  }

  /** Returns the first of the unions of which the writer has chosen no alternative. */
  #findUndecided(writer: readonly Schema[], unions: readonly Schema["oneOf"][]): readonly Schema[] | undefined {
    const parts = new Set(writer);
    for (const union of unions) {
      this.spend(union?.length ?? 0);
      if (union && !union.some((branch) => parts.has(branch))) return union;
    }
    return undefined;
  }

  *#checkValues(reader: Schema, writer: readonly Schema[], values: Iterable<Json>): Generator<string> {
    for (const value of values) {
      // An unchanged pattern holds for all the writer's values, and RE2 might be unable to evaluate it.
      const { pattern, ...assertions } = reader.assertions;
      const isImplied = writer.some((part) => part.assertions.pattern === pattern);
      this.spend(writer.length);
      const violation = this.#findViolation(isImplied ? { ...reader, assertions } : reader, value);
      if (!violation || writer.some((part) => this.#findViolation(part, value))) continue;
      yield `${reader.path}: the writer allows ${quote(value)}, which the reader rejects: ${violation.problem}`;
    }
  }

  *#check(reader: Schema, writer: readonly Schema[], kinds: readonly Kind[]): Generator<string> {
    for (const reason of compareAssertions(reader, writer, kinds)) yield `${reader.path}: ${reason}`;
    if (kinds.includes("object")) yield* compareObjects(this, reader, writer);
    if (kinds.includes("array")) yield* compareArrays(this, reader, writer);
    for (const part of reader.allOf ?? []) yield* this.compare(part, writer);
    yield* this.#checkUnion(reader, "anyOf", writer, kinds);
    yield* this.#checkUnion(reader, "oneOf", writer, kinds);
    yield* this.#checkCondition(reader, writer);

    const { not } = reader;
    if (not && !this.#excludes(writer, not)) {
      yield `${not.path}: the reader excludes values that the writer may allow`;
    }
    const { unevaluatedProperties: properties, unevaluatedItems: items } = reader;
    if (properties && kinds.includes("object") && this.rules !== "LENIENT" && !this.acceptsAll(properties)) {
      if (!acceptsUnevaluated(this, reader, properties, writer)) {
        yield `${properties.path}: the writer may allow properties that the reader does not evaluate`;
      }
    }
    if (items && kinds.includes("array") && !this.acceptsAll(items)) {
      yield `${items.path}: a schema that combines this keyword with alternatives or conditions cannot be changed`;
    }
  }

  *#checkUnion(
    reader: Schema,
    keyword: "anyOf" | "oneOf",
    writer: readonly Schema[],
    kinds: readonly Kind[],
  ): Generator<string> {
    const branches = reader[keyword];
    if (!branches) return;
    const isUnchanged = ({ [keyword]: others }: Schema): boolean => {
      this.spend(others?.length ?? 0);
      return (
        others?.length === branches.length && others.every((b, index) => this.#equality.equal(branches[index]!, b))
      );
    };
    if (writer.some(isUnchanged)) return;
    // Most alternatives are unchanged, and equality is much cheaper to establish than incompatibility.
    const isWritten = (branch: Schema): boolean => writer.some((part) => this.#equality.equal(branch, part));
    this.spend((branches.length * writer.length) / 10);
    const needsCases = keyword === "oneOf" && this.#lenientCases(reader, writer) !== undefined;
    const match = branches.find(isWritten) ?? branches.find((branch) => !needsCases && this.accepts(branch, writer));
    const mustBeUnique = keyword === "oneOf" && this.rules === "EXACT";
    if (match && (!mustBeUnique || branches.every((other) => other === match || this.#excludes(writer, other)))) return;

    const source = writer.findLast(({ path }) => path !== "#")?.path ?? "#";
    yield `${reader.path}/${keyword}: no alternative of the reader accepts all that the writer allows at ${source}`;
    const related = branches.filter((branch) => kindsOf(flatten([branch], this.spend)).some((k) => kinds.includes(k)));
    const attempts = related.map((branch) => this.compare(branch, writer));
    yield* attempts.sort((a, b) => a.length - b.length)[0] ?? [];
  }

  *#checkCondition(reader: Schema, writer: readonly Schema[]): Generator<string> {
    const condition = reader.if;
    if (!condition) return;
    const same = writer.filter((part) => part.if && this.#equality.equal(condition, part.if));
    if (reader.then && !this.#excludes(writer, condition)) {
      yield* this.compare(reader.then, [...writer, condition, ...same.flatMap((part) => part.then ?? [])]);
    }
    if (reader.else && !this.exact.accepts(condition, writer)) {
      yield* this.compare(reader.else, [...writer, ...same.flatMap((part) => part.else ?? [])]);
    }
  }

  /** Returns a violation only if it is certain, which it is not behind a broken `$ref`. */
  #findViolation(schema: Schema, value: Json): Violation | undefined {
    try {
      return this.#validator.findViolation(schema, value);
    } catch (error) {
      if (error instanceof BrokenReferenceError) return undefined;
      throw error;
    }
  }

  /** Returns true if none of the writer's values can match `schema`. */
  #excludes(writer: readonly Schema[], schema: Schema): boolean {
    const parts = flatten([...writer, schema], this.spend);
    this.spend(parts.length);
    const kinds = kindsOf(parts);
    if (kinds.length === 0 || writer.some(({ not }) => not && this.exact.accepts(not, [schema]))) return true;
    if (this.#isEmpty(parts)) return true;
    if (kinds.some((kind) => kind !== "object")) return false;
    // An object cannot exist without a value for each required property, such as one that selects a variant.
    return parts.some(({ assertions }) =>
      assertions.required?.some((name) => {
        this.spend(parts.length);
        return this.#isEmpty(
          flatten(
            parts.flatMap((part) => propertySchemas(part, name, this.matches)),
            this.spend,
          ),
        );
      }),
    );
  }

  /** Returns true if the types or the listed values show that no value matches all parts. */
  #isEmpty(parts: readonly Schema[]): boolean {
    const values = enumerate(parts, kindsOf(parts));
    return !!values && [...values].every((value) => parts.some((part) => this.#findViolation(part, value)));
  }
}

function kindsOf(parts: readonly Schema[]): Kind[] {
  return KINDS.filter((kind) => parts.every(({ assertions }) => assertions.kinds?.includes(kind) ?? true));
}

/** Returns the reader's only type, if the writer has no type but describes the members of that one. */
function suggestedKinds(
  reader: Schema,
  writer: readonly Schema[],
  written: ReadonlySet<Schema>,
): readonly Kind[] | undefined {
  const { kinds } = reader.assertions;
  if (kinds?.length !== 1 || writer.some(({ assertions, anyOf, oneOf }) => assertions.kinds ?? anyOf ?? oneOf)) {
    return undefined;
  }
  const describes = ({ properties, items, hasRewrittenItems }: Schema): unknown =>
    (kinds[0] === "object" && properties) || (kinds[0] === "array" && items && !hasRewrittenItems);
  return writer.some((part) => written.has(part) && describes(part)) ? kinds : undefined;
}

/** Returns a superset of the values that match all parts, if it is finite. */
function enumerate(parts: readonly Schema[], kinds: readonly Kind[]): Iterable<Json> | undefined {
  const values = parts.find(({ assertions }) => assertions.values)?.assertions.values;
  if (values) return values.values();
  return kinds.every((kind) => kind === "null" || kind === "boolean") ? [null, true, false] : undefined;
}
