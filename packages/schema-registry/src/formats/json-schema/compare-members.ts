/** Compares the properties of objects and the items of arrays. */

import { sizeRange } from "./compare-assertions.ts";
import { mayEvaluate } from "./compare-unevaluated.ts";
import type { Comparison } from "./comparison.ts";
import { mayOverlap } from "./pattern.ts";
import {
  closedProperties,
  createSchema,
  declaredSchemas,
  flatten,
  isFalse,
  propertySchemas,
  type Schema,
} from "./schema.ts";
import { canonicalText, quote } from "./values.ts";

const STRING = createSchema("#", { kinds: ["string"] });
const OBJECT = createSchema("#", { kinds: ["object"] });

export function* compareObjects(comparison: Comparison, reader: Schema, writer: readonly Schema[]): Generator<string> {
  const { spend, matches } = comparison;
  const isLenient = comparison.rules === "LENIENT";
  const written = (name: string): Schema[] => {
    spend(writer.length);
    return writer.flatMap((part) => {
      const rest = part.unevaluatedProperties;
      return rest && !mayEvaluate(comparison, part, name) ? [rest] : propertySchemas(part, name, matches);
    });
  };

  const required = new Set(writer.flatMap(({ assertions }) => assertions.required ?? []));
  spend(required.size + (reader.assertions.required?.length ?? 0));
  for (const name of reader.assertions.required ?? []) {
    if (required.has(name)) continue;
    const property = reader.properties?.get(name);
    // A schema with nothing but `required`, as in a dependency or a condition, concerns properties declared elsewhere.
    if (isLenient && !property && (reader.properties ?? reader.assertions.kinds)) continue;
    const hasDefault = property && flatten([property], spend).some((part) => part.hasDefault);
    if (hasDefault && comparison.rules !== "EXACT") continue;
    yield `${reader.path}: the reader requires the property ${quote(name)} and has no default for it, but the writer ` +
      "may omit it";
  }

  for (const name of new Set([reader, ...writer].flatMap((part) => [...(part.properties?.keys() ?? [])]))) {
    spend(1);
    const declared = reader.properties?.get(name);
    for (const property of isLenient && declared ? [declared] : propertySchemas(reader, name, matches)) {
      const schemas = written(name);
      const reasons = comparison.compare(property, schemas);
      if (reasons.length === 0) continue;
      const isOpen =
        schemas.every((schema) => comparison.acceptsAll(schema)) &&
        writer.every((part) => declaredSchemas(part, name, matches).length === 0);
      if (isOpen) {
        if (isLenient) continue;
        yield `${property.path}: only the reader declares the property ${quote(name)}, and the writer's object is ` +
          'open, so its data may contain that property with any value; set "additionalProperties": false from the ' +
          "first version on, or set the subject's compatibilityPolicy to LENIENT";
      } else if (property === reader.additionalProperties && isFalse(property)) {
        if (isLenient) continue;
        yield `${reader.path}: the writer allows the property ${quote(name)}, but the reader's object is closed and ` +
          "does not declare it";
      } else {
        yield* reasons;
      }
    }
  }

  yield* isLenient ? compareAdditional(comparison, reader, writer) : compareUndeclared(comparison, reader, writer);

  for (const [name, dependency] of reader.dependencies ?? []) {
    if (written(name).some(isFalse)) continue;
    const all = writer.flatMap((part) => part.dependencies ?? []);
    spend(all.length);
    const implied = all.filter(([other]) => other === name).map(([, schema]) => schema);
    yield* comparison.compare(dependency, [...writer, ...implied, OBJECT]);
  }
}

/** Compares `additionalProperties` if both sides have a schema for it, and not merely an open or a closed object. */
function* compareAdditional(comparison: Comparison, reader: Schema, writer: readonly Schema[]): Generator<string> {
  const own = reader.additionalProperties;
  const theirs = writer.flatMap((part) => part.additionalProperties ?? []);
  if (own && !isFalse(own) && !theirs.every((schema) => comparison.acceptsAll(schema))) {
    yield* comparison.compare(own, theirs);
  }
}

/** Compares the properties that are in no `properties`. It is enough that one part of the writer restricts them. */
function* compareUndeclared(comparison: Comparison, reader: Schema, writer: readonly Schema[]): Generator<string> {
  const { spend } = comparison;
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
  if (additionalProperties && !covers(additionalProperties, otherSchemas)) {
    yield `${additionalProperties.path}: the writer allows additional properties that the reader rejects`;
  }
  if (!propertyNames) return;
  const closed = writer.map(closedProperties).find(Boolean);
  spend(closed?.size ?? 0);
  const values = closed && new Map(Array.from(closed.keys(), (name) => [canonicalText(name), name]));
  const name = values ? createSchema("#", { values }) : STRING;
  yield* comparison.compare(propertyNames, [name, ...writer.flatMap((part) => part.propertyNames ?? [])]);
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
