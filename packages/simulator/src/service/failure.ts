import type { FailureKind } from "./types.ts";

/** Ends a run. */
export class RunFailure extends Error {
  readonly kind: FailureKind;

  constructor(kind: FailureKind, message: string, cause?: unknown) {
    super(message, { cause });
    this.kind = kind;
  }
}

/** Returns the name and message of a thrown value. Under Jest, errors from Node.js fail `instanceof Error`. */
export function errorText(error: unknown): string {
  const { name, message } = Object(error) as Partial<Error>;
  return typeof message === "string" ? `${name}: ${message}` : String(error);
}
