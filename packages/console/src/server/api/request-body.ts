import type * as z from "zod/mini";
import { parseJson } from "../parse-json.ts";
import { RequestError } from "./api-request.ts";

/**
 * Parses a JSON request body. The error names the invalid field but not its value, which may be a password.
 *
 * @param form The expected shape, for the error message.
 * @throws RequestError if the body does not match the schema.
 */
export function parseBody<Body>(body: Uint8Array, schema: z.ZodMiniType<Body>, form: string): Body {
  const given = schema.safeParse(parseJson(body));
  if (given.success) return given.data;
  const field = given.error.issues[0]!.path.join(".");
  throw new RequestError(400, `the body must be JSON like ${form}${field === "" ? "" : `; ${field} is invalid`}`);
}
