import type { Response } from "./schemas/family.ts";

/** Reduces a response to what must be equal: no wording of messages, and no values of timestamps. */
export function comparable({ status, body }: Response): Response {
  if (status >= 400) return { status, body: { error_code: (body as { error_code?: number }).error_code } };
  const reduce = (value: unknown): unknown => {
    if (Array.isArray(value)) return value.map(reduce);
    if (typeof value !== "object" || value === null) return value;
    const { ts, messages } = value as { ts?: number; messages?: string[] };
    return { ...value, ...(ts && { ts: typeof ts }), ...(messages && { messages: messages.length > 0 }) };
  };
  return { status, body: reduce(body) };
}
