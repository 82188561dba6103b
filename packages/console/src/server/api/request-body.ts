import type * as z from "zod/mini";
import { parseJson } from "../parse-json.ts";
import { RequestError } from "./api-request.ts";

/** The most members and elements in a body. It is parsed before the broker authorizes it, on a thread that all share. */
const VALUES_MAX = 5000;
/** The same for a list that grows with the cluster: 10,000 ACLs, or the offsets of 16,000 partitions. */
export const LONG_LIST = { valuesMax: 100_000 } as const;
/** A schema reports every invalid entry of a list, which takes far longer than accepting a valid one. */
const PART_ENTRIES = 1000;

/**
 * Parses a JSON request body. The error names the invalid field but not its value, which may be a password.
 *
 * @param schema It must reject unknown fields, have at most one list, and accept any part of a list that it accepts.
 * @param form The expected shape, for the error message.
 * @throws RequestError if the body is too large or does not match the schema.
 */
export function parseBody<Body>(
  body: Uint8Array,
  schema: z.ZodMiniType<Body>,
  form: string,
  { valuesMax = VALUES_MAX }: { readonly valuesMax?: number } = {},
): Body {
  if (hasMoreValues(body, valuesMax)) {
    throw new RequestError(413, `the body has more than ${valuesMax} JSON values; send several smaller requests`);
  }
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

/** @throws RequestError if the request has a body, which could only be meant to limit its effect. */
export function rejectBody(body: Uint8Array, effect: "deleted" | "changed" = "deleted"): void {
  if (["", "{}", "null"].includes(Buffer.from(body).toString().replace(/\s+/g, ""))) return;
  throw new RequestError(400, `this request takes no body and cannot be limited; nothing was ${effect}`);
}

const [QUOTE, BACKSLASH, ...BEFORE_VALUE] = Buffer.from('"\\,[{');

function hasMoreValues(json: Uint8Array, max: number): boolean {
  let count = 0;
  for (let at = 0; at < json.length && count <= max; at++) {
    if (BEFORE_VALUE.includes(json[at]!)) count++;
    else if (json[at] === QUOTE)
      for (at++; at < json.length && json[at] !== QUOTE; at++) if (json[at] === BACKSLASH) at++;
  }
  return count > max;
}

/**
 * Yields copies of the body in which each long list or map is cut to {@link PART_ENTRIES} entries. Every entry is in
 * one copy, so validating the copies in turn finds the first invalid entry without collecting all the others.
 */
function* partsOf(body: unknown): Iterable<{ readonly value: object; readonly firstIndex: number }> {
  if (typeof body !== "object" || body === null || Array.isArray(body)) return;
  const long = Object.entries(body).flatMap(([name, field]) => {
    const isList = Array.isArray(field);
    const entries = isList ? field : typeof field === "object" && field !== null ? Object.entries(field) : [];
    return entries.length > PART_ENTRIES ? [{ name, isList, entries }] : [];
  });
  for (let firstIndex = 0; long.some(({ entries }) => firstIndex < entries.length); firstIndex += PART_ENTRIES) {
    const parts = long.map(({ name, isList, entries }) => {
      const part = entries.slice(firstIndex, firstIndex + PART_ENTRIES);
      return [name, isList ? part : Object.fromEntries(part)];
    });
    yield { value: { ...body, ...Object.fromEntries(parts) }, firstIndex };
  }
}
