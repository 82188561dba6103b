/** Compares `unevaluatedProperties` if the evaluated properties depend on alternatives or conditions. */
import type { Comparison } from "./comparison.ts";
import { flatten, inPlaceSubschemas, isFalse, propertySchemas, type Schema } from "./schema.ts";

/** Returns false if `unevaluatedProperties` of `schema` applies to this property in every object. */
export function mayEvaluate({ spend, matches }: Comparison, schema: Schema, name: string): boolean {
  return [schema, ...inPlaceSubschemas(schema, spend)].some(
    (part) =>
      propertySchemas(part, name, matches).length > 0 ||
      part.unresolved !== undefined ||
      (part !== schema && part.unevaluatedProperties),
  );
}

/**
 * Returns true if a part of the writer restricts its remaining properties at least as much as `rest`, and the reader
 * evaluates all the others.
 */
export function acceptsUnevaluated(
  comparison: Comparison,
  reader: Schema,
  rest: Schema,
  writer: readonly Schema[],
): boolean {
  const { spend } = comparison;

  /** `readers` are known to match an object that matches `source` and all of `context`. */
  const evaluatesAll = (readers: readonly Schema[], source: Schema, context: readonly Schema[]): boolean => {
    const known = flatten(readers, spend);
    const follows = (own: Schema | undefined, theirs: Schema | undefined): boolean =>
      !theirs || evaluatesAll(own ? [...known, own] : known, theirs, [...context, theirs]);
    const followsAlternative = (theirs: Schema): boolean =>
      follows(undefined, theirs) ||
      known
        .flatMap(({ anyOf = [], oneOf = [] }) => [...anyOf, ...oneOf])
        .some((own) => follows(own, theirs) && comparison.accepts(own, [...context, theirs]));

    return flatten([source], spend).every((part) => {
      const { properties, patternProperties = [], anyOf = [], oneOf = [], dependencies = [] } = part;
      spend(known.length * (1 + (properties?.size ?? 0) + patternProperties.length + dependencies.length));
      const remainders = [part.additionalProperties, part.unevaluatedProperties];
      if (remainders.some((other) => other && !comparison.accepts(rest, [other]))) return false;
      const twin = known.find((own) => own.if && part.if && comparison.equal(own.if, part.if));
      const dependencyOf = (name: string): Schema | undefined =>
        known.flatMap((own) => own.dependencies ?? []).find(([other]) => other === name)?.[1];
      return (
        [...(properties ?? [])].every(
          ([name, schema]) => isFalse(schema) || known.some((own) => own.properties?.has(name)),
        ) &&
        patternProperties.every(([pattern]) =>
          known.some((own) => own.patternProperties?.some(([other]) => other === pattern)),
        ) &&
        [...anyOf, ...oneOf].every(followsAlternative) &&
        (["if", "then", "else"] as const).every((keyword) => follows(twin?.[keyword], part[keyword])) &&
        dependencies.every(([name, theirs]) => follows(dependencyOf(name), theirs))
      );
    });
  };
  return writer.some(
    (part) => (part.additionalProperties ?? part.unevaluatedProperties) && evaluatesAll([reader], part, writer),
  );
}
