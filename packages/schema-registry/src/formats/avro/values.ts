/** Rules and limits for Avro values, shared by field defaults, the encoder and the decoder. */
import { InvalidSchemaError } from "../format.ts";
import { isArray, isObject, type Json, JsonNumber } from "../json-text.ts";
import { LIMITS } from "../limits.ts";
import type { AvroType } from "./types.ts";

/** The strings that represent the floating-point values for which JSON has no number. */
export const NON_FINITE: ReadonlySet<Json> = new Set(["NaN", "Infinity", "-Infinity"]);

/** Maximum size of a converted value, in bytes or characters. */
export const MAX_OUTPUT = 128 * 1024 * 1024;

/**
 * Returns the maximum number of values that the conversion of an input of this length may visit. Nulls, empty records
 * and defaults take no space in the input, so its length alone does not bound the work.
 */
export function maxValues(inputLength: number): number {
  return 500_000 + 4 * inputLength;
}

/** Returns the value of an `int` or `long`, or undefined if the JSON is not an integer in the range of that type. */
export function integerOf(value: Json | undefined, kind: "int" | "long"): bigint | undefined {
  if (!(value instanceof JsonNumber) || !/^-?\d{1,19}$/.test(value.text)) return undefined;
  const integer = BigInt(value.text);
  return BigInt.asIntN(kind === "int" ? 32 : 64, integer) === integer ? integer : undefined;
}

/**
 * Returns a function that validates defaults, with one work limit for all its calls. As in Java, a default may match
 * any branch of a union, and any string is valid for an enum or a fixed type.
 */
export function createDefaultValidator(): (type: AvroType, value: Json) => boolean {
  let steps = 0;
  const isValid = (type: AvroType, value: Json): boolean => {
    if (++steps > LIMITS.comparisons) {
      throw new InvalidSchemaError(`validating the default values takes more than ${LIMITS.comparisons} steps`);
    }
    switch (type.kind) {
      case "null":
        return value === null;
      case "boolean":
        return typeof value === "boolean";
      case "int":
      case "long":
        return integerOf(value, type.kind) !== undefined;
      case "float":
      case "double":
        return value instanceof JsonNumber;
      case "array":
        return isArray(value) && value.every((item) => isValid(type.element, item));
      case "map":
        if (!isObject(value)) return false;
        for (const item of value.values()) if (!isValid(type.element, item)) return false;
        return true;
      case "union":
        return type.branches.some((branch) => isValid(branch, value));
      case "record":
        if (!isObject(value)) return false;
        steps += type.fields.size;
        for (const field of type.fields.values()) {
          const member = value.get(field.name);
          if (member === undefined ? field.default === undefined : !isValid(field.type, member)) return false;
        }
        return true;
      default:
        return typeof value === "string";
    }
  };
  return isValid;
}
