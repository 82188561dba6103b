import { diffArrays } from "diff";
import { InvalidSchemaError } from "../formats/format.ts";
import { isArray, isObject, type Json, parseJson, printJson } from "../formats/json-text.ts";
import { LIMITS, scaleLimit } from "../formats/limits.ts";
import type { Schema } from "./registry-client.ts";

/** One line in the result of {@link diffSchemas}. */
export interface DiffLine {
  readonly kind: "same" | "added" | "removed";
  readonly text: string;
}

type SchemaText = Pick<Schema, "schemaType" | "schema">;

/** The width up to which a nested object or array is printed on one line. */
const INLINE_WIDTH = 80;
/** Bounds the time of a comparison, which is quadratic in the number of changed lines. */
const MAX_CHANGED_LINES = 2000;

/**
 * Returns a schema with indentation, without a final newline. Numbers keep their digits, and members their order.
 *
 * @throws InvalidSchemaError if an Avro or JSON schema is not valid JSON.
 */
export function prettySchema({ schemaType, schema }: SchemaText): string {
  if (schemaType === "PROTOBUF") return schema.replace(/\r\n?/g, "\n").trimEnd();
  return indent(parseJson(schema, InvalidSchemaError, false, scaleLimit(LIMITS.containers, true)).value, "");
}

/** Returns all lines of two pretty-printed schemas. A line that only gains or loses its final comma is unchanged. */
export function diffSchemas(before: SchemaText, after: SchemaText): DiffLine[] {
  const from = prettySchema(before).split("\n");
  const to = prettySchema(after).split("\n");
  const comparator = (a: string, b: string) => a === b || a === `${b},` || b === `${a},`;
  const changes = diffArrays(from, to, { comparator, maxEditLength: MAX_CHANGED_LINES }) ?? [
    { added: false, removed: true, value: from },
    { added: true, removed: false, value: to },
  ];
  return changes.flatMap(({ added, removed, value }) =>
    value.map((text): DiffLine => ({ kind: added ? "added" : removed ? "removed" : "same", text })),
  );
}

function indent(value: Json, margin: string): string {
  if (!isArray(value) && !isObject(value)) return printJson(value);
  const inner = `${margin}  `;
  const members = isArray(value)
    ? value.map((element) => indent(element, inner))
    : Array.from(value, ([name, member]) => `${JSON.stringify(name)}: ${indent(member, inner)}`);
  const [open, close] = isArray(value) ? "[]" : "{}";
  const inline = `${open}${members.join(", ")}${close}`;
  // Fields and properties, which are objects, each get a line of their own.
  const flat = margin !== "" && ![...value.values()].some(isObject) && !inline.includes("\n");
  if (members.length === 0 || (flat && inline.length <= INLINE_WIDTH)) return inline;
  return `${open}\n${inner}${members.join(`,\n${inner}`)}\n${margin}${close}`;
}
