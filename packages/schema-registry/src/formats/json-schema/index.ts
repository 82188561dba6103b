/** JSON Schema, drafts 4, 6, 7, 2019-09 and 2020-12. A payload is JSON text in UTF-8. */
import { InvalidDataError, InvalidSchemaError, type ParsedSchema, type SchemaSource } from "../format.ts";
import { isObject, type Json, parseJson, printJson } from "../json-text.ts";
import { LIMITS } from "../limits.ts";
import { createBudget } from "./budget.ts";
import { findIncompatibilities } from "./compatibility.ts";
import { parseDocument } from "./parse.ts";
import type { Schema } from "./schema.ts";
import { findViolation, type Violation } from "./validate.ts";
import { sortMembers } from "./values.ts";

/** The validation steps that are allowed for each character of a value, in addition to `LIMITS.comparisons`. */
const STEPS_PER_CHARACTER = 10;

export function parseJsonSchema(source: SchemaSource): ParsedSchema {
  return new JsonSchema(source);
}

class JsonSchema implements ParsedSchema {
  readonly text: string;
  readonly name: string | null;
  readonly #json: Json;
  readonly #root: Schema;

  constructor(source: SchemaSource) {
    const { json, root } = parseDocument(source);
    const title = isObject(json) ? json.get("title") : undefined;
    this.text = printJson(json);
    this.name = typeof title === "string" ? title : null;
    this.#json = json;
    this.#root = root;
  }

  normalize(): string {
    return printJson(sortMembers(this.#json));
  }

  identity(): string {
    return this.text;
  }

  format(): string {
    return this.text;
  }

  incompatibilities(writer: ParsedSchema, policy: "STRICT" | "LENIENT" = "STRICT"): string[] {
    try {
      return findIncompatibilities(this.#root, (writer as JsonSchema).#root, policy);
    } catch (error) {
      // Comparisons, negations and validation each have a depth limit, but together they can exhaust the stack.
      if (error instanceof RangeError) throw new InvalidSchemaError("the schemas are nested too deeply to compare");
      throw error;
    }
  }

  decode(payload: Uint8Array): string {
    let text: string;
    try {
      text = new TextDecoder("utf-8", { fatal: true }).decode(payload);
    } catch {
      throw new InvalidDataError("the payload is not valid UTF-8");
    }
    return printJson(parseJson(text, InvalidDataError).value);
  }

  encode(json: string): Uint8Array {
    const { value } = parseJson(json, InvalidDataError);
    const steps = LIMITS.comparisons + STEPS_PER_CHARACTER * json.length;
    const spend = createBudget(steps, () => new InvalidDataError(`validation takes more than ${steps} steps`));
    let violation: Violation | undefined;
    try {
      violation = findViolation(this.#root, value, spend);
    } catch (error) {
      throw error instanceof InvalidSchemaError ? new InvalidDataError(error.message) : error;
    }
    if (violation) throw new InvalidDataError(`${violation.path || "the value"}: ${violation.problem}`);
    return new TextEncoder().encode(printJson(value));
  }
}
