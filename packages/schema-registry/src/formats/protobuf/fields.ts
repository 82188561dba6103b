import { type DescExtension, type DescField, type DescMessage, ScalarType } from "@bufbuild/protobuf";
import { FeatureSet_FieldPresence } from "@bufbuild/protobuf/wkt";

export type AnyField = DescField | DescExtension;

interface Index {
  readonly byKey: Map<string | number, DescField>;
  readonly required: DescField[];
}

const indexes = new WeakMap<DescMessage, Index>();

function indexOf(type: DescMessage): Index {
  return indexes.getOrInsertComputed(type, () => {
    const byKey: Index["byKey"] = new Map();
    for (const field of type.fields) byKey.set(field.number, field).set(field.name, field).set(field.jsonName, field);
    const required = type.fields.filter(({ presence }) => presence === FeatureSet_FieldPresence.LEGACY_REQUIRED);
    return { byKey, required };
  });
}

/** Returns the fields of a message by number, by name and by JSON name. */
export function fieldsOf(type: DescMessage): ReadonlyMap<string | number, DescField> {
  return indexOf(type).byKey;
}

export function requiredFieldsOf(type: DescMessage): readonly DescField[] {
  return indexOf(type).required;
}

/** Returns the type with which the values of a scalar or enum field are written. */
export function scalarTypeOf(field: AnyField): ScalarType {
  return field.scalar ?? ScalarType.INT32;
}

/** Whether a singular field is omitted if it has the zero value. */
export function omitsZero(field: AnyField): boolean {
  return field.presence === FeatureSet_FieldPresence.IMPLICIT;
}
