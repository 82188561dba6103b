/** Compares the properties of objects and the items of arrays. */

import type { Spend } from "./budget.ts";
import { sizeRange } from "./compare-assertions.ts";
import { type Matches, mayOverlap } from "./pattern.ts";
import { createSchema, declaredSchemas, flatten, propertySchemas, type Schema } from "./schema.ts";
import { quote } from "./values.ts";

/** `EXACT` makes no exception to the rules. It applies under a negation, which would invert their meaning. */
export type Rules = "STRICT" | "LENIENT" | "EXACT";

/** The comparison in progress, to which subschemas are passed. */
interface Comparison {
  readonly rules: Rules;
  readonly spend: Spend;
  readonly matches: Matches;
  readonly exact: Comparison;
  compare(reader: Schema, writer: readonly Schema[]): readonly string[];
  accepts(reader: Schema, writer: readonly Schema[]): boolean;
  acceptsAll(reader: Schema): boolean;
}

const STRING = createSchema("#", { kinds: ["string"] });
const OBJECT = createSchema("#", { kinds: ["object"] });

export function* compareObjects(comparison: Comparison, reader: Schema, writer: readonly Schema[]): Generator<string> {
  const { spend, matches } = comparison;
  const written = (name: string): Schema[] => {
    spend(writer.length);
    return writer.flatMap((part) => propertySchemas(part, name, matches));
  };

  const required = new Set(writer.flatMap(({ assertions }) => assertions.required ?? []));
  spend(required.size + (reader.assertions.required?.length ?? 0));
  for (const name of reader.assertions.required ?? []) {
    if (required.has(name)) continue;
    const property = reader.properties?.get(name);
    const hasDefault = property && flatten([property], spend).some((part) => part.hasDefault);
    if (hasDefault && comparison.rules !== "EXACT") continue;
    yield `${reader.path}: the reader requires the property ${quote(name)} and has no default for it, but the writer ` +
      "may omit it";
  }

  for (const name of new Set([reader, ...writer].flatMap((part) => [...(part.properties?.keys() ?? [])]))) {
    spend(1);
    for (const property of propertySchemas(reader, name, matches)) {
      const schemas = written(name);
      const reasons = comparison.compare(property, schemas);
      if (reasons.length === 0) continue;
      const isOpen =
        schemas.every((schema) => comparison.acceptsAll(schema)) &&
        writer.every((part) => declaredSchemas(part, name, matches).length === 0);
      if (isOpen) {
        if (comparison.rules === "LENIENT") continue;
        yield `${property.path}: only the reader declares the property ${quote(name)}, and the writer's object is ` +
          'open, so its data may contain that property with any value; set "additionalProperties": false from the ' +
          "first version on, or set the subject's compatibilityPolicy to LENIENT";
      } else if (property === reader.additionalProperties && property.assertions.kinds?.length === 0) {
        if (comparison.rules === "LENIENT") continue;
        yield `${reader.path}: the writer allows the property ${quote(name)}, but the reader's object is closed and ` +
          "does not declare it";
      } else {
        yield* reasons;
      }
    }
  }

  // The remaining names are in no `properties`. It is enough that one part of the writer restricts them suitably.
  const covers = (schema: Schema, candidates: (part: Schema) => (Schema | undefined)[]): boolean =>
    comparison.acceptsAll(schema) ||
    writer.some((part) => {
      spend(1 + (part.patternProperties?.length ?? 0));
      return candidates(part).every((candidate) => comparison.accepts(schema, candidate ? [candidate] : []));
    });
  for (const [pattern, schema] of reader.patternProperties ?? []) {
    if (covers(schema, (part) => schemasForPattern(part, pattern))) continue;
    yield `${schema.path}: the writer allows values that the reader rejects in properties that match this pattern`;
  }
  const { additionalProperties, propertyNames } = reader;
  const patterns = new Set(reader.patternProperties?.map(([source]) => source));
  const otherSchemas = (part: Schema): (Schema | undefined)[] => [
    part.additionalProperties,
    ...(part.patternProperties ?? []).filter(([source]) => !patterns.has(source)).map(([, schema]) => schema),
  ];
  if (additionalProperties && comparison.rules !== "LENIENT" && !covers(additionalProperties, otherSchemas)) {
    yield `${additionalProperties.path}: the writer allows additional properties that the reader rejects`;
  }
  if (propertyNames) {
    yield* comparison.compare(propertyNames, [STRING, ...writer.flatMap((part) => part.propertyNames ?? [])]);
  }

  for (const [name, dependency] of reader.dependencies ?? []) {
    if (written(name).some(({ assertions }) => assertions.kinds?.length === 0)) continue;
    const all = writer.flatMap((part) => part.dependencies ?? []);
    spend(all.length);
    const implied = all.filter(([other]) => other === name).map(([, schema]) => schema);
    yield* comparison.compare(dependency, [...writer, ...implied, OBJECT]);
  }
}

/** Returns the subschemas of which one applies to any undeclared property that matches `pattern`. */
function schemasForPattern(schema: Schema, pattern: string): (Schema | undefined)[] {
  const same = schema.patternProperties?.find(([other]) => other === pattern);
  if (same) return [same[1]];
  const others = (schema.patternProperties ?? []).filter(([other]) => mayOverlap(other, pattern));
  return [schema.additionalProperties, ...others.map(([, subschema]) => subschema)];
}

export function* compareArrays(comparison: Comparison, reader: Schema, writer: readonly Schema[]): Generator<string> {
  const [, most] = sizeRange(writer, "array");
  const tupleLength = [reader, ...writer].reduce((length, part) => Math.max(length, part.prefixItems?.length ?? 0), 0);
  // The index after the longest tuple stands for all later items.
  for (let index = 0; index <= tupleLength && index < most; index++) {
    comparison.spend(writer.length);
    const item = reader.prefixItems?.[index] ?? reader.items;
    if (!item) break;
    const written = writer.flatMap((part) => part.prefixItems?.[index] ?? part.items ?? []);
    yield* comparison.compare(item, written);
  }

  const { contains } = reader;
  if (!contains) return;
  const { minContains = 1, maxContains = Infinity } = reader.assertions;
  const hasEnough = (part: Schema): boolean =>
    !!part.contains &&
    (part.assertions.minContains ?? 1) >= minContains &&
    comparison.accepts(contains, [part.contains]);
  const hasNoMore = (part: Schema): boolean =>
    !!part.contains &&
    (part.assertions.maxContains ?? Infinity) <= maxContains &&
    comparison.exact.accepts(part.contains, [contains]);
  if ((minContains > 0 && !writer.some(hasEnough)) || (maxContains < most && !writer.some(hasNoMore))) {
    yield `${contains.path}: the writer allows arrays with too few or too many items that match this schema`;
  }
}
