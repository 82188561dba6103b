import { inspect } from "node:util";

const LENGTH_MAX = 60;

/** Formats an invalid value for a message, so that the string "3" differs from the number 3. */
export function visible(value: unknown): string {
  const text = inspect(value, { depth: 0, breakLength: Number.POSITIVE_INFINITY });
  return text.length <= LENGTH_MAX ? text : `${text.slice(0, LENGTH_MAX)}…`;
}
