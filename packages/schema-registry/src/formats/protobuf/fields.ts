import type { DescField, DescMessage } from "@bufbuild/protobuf";

const cache = new WeakMap<DescMessage, Map<string | number, DescField>>();

/** Returns the fields of a message by number, by name and by JSON name. */
export function fieldsOf(type: DescMessage): ReadonlyMap<string | number, DescField> {
  let fields = cache.get(type);
  if (!fields) {
    fields = new Map();
    for (const field of type.fields) fields.set(field.number, field).set(field.name, field).set(field.jsonName, field);
    cache.set(type, fields);
  }
  return fields;
}
