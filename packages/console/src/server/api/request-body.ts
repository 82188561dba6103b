import type * as z from "zod/mini";
import { parseJson } from "../parse-json.ts";
import { RequestError } from "./api-request.ts";

/** A schema reports every invalid entry of a list, which takes gigabytes for the longest list that fits a body. */
const PART_ENTRIES = 1000;

/**
 * Parses a JSON request body. The error names the invalid field but not its value, which may be a password.
 *
 * @param schema It must reject unknown fields, and accept any part of a list that it accepts.
 * @param form The expected shape, for the error message.
 * @throws RequestError if the body does not match the schema.
 */
export function parseBody<Body>(body: Uint8Array, schema: z.ZodMiniType<Body>, form: string): Body {
  const parse = (value: unknown, firstIndex: number): Body => {
    const given = schema.safeParse(value);
    if (given.success) return given.data;
    const field = given.error.issues[0]!.path.map((key) => (typeof key === "number" ? firstIndex + key : key)).join(
      ".",
    );
    throw new RequestError(400, `the body must be JSON like ${form}${field === "" ? "" : `; ${field} is invalid`}`);
  };
  const whole = parseJson(body);
  for (const { value, firstIndex } of partsOf(whole)) parse(value, firstIndex);
  return parse(whole, 0);
}

/** @throws RequestError if the request has a body, which could only be meant to limit the deletion. */
export function rejectBody(body: Uint8Array): void {
  if (["", "{}", "null"].includes(Buffer.from(body).toString().replace(/\s+/g, ""))) return;
  throw new RequestError(400, "this request takes no body and cannot be limited; nothing was deleted");
}

/** Yields copies of the body in which a long list or map is replaced by one part of it. */
function* partsOf(body: unknown): Iterable<{ readonly value: object; readonly firstIndex: number }> {
  if (typeof body !== "object" || body === null || Array.isArray(body)) return;
  for (const [name, field] of Object.entries(body)) {
    if (typeof field !== "object" || field === null) continue;
    const entries = Array.isArray(field) ? field : Object.entries(field);
    for (let firstIndex = 0; entries.length > PART_ENTRIES && firstIndex < entries.length; firstIndex += PART_ENTRIES) {
      const part = entries.slice(firstIndex, firstIndex + PART_ENTRIES);
      yield { value: { ...body, [name]: Array.isArray(field) ? part : Object.fromEntries(part) }, firstIndex };
    }
  }
}
