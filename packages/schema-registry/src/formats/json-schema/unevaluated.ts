import type { Spend } from "./budget.ts";
import { conditionalSubschemas, createSchema, flatten, type Schema } from "./schema.ts";

/**
 * Rewrites `unevaluatedProperties` as `additionalProperties` and `unevaluatedItems` as `items`, which can be compared,
 * if the evaluated properties and items are the same for every value.
 */
export function simplifyUnevaluated(schema: Schema, spend: Spend): void {
  const { unevaluatedProperties, unevaluatedItems } = schema;
  if (!unevaluatedProperties && !unevaluatedItems) return;
  const parts = flatten([schema], spend);
  for (const part of parts) {
    const conditional = conditionalSubschemas(part).length;
    spend(conditional + (part.properties?.size ?? 0) + (part.patternProperties?.length ?? 0));
    if (conditional > 0) return;
  }
  const others = parts.slice(1);
  const any = createSchema(schema.path);
  if (unevaluatedProperties) {
    delete schema.unevaluatedProperties;
    if (!parts.some((part) => part.additionalProperties || part.unevaluatedProperties)) {
      const names = others.flatMap((part) => [...(part.properties?.keys() ?? [])]);
      const patterns = others.flatMap((part) => part.patternProperties ?? []);
      if (names.length > 0) {
        schema.properties = new Map([...names.map((name) => [name, any] as const), ...(schema.properties ?? [])]);
      }
      schema.patternProperties = [...(schema.patternProperties ?? []), ...patterns];
      schema.additionalProperties = unevaluatedProperties;
    }
  }
  if (unevaluatedItems && !parts.some((part) => part.contains)) {
    delete schema.unevaluatedItems;
    if (!parts.some((part) => part.items || part.unevaluatedItems)) {
      const length = parts.reduce((longest, part) => Math.max(longest, part.prefixItems?.length ?? 0), 0);
      spend(length);
      schema.prefixItems = Array.from({ length }, (_, index) => schema.prefixItems?.[index] ?? any);
      schema.items = unevaluatedItems;
      schema.hasRewrittenItems = true;
    }
  }
}
