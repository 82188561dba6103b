/** JSON Schema, drafts 4, 6, 7, 2019-09 and 2020-12. A payload is JSON text in UTF-8. */
import {
  type DecodeOptions,
  describeRepeatedKey,
  InvalidDataError,
  InvalidSchemaError,
  type ParsedSchema,
  rejectLoss,
  type SchemaSource,
} from "../format.ts";
import { parseJson, printJson } from "../json-text.ts";
import { LIMITS, scaleLimit } from "../limits.ts";
import { createBudget } from "./budget.ts";
import { findIncompatibilities } from "./compatibility.ts";
import { Documents } from "./documents.ts";
import { createMatcher } from "./pattern.ts";
import { readSchema } from "./read-schema.ts";
import type { Schema } from "./schema.ts";
import { printSchema } from "./text.ts";
import { Validator, type Violation } from "./validate.ts";

/** The validation steps that are allowed for each character of a value, in addition to `LIMITS.comparisons`. */
const STEPS_PER_CHARACTER = 10;

export function parseJsonSchema(source: SchemaSource): ParsedSchema {
  return new JsonSchema(source);
}

class JsonSchema implements ParsedSchema {
  readonly text: string;
  readonly name: string | null;
  readonly #root: Schema;

  constructor(source: SchemaSource) {
    const documents = new Documents(source, !source.isStored);
    const title = documents.root.get("title")?.value;
    this.#root = readSchema(documents);
    this.text = printSchema(documents.root.value, false);
    this.name = typeof title === "string" ? title : null;
  }

  normalize(): string {
    return printSchema(
      parseJson(this.text, InvalidSchemaError, false, scaleLimit(LIMITS.containers, true)).value,
      true,
    );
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

  decode(payload: Uint8Array, { onLoss = rejectLoss }: DecodeOptions = {}): string {
    let text: string;
    try {
      text = new TextDecoder("utf-8", { fatal: true }).decode(payload);
    } catch {
      throw new InvalidDataError("the payload is not valid UTF-8");
    }
    const { value, repeatedNames } = parseJson(text, InvalidDataError);
    for (const name of repeatedNames) onLoss(describeRepeatedKey(name, "an object"));
    return printJson(value);
  }

  encode(json: string): Uint8Array {
    const { value } = parseJson(json, InvalidDataError);
    const steps = LIMITS.comparisons + STEPS_PER_CHARACTER * json.length;
    const spend = createBudget(steps, () => new InvalidDataError(`validation takes more than ${steps} steps`));
    let violation: Violation | undefined;
    try {
      violation = new Validator(spend, createMatcher(spend)).findViolation(this.#root, value);
    } catch (error) {
      throw error instanceof InvalidSchemaError ? new InvalidDataError(error.message) : error;
    }
    if (violation) throw new InvalidDataError(`${violation.path || "the value"}: ${violation.problem}`);
    return new TextEncoder().encode(printJson(value));
  }
}
